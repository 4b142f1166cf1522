// The results of an audit for programs: JSON, JUnit XML and baselines.

#include "sim/audit/summary.h"
#include "sim/language/xml_text.h"
#include "sim/scenario/config_files/text.h"

#include <nlohmann/json.hpp>

namespace brokerscope::sim::audit {
namespace {

using Json = nlohmann::ordered_json;

Json or_null(const std::string& text) { return text.empty() ? Json() : Json(text); }
Json or_null(std::optional<bool> answer) { return answer ? Json(*answer) : Json(); }

std::string dumped(const Json& json) {
    return json.dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

Json json_of(const std::vector<FileChange>& fix) {
    Json json = Json::array();
    for (const FileChange& change : fix) {
        Json item;
        item["file"] = or_null(change.file);
        item["set"] = change.spelled.text;
        if (change.spelled.line > 0) item["line"] = change.spelled.line;
        if (!change.spelled.section.empty()) item["section"] = change.spelled.section;
        json.push_back(std::move(item));
    }
    return json;
}

Json json_of(const Finding& finding) {
    Json json;
    json["question"] = question_names[static_cast<std::size_t>(finding.question)];
    json["faults"] = scenario::to_string(finding.models());
    json["possible"] = or_null(finding.possible);
    json["runs"] = finding.runs;
    json["scenario"] = or_null(finding.scenario_path);
    json["fix"] = json_of(finding.fix);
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

/// `required` is that of `unit`, or of all units.
Json json_of(const Audit& audit, const Scan& scan, std::string_view unit) {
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
    for (const std::string& guarantee : scan.required)
        json["required"].push_back(
            {{"guarantee", guarantee}, {"holds", or_null(scan.holds(guarantee, unit))}});
    json["defects"] = audit.defects;
    json["runs"] = audit.runs;
    json["complete"] = audit.is_complete;
    return json;
}

Json json_of(const Scan& scan, const InventoryRow& row) {
    constexpr std::array kinds{"application", "cluster", "development-cluster", "topics", "file"};
    constexpr std::array links{"", "label", "deployment", "audit-file", "command-line"};
    constexpr std::array verdicts{"fail", "not-judged", "accepted", "pass", "not-audited"};
    const RowResult result = result_of(scan, row);
    Json json{{"name", row.name},
              {"kind", kinds.at(static_cast<std::size_t>(row.kind))},
              {"library", or_null(row.library)},
              {"clusters", row.clusters},
              {"linked_by", Json::array()},
              {"verdict", verdicts.at(static_cast<std::size_t>(result.verdict))},
              {"reason", or_null(result.reason)},
              {"units", row.units}};
    for (const config_files::Link link : row.links)
        json["linked_by"].push_back(links.at(static_cast<std::size_t>(link)));
    return json;
}

Json advice_of(const Scan& scan, const Problem& problem) {
    if (problem.entry.empty()) return {};
    const InventoryRow& row = scan.rows.at(problem.source_row);
    return {{"section", row.section()}, {"row", row.name}, {"add", problem.entry}};
}

}  // namespace

std::string to_json(const Scan& scan) {
    // The top level has the configuration with the first counterexample.
    const auto worst = std::ranges::find_if(
        scan.problems, [](const Problem& one) { return !one.finding.empty() && one.fails(); });
    Json json = json_of(scan.audits.empty()
                            ? Audit{}
                            : scan.audits[worst == scan.problems.end() ? 0 : worst->audit].audit,
                        scan, {});
    json["runs"] = scan.runs;
    json["complete"] = scan.is_complete;
    json["verdict"] = scan.holds() == true ? "pass" : scan.holds() == false ? "fail" : "not-judged";
    json["problems"] = Json::array();
    for (const Problem& one : scan.problems) {
        constexpr std::array levels{"error", "not-judged", "warning"};
        const Finding* finding = scan.counterexample(one);
        json["problems"].push_back(
            {{"level", levels.at(static_cast<std::size_t>(one.level))},
             {"rule", one.rule},
             {"unit", one.unit},
             {"topic", or_null(one.topic)},
             {"file", one.origin.file},
             {"line", one.origin.line},
             {"text", one.text},
             {"fix", json_of(one.fix)},
             {"key", or_null(one.key)},
             {"scenario", or_null(finding != nullptr ? finding->scenario_path : "")},
             {"accepted", one.is_accepted()},
             {"row", scan.rows.at(one.row).name},
             {"advice", advice_of(scan, one)}});
    }
    json["inventory"] = Json::array();
    for (const InventoryRow& row : scan.rows)
        if (row.is_listed) json["inventory"].push_back(json_of(scan, row));
    json["units"] = Json::array();
    json["defects"] = Json::array();
    for (const UnitAudit& one : scan.audits) {
        json["units"].push_back({{"unit", one.unit}, {"topics", one.topics}});
        json["units"].back().update(json_of(one.audit, scan, one.unit));
        for (const std::string& defect : one.audit.defects) json["defects"].push_back(defect);
    }
    return dumped(json);
}

std::string to_junit(const Scan& scan) {
    std::string cases;
    std::map<std::string_view, int> counts;
    for (const std::string& unit : scan.units) {
        std::vector<std::string> lines;
        for (const Problem& one : scan.problems)
            if (one.unit == unit && one.fails())
                lines.push_back(junit_text(place_of(one.origin) + ": " + one.rule + ": " +
                                           message_of(scan, one)));
        cases += fmt::format(R"(  <testcase classname="audit" name="{}">)", junit_text(unit));
        if (!lines.empty()) {
            const std::string_view element = scan.holds({}, unit) == false ? "failure" : "error";
            ++counts[element];
            cases += fmt::format(R"(<{0} message="{1}">{2}</{0}>)", element, lines.front(),
                                 fmt::join(lines, "\n"));
        }
        cases += "</testcase>\n";
    }
    return fmt::format(R"(<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="brokerscope audit" tests="{}" failures="{}" errors="{}">
{}</testsuite>
)",
                       scan.units.size(), counts["failure"], counts["error"], cases);
}

std::string to_baseline(const Scan& scan) {
    Baseline baseline;
    for (const Problem& one : scan.problems)
        if (one.suppressed_because.empty() &&
            (one.level != Problem::Level::not_judged || !one.key.empty()))
            baseline.insert({one.rule, one.unit, one.topic, one.key});
    Json findings = Json::array();
    for (const auto& [rule, unit, topic, key] : baseline)
        findings.push_back({{"rule", rule}, {"unit", unit}, {"topic", topic}, {"key", key}});
    return dumped({{"brokerscope_baseline", 1}, {"findings", findings}});
}

std::expected<Baseline, std::string> parse_baseline(std::string_view text) {
    Json json = Json::parse(config_files::decode(text).value_or(""), nullptr, false);
    const std::unexpected<std::string> wrong(
        "this is not a baseline of format 1; --write-baseline writes one");
    if (!json.is_object() || json["brokerscope_baseline"] != 1 || !json["findings"].is_array())
        return wrong;
    Baseline baseline;
    for (const Json& one : json["findings"]) {
        if (!one.is_object() || !std::ranges::all_of(one, &Json::is_string)) return wrong;
        baseline.insert({one.value("rule", ""), one.value("unit", ""), one.value("topic", ""),
                         one.value("key", "")});
    }
    return baseline;
}

}  // namespace brokerscope::sim::audit
