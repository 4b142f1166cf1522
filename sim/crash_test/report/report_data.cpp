// The reports for programs: JSON and JUnit XML.

#include "sim/crash_test/report/coverage.h"
#include "sim/crash_test/report/diagnosis.h"
#include "sim/crash_test/report/report.h"
#include "sim/crash_test/report/wording.h"
#include "sim/crash_test/results/account.h"
#include "sim/language/xml_text.h"
#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <array>
#include <cmath>
#include <map>

namespace brokerscope::sim::crash_test {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::array status_names{"passed", "failed", "unconfirmed", "not-reached"};
constexpr std::array verdict_names{"passed", "failed", "inconclusive", "incomplete"};

/// Leaves the paths of kept files as they are, because a script opens them.
void hide_secrets_in(Json& json, const config_files::Secrets& secrets) {
    if (json.is_string()) json = secrets.hide(json.get_ref<const std::string&>());
    if (!json.is_structured()) return;
    for (const auto& item : json.items())
        if (!config_files::is_one_of(item.key(), {"folder", "file", "recording", "repeat"}))
            hide_secrets_in(item.value(), secrets);
}

std::string text_of(Json json, const Spec& spec) {
    hide_secrets_in(json, spec.secrets);
    return json.dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

double rounded(Seconds time) { return std::round(time * 1000) / 1000; }

Json json_of(const ResultCheck& check) {
    return {{"what", check.what},
            {"guarantee", check.is_exactly_once ? "exactly-once" : "at-least-once"}};
}

Json json_of(const TrialResult& trial, const ReportContext& context) {
    const Speech say(context.spec.language);
    const Step& step = trial.fault().step;
    Json json{{"name", name_of(trial.faults)},
              {"status", status_names[static_cast<std::size_t>(trial.status)]},
              {"fault", name_of(trial.fault().kind)},
              {"step", step.name},
              {"topic", step.topic.empty() ? Json() : Json(step.topic)},
              {"proxy", step.proxy.empty() ? Json() : Json(step.proxy)},
              {"service", step.service.empty() ? Json() : Json(step.service)},
              {"nth", step.nth},
              {"targeted", trial.fault().is_targeted},
              {"required", trial.fault().is_required},
              {"part", trial.fault().parts == 0 ? Json() : Json(trial.fault().part)},
              {"faults", trial.faults.size()},
              {"description", describe(trial, say)},
              {"runs", trial.runs},
              {"needed_restart", trial.needed_restart()},
              {"seconds", rounded(trial.duration)}};
    if (!trial.folder.empty()) json["folder"] = trial.folder;
    if (trial.status != TrialStatus::failed && trial.status != TrialStatus::unconfirmed)
        return json;
    json["caught_up"] =
        trial.outcome.ending == Ending::caught_up || trial.outcome.ending == Ending::query_failed;
    json["injected"] = trial.is_injected();
    json["stalled"] = trial.is_stall();
    json["harm"] = describe_harm(trial, say);
    json["differences"] = Json::array();
    for (const Difference& one : trial.differences) {
        Json& entry = json["differences"].emplace_back(json_of(one.check));
        entry["missing"] = one.missing;
        entry["duplicated"] = one.duplicated;
        entry["unexpected"] = one.unexpected;
    }
    const Diagnosis diagnosis = diagnose(trial, context.spec);
    json["explanation"] = diagnosis.why;
    json["fix"] = diagnosis.fix;
    json["history"] = Json::array();
    for (const ProgramAccount::Step& one : story_of(trial, context.spec))
        json["history"].push_back(one.text);
    json["timeline"] = Json::array();
    for (const Moment& moment : trial.outcome.timeline)
        json["timeline"].push_back({{"seconds", rounded(moment.at)},
                                    {"instance", moment.instance},
                                    {"service", moment.service},
                                    {"text", moment.text},
                                    {"fault", moment.is_fault}});
    json["output"] = trial.output;
    if (trial.folder.empty()) return json;
    json["file"] = kept_file(trial, trial_file);
    if (const std::string recording = kept_file(trial, recording_file); !recording.empty())
        json["recording"] = recording;
    json["repeat"] = context.repeat_command(kept_file(trial, trial_file));
    return json;
}

class JunitSuite {
public:
    explicit JunitSuite(const Spec& spec)
        : secrets_(spec.secrets), name_(junit_text("crash-test." + spec.scenario.id)) {}

    /// `element` is `failure`, `error` or `skipped`; empty for a test that has passed.
    void add(const std::string& test, Seconds time, std::string_view element = {},
             const std::string& message = {}, const std::string& details = {}) {
        ++tests_;
        ++counts_[element];
        cases_ += fmt::format(R"(  <testcase classname="{}" name="{}" time="{:.3f}")", name_,
                              junit_text(test), time);
        cases_ += element.empty()
                      ? "/>\n"
                      : fmt::format("><{0} message=\"{1}\">{2}</{0}></testcase>\n", element,
                                    junit_text(secrets_.hide(message)), junit_text(details));
    }

    std::string text(Seconds time) {
        return fmt::format(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n"
            " <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\" errors=\"{}\" skipped=\"{}\" "
            "time=\"{:.3f}\">\n"
            "{} </testsuite>\n</testsuites>\n",
            name_, tests_, counts_["failure"], counts_["error"], counts_["skipped"], time, cases_);
    }

private:
    const config_files::Secrets& secrets_;
    std::string name_;
    std::string cases_;
    int tests_ = 0;
    std::map<std::string_view, int> counts_;
};

}  // namespace

std::string to_json(const SearchResult& result, const ReportContext& context) {
    Json json{{"verdict", verdict_names[static_cast<std::size_t>(result.verdict())]},
              {"scenario", context.spec.scenario.id},
              {"program", context.spec.command},
              {"instances", context.spec.instances},
              {"input_records", result.inputs},
              {"reference", Json::array()},
              {"steps", result.steps},
              {"rewound_groups", result.rewound_groups},
              {"untested_topics", result.untested_topics},
              {"doubts", describe_doubts(result, Speech(context.spec.language))},
              {"not_covered", describe_limits(result, context.spec)},
              {"skipped", result.skipped},
              {"planned", result.planned},
              {"storms", result.storms},
              {"jobs", result.jobs},
              {"seconds", rounded(result.duration)},
              {"interrupted", result.is_interrupted},
              {"trials", Json::array()}};
    for (const ReferenceResult& one : result.reference)
        json["reference"].emplace_back(json_of(one.check))["items"] = one.items.size();
    for (const TrialResult& trial : result.trials)
        json["trials"].push_back(json_of(trial, context));
    return text_of(std::move(json), context.spec);
}

std::string to_junit(const SearchResult& result, const ReportContext& context) {
    const Speech say(context.spec.language);
    JunitSuite suite(context.spec);
    for (const TrialResult& trial : result.trials) {
        const std::string name = name_of(trial.faults);
        if (trial.status == TrialStatus::passed) {
            suite.add(name, trial.duration);
        } else if (trial.status == TrialStatus::not_reached) {
            suite.add(name, trial.duration, "skipped", "the program did not come to this step");
        } else {
            const bool fails =
                trial.status == TrialStatus::failed || trial.has_lasting_difference();
            suite.add(name, trial.duration, fails ? "failure" : "skipped",
                      fmt::format("{}", fmt::join(describe_harm(trial, say), "; ")),
                      to_text(trial, context));
        }
    }
    if (result.is_interrupted)
        suite.add("search", result.duration, "error",
                  fmt::format("incomplete: interrupted after {} of {} trials", result.trials.size(),
                              result.planned));
    else if (result.verdict() == SearchVerdict::inconclusive)
        suite.add("search", result.duration, "error",
                  fmt::format("inconclusive: {}", fmt::join(describe_doubts(result, say), " ")));
    else if (result.verdict() == SearchVerdict::passed && result.trials.size() < result.planned)
        suite.add("remaining-trials", 0, "skipped", describe_limits(result, context.spec).front());
    for (const auto& [waiver, count] : result.skipped) suite.add(waiver, 0, "skipped", "--skip");
    for (const std::string& topic : result.untested_topics)
        suite.add("topic:" + topic, 0, "error", "the program writes it only while it shuts down");
    return suite.text(result.duration);
}

std::string to_junit(const Problem& problem, const Spec& spec) {
    JunitSuite suite(spec);
    suite.add("without-faults", 0, "error", problem.message, spec.secrets.hide(problem.output));
    return suite.text(0);
}

}  // namespace brokerscope::sim::crash_test
