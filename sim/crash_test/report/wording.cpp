#include "sim/crash_test/report/wording.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "sim/crash_test/placeholders.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <sstream>

namespace brokerscope::sim::crash_test {

namespace {

constexpr std::size_t items_shown = 5;
constexpr std::size_t item_bytes = 80;

std::string describe(const Step& step, const Speech& say) {
    const std::string name = core::printable(step.name);
    if (step.topic.empty() && step.proxy.empty()) return say("{1} {0}", step.nth, name);
    return say("{1} {0} to {2}", step.nth, name, core::printable(step.topic + step.proxy));
}

std::string describe_alone(const Fault& fault, const Speech& say) {
    const bool is_processing = fault.step.name == processing_step;
    const std::string step = describe(fault.step, say);
    const std::string when = is_processing ? say("while it processes records") : say("at {}", step);
    switch (fault.kind) {
        case FaultKind::kill_after: return say("SIGKILL after {} has taken effect", step);
        case FaultKind::kill_before:
            return is_processing ? say("SIGKILL {}", when) : say("SIGKILL before {} arrives", step);
        case FaultKind::terminate: return say("SIGTERM {}, with slow Produce requests", when);
        case FaultKind::stall_then_kill:
            return say("a pause {}, and SIGKILL after the next commit", when);
        case FaultKind::error_then_kill:
            return say("{} gets {}, and SIGKILL after the next commit", step, error_of(fault));
        case FaultKind::outage:
            if (!fault.step.proxy.empty())
                return say("an outage from {} on: every connection is reset", step);
            return say("an outage from {} on: every Produce gets {}", step, error_of(fault));
        case FaultKind::http_error: return say("{} gets HTTP 503", step);
        case FaultKind::lose_request: return say("{} is lost", step);
        case FaultKind::lose_response: return say("the response to {} is lost", step);
        case FaultKind::fatal_error:
        case FaultKind::retriable_error: return say("{} gets {}", step, error_of(fault));
        case FaultKind::failover: return say("the broker crashes before it replicates {}", step);
        case FaultKind::broker_down: return say("the broker crashes {}, and stays down", when);
        case FaultKind::pause: return say("a pause past the session timeout {}", when);
        case FaultKind::rebalance: return say("a rebalance {}", when);
    }
    UNREACHABLE("a fault without words");
}

}  // namespace

std::string describe(const Fault& fault, const Speech& say) {
    const std::string& service = fault.step.service;
    return describe_alone(fault, say) +
           (service.empty() ? "" : say(", in {}", core::printable(service))) +
           (fault.parts == 0 ? ""
                             : say(", in part {} of {} of the input", fault.part, fault.parts));
}

std::string describe(const TrialResult& trial, const Speech& say) {
    const bool has_failed =
        trial.status == TrialStatus::failed || trial.status == TrialStatus::unconfirmed;
    std::string faults;
    for (const Fault& fault : trial.faults)
        faults += fmt::format("{}{}", faults.empty() ? "" : say("; then "), describe(fault, say));
    if (!has_failed || trial.is_injected()) return faults;
    return say("without any fault, because the planned one never fired ({})", faults);
}

std::string describe(const InputRecord& input, const std::string& field, const Speech& say) {
    return say("{} ({}/{}, offset {}) was {}, and has no result",
               some_of({item_of(input.record, field)}), core::printable(input.topic),
               input.record.partition, input.offset,
               input.is_committed && input.is_fetched ? say("fetched and committed")
               : input.is_committed                   ? say("committed")
                                                      : say("not committed"));
}

std::string describe_counts(std::size_t inputs, std::span<const ReferenceResult> results,
                            const Speech& say) {
    std::vector<std::size_t> counts;
    for (const ReferenceResult& one : results) counts.push_back(one.items.size() - one.preexisting);
    const std::string out = fmt::format("{}", fmt::join(counts, " + "));
    return inputs > 0 ? say("{} in, {} out", inputs, out) : say("No input from Kafka, {} out", out);
}

std::vector<std::string> describe_harm(const TrialResult& trial, const Speech& say) {
    std::vector<std::string> lines;
    if (trial.is_stall_with_loss())
        lines.push_back(say("{} of {} input records lost, and the program has also stalled",
                            trial.account.lost, trial.account.total()));
    if (trial.outcome.ending == Ending::query_failed)
        lines.push_back(say("the query fails: {}", trial.outcome.detail));
    else if (trial.outcome.ending != Ending::caught_up)
        lines.push_back(
            say("the program never catches up: {}", describe_ending(trial.outcome, say)));
    for (const Difference& one : trial.differences) {
        const std::string name = core::printable(one.check.what);
        if (!one.missing.empty() && trial.is_stall())
            lines.push_back(
                say("{} of {} missing in {}, with unread or uncommitted input still in Kafka: {}",
                    one.missing.size(), one.expected, name, some_of(one.missing)));
        else if (!one.missing.empty() && !trial.detours.empty())
            lines.push_back(say("{} of {} missing in {}: {}", one.missing.size(), one.expected,
                                name, some_of(one.missing)));
        else if (!one.missing.empty())
            lines.push_back(say("{} of {} lost in {}: {}", one.missing.size(), one.expected, name,
                                some_of(one.missing)));
        if (!one.duplicated.empty())
            lines.push_back(say("{} duplicated in {}: {}", one.duplicated.size(), name,
                                some_of(one.duplicated)));
        if (!one.unexpected.empty())
            lines.push_back(say("{} in {} only with the fault: {}", one.unexpected.size(), name,
                                some_of(one.unexpected)));
    }
    if (trial.outcome.has_lost_acked_results)
        lines.push_back(
            say("{} acknowledged records are not in the log", trial.outcome.lost_acked));
    lines.insert(lines.end(), trial.lost_inputs.begin(), trial.lost_inputs.end());
    for (const auto& [topic, count] : trial.detours)
        lines.push_back(say("{} went to {}, which gets no records without faults", count,
                            core::printable(topic)));
    return lines;
}

std::string shortened(const std::string& item) {
    return std::string(core::first_bytes(item, item_bytes)) + (item.size() > item_bytes ? "…" : "");
}

std::string program_title(const Spec& spec) {
    // The whole command may have a password, and recordings get passed around.
    constexpr std::size_t words_shown = 2;
    std::vector<std::string> words;
    std::istringstream typed(fmt::format("{}", fmt::join(spec.typed_command, " ")));
    for (std::string word; words.size() < words_shown && typed >> word;)
        if (!word.starts_with('-') && !word.contains('=') && !is_shell(word))
            words.push_back(word.substr(word.find_last_of("/\\") + 1));
    for (const auto& [name, script] : spec.services) words.push_back(name);
    return shortened(core::printable(fmt::format("{}", fmt::join(words, " "))));
}

std::string some_of(const Items& items) {
    std::string text;
    for (std::size_t i = 0; i < std::min(items.size(), items_shown); ++i)
        text += fmt::format("{}\"{}\"", i == 0 ? "" : ", ", shortened(items[i]));
    return items.size() > items_shown ? text + ", …" : text;
}

std::string describe_ending(const Outcome& outcome, const Speech& say) {
    switch (outcome.ending) {
        case Ending::stalled:
            if (outcome.detail.empty()) return say("it stops working");
            return say("it stops with unread records in {}", outcome.detail);
        case Ending::never_idle: return say("it never finishes its work");
        case Ending::keeps_exiting: return say("it {} again and again", outcome.detail);
        case Ending::never_connects:
            if (outcome.detail.empty()) return say("it never connects");
            return say("it {} before it connects", outcome.detail);
        case Ending::cannot_start: return say("it cannot start: {}", outcome.detail);
        case Ending::started_at_end: return say("it starts at the end of its input");
        default: return outcome.detail;
    }
}

std::string describe_exit(ExitStatus status, const Speech& say) {
    return status >= 0 ? say("exits with code {}", status)
                       : say("ends with signal {} ({})", -status,
                             platform::signal_name(static_cast<int>(-status)));
}

}  // namespace brokerscope::sim::crash_test
