// The results of an audit for programs: JSON, SARIF, JUnit XML and baselines.

#include "sim/experiment/audit/summary.h"
#include "sim/scenario/config_files/text.h"
#include "sim/tell/report/junit_text.h"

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

std::string message_of(const Problem& problem, const Wording& say) {
    std::string text =
        fmt::format("{}{}: {}", problem.unit,
                    problem.topic.empty() ? "" : ", topic " + problem.topic, problem.text);
    if (!problem.fix.empty())
        text += say(" Fix: {}", " 修改：{}",
                    fmt::format("{}", fmt::join(fixes_of(problem, say), "; ")));
    return text;
}

std::string uri_of(std::string_view path) {
    std::string uri = path.starts_with('/') ? "file://" : "";
    if (path.find(":/") == 1) {  // a drive of Windows
        uri = fmt::format("file:///{}", path.substr(0, 2));
        path.remove_prefix(2);
    }
    for (const char& c : path)
        uri += config_files::is_alphanumeric({&c, 1}, "/._-~")
                   ? std::string(1, c)
                   : fmt::format("%{:02X}", static_cast<unsigned char>(c));
    return uri;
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
             {"accepted", one.is_accepted()}});
    }
    json["units"] = Json::array();
    json["defects"] = Json::array();
    for (const UnitAudit& one : scan.audits) {
        json["units"].push_back({{"unit", one.unit}, {"topics", one.topics}});
        json["units"].back().update(json_of(one.audit, scan, one.unit));
        for (const std::string& defect : one.audit.defects) json["defects"].push_back(defect);
    }
    return dumped(json);
}

std::string to_sarif(const Scan& scan) {
    Json run{{"tool", {{"driver", {{"name", "Brokerscope"}, {"rules", Json::array()}}}}},
             {"results", Json::array()}};
    run["invocations"].push_back({{"executionSuccessful", scan.is_complete}});
    std::set<std::string> rules;
    for (const Problem& one : scan.problems) {
        if (rules.insert(one.rule).second)
            run["tool"]["driver"]["rules"].push_back(
                {{"id", one.rule},
                 {"shortDescription", {{"text", one.finding.empty() ? one.rule : one.text}}}});
        Json result{{"ruleId", one.rule},
                    {"level", one.level == Problem::Level::warning ? "warning" : "error"}};
        // Brackets would start a link.
        std::string text;
        for (const char c : message_of(one, {scan.language}))
            text.append(c == '[' || c == ']' ? "\\" : "").push_back(c);
        result["message"]["text"] = text;
        result["locations"][0]["physicalLocation"] = {
            {"artifactLocation", {{"uri", uri_of(one.origin.file)}}},
            {"region", {{"startLine", std::max(one.origin.line, 1)}}}};
        result["partialFingerprints"]["cause/v1"] =
            fmt::format("{} {} {} {}", one.rule, one.unit, one.topic, one.key);
        result["suppressions"] = Json::array();
        if (one.is_in_baseline) result["suppressions"].push_back({{"kind", "external"}});
        if (!one.suppressed_because.empty())
            result["suppressions"].push_back(
                {{"kind", "inSource"}, {"justification", one.suppressed_because}});
        run["results"].push_back(std::move(result));
    }
    return dumped({{"$schema", "https://json.schemastore.org/sarif-2.1.0.json"},
                   {"version", "2.1.0"},
                   {"runs", Json::array({run})}});
}

std::string to_junit(const Scan& scan) {
    std::string cases;
    std::map<std::string_view, int> counts;
    for (const std::string& unit : scan.units) {
        std::vector<std::string> lines;
        for (const Problem& one : scan.problems)
            if (one.unit == unit && one.fails())
                lines.push_back(junit_text(place_of(one.origin) + ": " + one.rule + ": " +
                                           message_of(one, {scan.language})));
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
