// What must hold for the explanation of any random run with harm. BROKERSCOPE_FIRST_SEED and
// BROKERSCOPE_RUNS choose the runs.

#include "subject.h"

#include "sim/experiment/generate/ordinary_scenario.h"
#include "sim/experiment/rerun/trial.h"
#include "sim/judge/trace/batch_identity.h"
#include "sim/run/run.h"
#include "sim/scenario/check_table.h"
#include "sim/scenario/load.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <ctime>

namespace brokerscope::sim::test {
namespace {

std::uint64_t from_environment(const char* name, std::uint64_t otherwise) {
    const char* text = std::getenv(name);
    return text == nullptr ? otherwise : std::strtoull(text, nullptr, 10);
}

/// Makes the explanation in the second language reuse the reruns of the first.
void remember_results(cause::Reruns& reruns) {
    auto known = std::make_shared<std::vector<std::pair<scenario::Scenario, cause::Rerun>>>();
    reruns.run = [known, run = reruns.run](const scenario::Scenario& scenario, std::uint64_t most) {
        for (const auto& [earlier, result] : *known)
            if (earlier == scenario) return result;
        return known->emplace_back(scenario, run(scenario, most)).second;
    };
}

std::string sentences_of(const Explanation& explanation) {
    std::string all = explanation.summary + "\n";
    for (const auto* part : {&explanation.story, &explanation.why, &explanation.prevention})
        for (const Sentence& sentence : *part) all += sentence.text + "\n";
    for (const HarmGroup& group : explanation.groups) all += group.text + "\n";
    return all;
}

void expect_finished_text(const Explanation& explanation) {
    const std::string text = sentences_of(explanation);
    EXPECT_FALSE(explanation.headline.empty());
    EXPECT_FALSE(explanation.why.empty());
    for (const std::string_view phrase :
         {"No cause that a sentence could name", "no cause that a sentence could name",
          "Nothing is to be explained", "the event named above", "found something",
          "error of the system", "  ", " .", " ,", " :", " ()", "（）"})
        EXPECT_FALSE(text.contains(phrase)) << '"' << phrase << "\" in\n" << text;
    // A placeholder is a bare name in braces. YAML in braces has a colon.
    for (std::size_t at = text.find('{'); at != std::string::npos; at = text.find('{', at + 1))
        EXPECT_LT(text.find(':', at), text.find('}', at)) << "a placeholder in\n" << text;
}

/// A fault counts if reruns showed that it is a cause. A setting counts if a rerun showed that it
/// matters, or if the run needs no fault and the verdict blames the configuration.
bool names_a_cause(const Explanation& explanation) {
    const std::string text = sentences_of(explanation);
    bool has_main_fault = false;
    for (const FaultTrial& fault : explanation.faults) {
        has_main_fault |= fault.main_cause;
        if (fault.main_cause && !fault.description.empty() && text.contains(fault.description))
            return true;
    }
    for (const ChangeTrial& change : explanation.tried) {
        if (change.result != "prevents" && change.result != "reduces") continue;
        for (const std::string& setting : change.settings) {
            std::string path = setting.substr(0, setting.find('='));
            const bool is_quoted = path.ends_with('"');
            if (is_quoted) path.pop_back();
            if (text.contains(path.substr(path.rfind(is_quoted ? '"' : '.') + 1))) return true;
        }
    }
    return !has_main_fault && std::ranges::any_of(explanation.groups, [&](const HarmGroup& harm) {
        return harm.explained && !harm.cause.empty() && text.contains(harm.cause);
    });
}

/// A stall that needs no fault may be the application's own `takes` or `fails`.
bool blames_processing(TraceReader& reader, const Explanation& explanation) {
    if (explanation.check != "stall" ||
        std::ranges::any_of(explanation.faults, &FaultTrial::main_cause))
        return false;
    for (const Sentence& sentence : explanation.why)
        for (const trace::EventId id : sentence.events) {
            const std::string_view kind = trace::kind_of(reader.at(reader.lower_bound(id)).payload);
            if (kind == "record.taken" || kind == "record.processed") return true;
        }
    return false;
}

/// A sentence that says "writes shop/3" must cite a batch that holds shop/3.
void expect_own_batch(const Recording& recording, const Explanation& explanation,
                      const Sentence& sentence, const trace::Event& event) {
    const auto* batch = std::get_if<trace::BatchAppended>(&event.payload);
    for (const std::string& record : explanation.records) {
        if (batch == nullptr || !sentence.text.contains(" writes " + record + " ")) continue;
        bool holds_it = false;
        for (std::int32_t i = 0; i < batch->count; ++i)
            holds_it |= recording.index().record_at(identity_of(recording.index(), event), i) ==
                        parse_record(record, recording.names());
        EXPECT_TRUE(holds_it) << sentence.text;
    }
}

void expect_relevant_events(const Recording& recording, const Explanation& explanation) {
    const Subject subject(recording, explanation);
    TraceReader reader(recording.store());
    for (const auto* part : {&explanation.story, &explanation.why})
        for (const Sentence& sentence : *part)
            for (const trace::EventId id : sentence.events) {
                const std::size_t place = reader.lower_bound(id);
                ASSERT_LT(place, reader.size()) << sentence.text;
                const trace::Event& event = reader.at(place);
                expect_own_batch(recording, explanation, sentence, event);
                EXPECT_TRUE(event.id == id && subject.concerns(event))
                    << "#" << id.value << " " << trace::kind_of(event.payload) << " in \""
                    << sentence.text << "\" for: " << explanation.headline;
            }
}

/// Applies the best fix as a user would, with `--set`, and compares the whole run with its claims.
void expect_working_fix(const std::string& file, const Explanation& explanation) {
    const auto fix = std::ranges::find(explanation.tried, "prevents", &ChangeTrial::result);
    const auto harm = std::ranges::find_if(explanation.groups, &HarmGroup::explained);
    if (fix == explanation.tried.end() || harm == explanation.groups.end()) return;
    // Reruns of an excerpt claim nothing about the rest of the run, except for a guarantee.
    const bool is_excerpt = explanation.summary.contains("reruns cover only");
    if (is_excerpt && !fix->guaranteed) return;
    SCOPED_TRACE(testing::PrintToString(fix->settings));
    const auto changed = scenario::load(file, "random", {.sets = fix->settings});
    ASSERT_TRUE(changed);
    Run run(*changed, {.store_trace = false});
    run.finish();
    const Report report = run.report();
    if (!harm->topic.empty() && std::ranges::count(check_names, harm->check) > 0) {
        const cause::Harm same{.name = harm->check,
                               .who = harm->who,
                               .topic = harm->topic,
                               .reason = harm->cause,
                               .others = INT32_MAX};
        EXPECT_EQ(cause::measure(same, {.report = report}), 0) << explanation.summary;
    }
    for (const auto& cost : fix->costs)
        if (!is_excerpt && cost.name.contains('.')) {
            EXPECT_EQ(find_metric(report.metrics, cost.name), cost.after) << cost.name;
        }
}

/// Returns the CPU seconds of the run and its explanation; nothing if the run has no harm.
std::optional<double> check_seed(std::uint64_t seed) {
    const std::clock_t start = std::clock();
    const std::string file = ordinary_scenario(seed);
    const auto scenario = scenario::load(file, "random");
    EXPECT_TRUE(scenario);
    if (!scenario) return std::nullopt;
    const auto recording = Recording::make(*scenario);
    TraceReader reader(recording->store());
    const auto harms =
        cause::harms_of({recording->report(), cause::find_stalls(reader, *scenario)});
    if (harms.empty()) return std::nullopt;
    // Unless asked, `explain` prefers a fault without effect to a stall.
    const std::string question = harms.front().stall ? "stall" : "";
    cause::Reruns reruns = reruns_of(*recording).value_or(cause::Reruns{});
    remember_results(reruns);
    const std::vector<scenario::Scenario> variants;
    const Explainable what{.reader = reader,
                           .graph = recording->graph(),
                           .report = recording->report(),
                           .scenario = *scenario,
                           .variants = variants,
                           .reruns = &reruns};
    const Explanation english = explain(what, {.check = question}).value_or(Explanation{});
    const double seconds = static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
    const Explanation chinese =
        explain(what, {.check = question, .language = "zh"}).value_or(Explanation{});

    expect_finished_text(english);
    expect_finished_text(chinese);
    EXPECT_NE(english.summary, chinese.summary);
    EXPECT_EQ(english.story.size(), chinese.story.size());
    EXPECT_TRUE(names_a_cause(english) || blames_processing(reader, english))
        << sentences_of(english);
    expect_relevant_events(*recording, english);
    expect_working_fix(file, english);
    for (const ChangeTrial& change : english.tried)
        EXPECT_TRUE(scenario::load(file, "random", {.sets = change.settings}))
            << "--set rejects " << testing::PrintToString(change.settings);
    return seconds;
}

TEST(Explanations, NameACauseAndKeepToTheirSubject) {
    const std::uint64_t first = from_environment("BROKERSCOPE_FIRST_SEED", 1);
    const std::uint64_t runs = from_environment("BROKERSCOPE_RUNS", 20);
    std::vector<std::pair<double, std::uint64_t>> times;
    for (std::uint64_t seed = first; times.size() < runs; ++seed) {
        ASSERT_LT(seed, first + 20 * runs) << "too few random runs have harm";
        SCOPED_TRACE(fmt::format("seed {}", seed));
        if (const auto seconds = check_seed(seed)) times.emplace_back(*seconds, seed);
    }
    std::ranges::sort(times);
    fmt::print("CPU time of {} explanations: median {:.2f} s, maximum {:.2f} s (seed {})\n", runs,
               times.at(times.size() / 2).first, times.back().first, times.back().second);
}

}  // namespace
}  // namespace brokerscope::sim::test
