#include "sim/crash_test/report/coverage.h"

#include "core/base/printable.h"
#include "sim/crash_test/report/wording.h"

#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim::crash_test {

std::vector<std::string> describe_doubts(const SearchResult& result, const Speech& say) {
    std::vector<std::string> doubts;
    if (result.verdict() != SearchVerdict::inconclusive) return doubts;
    std::vector<std::size_t> counts;
    counts.reserve(result.reference.size());
    for (const ReferenceResult& one : result.reference) counts.push_back(one.items.size());
    for (const ReferenceResult& one : result.reference) {
        if (!one.is_short) continue;
        const Items& lacking = one.inputs_without_result;
        doubts.push_back(say(
            "Without any fault, {} input records give {} items in {}{}. If the program filters or "
            "combines records, and that is right, add --count {}.",
            result.inputs, one.items.size() - one.preexisting, core::printable(one.check.what),
            lacking.empty() ? ""
                            : say(", and {} have no result: {}", lacking.size(), some_of(lacking)),
            fmt::format("{}", fmt::join(counts, " --count "))));
    }
    for (const auto& [group, topic] : result.ignored_offsets)
        doubts.push_back(say(
            "Without any fault, the program skipped records of {1}, although group {0} had "
            "committed offsets before them. It would also skip what arrives while it is down. If "
            "it does not seek there itself, try a newer version of the client library.",
            core::printable(group), core::printable(topic)));
    for (const std::string& path : result.shared_files)
        doubts.push_back(say(
            "All trials share {}, and it has changed, so state in it can hide a failure. To give "
            "each trial its own file, name a relative path that does not exist here.",
            core::printable(path)));
    if (result.loses_input_in_parts)
        doubts.push_back(
            say("Without any fault, the program loses input if that arrives in parts: {}.",
                result.harm_in_parts.back()));
    if (result.lacking_sigterm > 0)
        doubts.push_back(
            say("{} trials of a graceful shutdown were not run, because this system has no "
                "SIGTERM. To pass without them, add --skip terminate.",
                result.lacking_sigterm));
    for (const std::string& topic : result.untested_topics)
        doubts.push_back(say(
            "The program writes to {} only while it shuts down, so no fault tested those writes.",
            core::printable(topic)));
    for (const std::string& group : result.silent_groups)
        doubts.push_back(say(
            "Commits were not tested: group {} made none in 65 s. Shorten its commit interval. If "
            "it never commits, add --skip kill-after:OffsetCommit.",
            core::printable(group)));
    for (const TrialResult& trial : result.trials) {
        if (trial.status == TrialStatus::not_reached && trial.fault().is_targeted)
            doubts.push_back(say("Not tested, because the program did not come to the step: {}.",
                                 describe(trial.fault(), say)));
        if (trial.status == TrialStatus::unconfirmed && trial.is_unfinished())
            doubts.push_back(say(
                "The program still had records to process in {} after this fault: {}. If it "
                "retries "
                "them later, raise --patience.",
                core::printable(*trial.outcome.unfinished_topics.begin()), describe(trial, say)));
        else if (trial.status == TrialStatus::unconfirmed)
            doubts.push_back(say("Failed once, but not again: {}.", describe(trial, say)));
    }
    if (doubts.empty()) doubts.emplace_back(say("No fault was injected."));
    return doubts;
}

std::vector<std::string> describe_limits(const SearchResult& result, const Spec& spec) {
    const Speech say(spec.language);
    std::vector<std::string> limits;
    if (result.is_single_trial) return {say("every other fault (--only)")};
    if (result.trials.size() < result.planned)
        limits.push_back(
            say("{} more trials (raise --budget)", result.planned - result.trials.size()));
    std::set<FaultKind> untried = result.planned_kinds;
    std::set<std::pair<FaultKind, std::string>> missed;
    for (const TrialResult& trial : result.trials)
        if (trial.status == TrialStatus::not_reached)
            missed.emplace(trial.fault().kind, trial.fault().step.name);
    for (const TrialResult& trial : result.trials) {
        if (trial.status == TrialStatus::not_reached) continue;
        untried.erase(trial.fault().kind);
        missed.erase({trial.fault().kind, trial.fault().step.name});
    }
    for (const FaultKind kind : untried) limits.push_back(say("any {}", name_of(kind)));
    for (const auto& [kind, step] : missed)
        if (!untried.contains(kind))
            limits.push_back(say("{0} at {1}", name_of(kind), core::printable(step)));
    if (!result.harm_in_parts.empty())
        limits.push_back(say("input that arrives in parts ({})", result.harm_in_parts.front()));
    for (const auto& [waiver, count] : result.skipped) limits.push_back(waiver + " (--skip)");
    for (const ReferenceResult& one : result.reference) {
        const auto& [check, items] = std::tie(one.check, one.items);
        if (one.is_by_input)
            limits.push_back(say("the contents of {}, which differ from run to run",
                                 core::printable(check.what)));
        if (one.preexisting > 0)
            limits.push_back(say("{} lines of {} that are there before the program starts",
                                 one.preexisting, core::printable(check.what)));
        if (std::set(items.begin(), items.end()).size() < items.size())
            limits.push_back(say("a loss that a duplicate hides, as {} has equal items",
                                 core::printable(check.what)));
    }
    if (std::ranges::none_of(result.reference,
                             [](const ReferenceResult& one) { return one.check.is_exactly_once; }))
        limits.emplace_back(say("duplicates"));
    limits.emplace_back(say("order"));
    limits.emplace_back(say("a crash between two writes that pass no --proxy"));
    limits.push_back(say("outages over {} s", spec.outage));
    if (!spec.proxies.empty())
        limits.emplace_back(say("error responses of a dependency, except a 503 over plain HTTP"));
    limits.emplace_back(say("most pairs of faults"));
    limits.emplace_back(say("power loss"));
    return limits;
}

}  // namespace brokerscope::sim::crash_test
