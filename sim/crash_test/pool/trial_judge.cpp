#include "sim/crash_test/pool/trial_judge.h"

#include "sim/crash_test/frameworks.h"
#include "sim/crash_test/pool/trial_folders.h"
#include "sim/crash_test/report/wording.h"
#include "sim/crash_test/results/account.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::crash_test {

namespace {

void add_difference(TrialResult& trial, const ReferenceResult& expected, const Spec& spec) {
    constexpr std::ptrdiff_t inputs_shown = 3;
    const Outcome& outcome = trial.outcome;
    const auto found = outcome.results.find(expected.check.what);
    if (found == outcome.results.end()) return;
    const std::string& field = expected.input_field;
    Difference one =
        compare(expected.check, expected.items,
                expected.is_by_input ? named_by_input(found->second, outcome.inputs, field)
                                     : found->second);
    one.missing = without_dead_letters(one.missing, outcome.dead_letters, outcome.inputs, field);
    if (one.is_empty()) return;
    if (!field.empty() && trial.lost_inputs.empty()) {
        const std::vector<InputRecord> rest = without_result(found->second, outcome.inputs, field);
        const auto places = lost_among(inputs_of(one.missing, rest, field), rest, field, trial);
        for (const std::size_t place : std::views::take(places, inputs_shown))
            trial.lost_inputs.push_back(describe(rest[place], field, Speech(spec.language)));
    }
    if (trial.differences.empty()) account_for(trial, expected, one, found->second);
    trial.differences.push_back(std::move(one));
}

bool has_skipped_input(const TrialResult& trial, const Reference& reference) {
    if (!trial.record || !trial.record->is_lost) return false;
    if (!trial.record->input)
        return !std::ranges::includes(reference.outcome.skipped_topics,
                                      trial.outcome.skipped_topics);
    return trial.record->skipping_start() != nullptr;
}

}  // namespace

TrialResult judge_trial(FinishedTrial& finished, const Storm& faults, const Reference& reference,
                        const Spec& spec) {
    TrialResult trial{.faults = finished.outcome.fired.empty() ? faults : finished.outcome.fired,
                      .runs = 1,
                      .duration = finished.outcome.duration,
                      .outcome = std::move(finished.outcome)};
    Outcome& outcome = trial.outcome;
    trial.has_stages = !spec.proxies.empty() ||
                       std::ranges::any_of(reference.plan.baseline.inputs, [&](const auto& one) {
                           return reference.outcome.written_topics.contains(one.topic);
                       });
    for (const ReferenceResult& expected : reference.results) add_difference(trial, expected, spec);
    trial.has_skipped_input = has_skipped_input(trial, reference);
    outcome.results.clear();
    outcome.inputs.clear();
    // A program that has repeated its work by chance has still been told a falsehood.
    if (outcome.ending == Ending::caught_up && trial.differences.empty() &&
        !outcome.has_lost_acked_results) {
        outcome.history = {};
        outcome.timeline = {};
        return trial;
    }
    trial.status = TrialStatus::failed;
    for (const auto& [topic, count] : outcome.unchecked_records)
        if (count > 0 && !reference.outcome.written_topics.contains(topic) &&
            std::ranges::count(reference.plan.baseline.inputs, topic,
                               &core::TopicPartition::topic) == 0)
            trial.detours[topic] = count;
    trial.framework = find_framework(spec, outcome, finished.folder);
    trial.output = last_output(finished.folder);
    return trial;
}

}  // namespace brokerscope::sim::crash_test
