// An audit as one JSON document.

#include "sim/experiment/audit/audit.h"

#include <nlohmann/json.hpp>

namespace brokerscope::sim::audit {
namespace {

using Json = nlohmann::ordered_json;

Json or_null(const std::string& text) { return text.empty() ? Json() : Json(text); }
Json or_null(std::optional<bool> answer) { return answer ? Json(*answer) : Json(); }

Json json_of(const Finding& finding) {
    Json json;
    json["question"] = question_names[static_cast<std::size_t>(finding.question)];
    json["faults"] = scenario::to_string(finding.model);
    json["possible"] = or_null(finding.possible);
    json["runs"] = finding.runs;
    json["scenario"] = or_null(finding.scenario_path);
    json["fix"] = Json::array();
    for (const FileChange& change : finding.fix) {
        Json item;
        item["file"] = or_null(change.file);
        item["set"] = change.spelled.text;
        if (change.spelled.line > 0) item["line"] = change.spelled.line;
        if (!change.spelled.section.empty()) item["section"] = change.spelled.section;
        json["fix"].push_back(std::move(item));
    }
    if (!finding.reason.empty()) json["reason"] = finding.reason;
    if (!finding.possible.value_or(false)) return json;
    if (!finding.same_as.empty()) json["same_as"] = finding.same_as;
    json["fix_complete"] = finding.is_fix_complete;
    json["advice"] = finding.advice;
    json["check"] = finding.check;
    json["explanation"] = Json::array({finding.faults, finding.result, finding.cause});
    json["scenario_text"] = finding.scenario_text;
    return json;
}

}  // namespace

std::string to_json(const Audit& audit) {
    Json json;
    json["files"] = Json::array();
    for (const AuditedFile& file : audit.files)
        json["files"].push_back(
            {{"path", file.path}, {"kind", to_string(file.kind)}, {"ignored", file.ignored}});
    json["simulated"] = audit.simulated;
    json["assumed"] = audit.assumed;
    json["warnings"] = audit.warnings;
    json["not_modeled"] = audit.not_modeled;
    json["findings"] = Json::array();
    for (const Finding& finding : audit.findings) json["findings"].push_back(json_of(finding));
    json["required"] = Json::array();
    for (const Requirement& required : audit.required)
        json["required"].push_back(
            {{"guarantee", required.guarantee}, {"holds", or_null(required.holds)}});
    json["defects"] = audit.defects;
    json["runs"] = audit.runs;
    json["complete"] = audit.is_complete;
    return json.dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace brokerscope::sim::audit
