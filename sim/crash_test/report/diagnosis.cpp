#include "sim/crash_test/report/diagnosis.h"

#include "core/base/printable.h"
#include "sim/crash_test/placeholders.h"
#include "sim/crash_test/report/record_causes.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

Diagnosis cause_not_found(const Speech& say) {
    return {say("The cause was not found."),
            say("Compare the steps above with the program's output.")};
}

Diagnosis diagnose_stall(const TrialResult& trial, const Speech& say) {
    if (trial.outcome.ending == Ending::keeps_exiting)
        return {say("The program exits after every restart, without any progress."),
                say("Look for the error in its output.")};
    const bool is_silent = trial.outcome.ending != Ending::never_idle;
    const std::optional<Diagnosis> seen = is_silent && trial.record && trial.record->is_lost
                                              ? stall_in_history(*trial.record, trial, say)
                                              : std::nullopt;
    Diagnosis diagnosis = seen.value_or(cause_not_found(say));
    if (trial.has_skipped_input) return diagnosis;
    const Fault& fault = trial.fault();
    diagnosis.fix +=
        say(" If it only needs longer, raise --patience. To accept this stall, add --skip {}:{}.",
            name_of(fault.kind), core::printable(fault.step.name));
    return diagnosis;
}

Diagnosis diagnose_detour(const TrialResult& trial, const Speech& say) {
    const std::string topic = core::printable(trial.detours.begin()->first);
    return {say("The program seems to use {} as a dead-letter topic.", topic),
            say("If that is intended, add --dead-letters {}.", topic)};
}

Diagnosis diagnose_program(const TrialResult& trial, const Speech& say) {
    const std::optional<Diagnosis> seen =
        trial.record ? cause_in_history(*trial.record, trial, say) : std::nullopt;
    if (!trial.is_injected() && !seen)
        return {say("The cause was not found. No fault had been injected yet."),
                say("Run the test again on an idle machine. If it fails again, the "
                    "program fails without any fault.")};
    if (trial.is_unfinished())
        return {say("The program has not finished the records that it wrote to {}.",
                    core::printable(*trial.outcome.unfinished_topics.begin())),
                say("If it retries them later, raise --patience.")};
    // A program that has lost everything leaves no file for the query, and one that has skipped its
    // input has nothing to commit.
    if (seen &&
        (trial.outcome.ending == Ending::query_failed || !trial.outcome.skipped_topics.empty()))
        return *seen;
    if (trial.outcome.ending == Ending::query_failed)
        return {say("The cause was not found. The query cannot read any result."),
                say("Look at the files in the trial's work folder.")};
    // A restart would end the stall, but would not bring back a lost record.
    if (!trial.is_stall_with_loss() &&
        (trial.outcome.ending != Ending::caught_up || (trial.is_stall() && !trial.has_surplus())))
        return diagnose_stall(trial, say);
    const bool has_surplus = std::ranges::any_of(trial.differences, &Difference::has_surplus);
    const bool has_lost = std::ranges::any_of(trial.differences, [](const Difference& one) {
        return one.missing.size() > one.unexpected.size();
    });
    if (has_lost && !trial.detours.empty()) return diagnose_detour(trial, say);
    if (has_surplus && !has_lost && !trial.has_surplus())
        return {
            say("A value has changed. If it counts too little, the fault came between two "
                "writes, or after an early commit. If it counts too much, work was done again."),
            say("Change the value and mark the record as seen in one transaction, "
                "and commit its offset after that.")};
    if (trial.outcome.lost_acked > 0 && !trial.outcome.is_acks_all && !trial.has_surplus())
        return {say("The producer took records as written that no surviving replica had."),
                say("Set acks=all.")};
    return seen.value_or(cause_not_found(say));
}

bool is_wrapper(const std::vector<std::string>& command) {
    if (command.empty()) return false;
    if (command.size() > 2 && is_script(command, 2))
        return command[2].find_first_of(";&\n") != std::string::npos;
    return is_shell(command.front()) || command.front().ends_with(".sh");
}

}  // namespace

Diagnosis diagnose(const TrialResult& trial, const Spec& spec) {
    const Speech say(spec.language);
    Diagnosis diagnosis = diagnose_program(trial, say);
    if (is_wrapper(spec.command))
        diagnosis.fix +=
            say(" The whole script is faulted and restarted as one program. If it also resets "
                "state, loads input, calls the service or starts a second one, move that to "
                "--setup, --input, --drive or --service.");
    return diagnosis;
}

}  // namespace brokerscope::sim::crash_test
