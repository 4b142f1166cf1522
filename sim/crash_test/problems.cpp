#include "sim/crash_test/problems.h"

#include "core/base/assert.h"
#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/crash_test/report/wording.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <algorithm>
#include <sstream>

namespace brokerscope::sim::crash_test {

namespace {

std::string list_of(const auto& names) {
    return core::printable(fmt::format("{}", fmt::join(names, ", ")));
}

std::string describe_calm_ending(const Outcome& outcome, const Spec& spec, const Speech& say) {
    const std::string program =
        core::printable(spec.command.empty() ? "/bin/sh" : spec.command.front());
    std::string text =
        say("the program does not work without faults: {}.", describe_ending(outcome, say));
    switch (outcome.ending) {
        case Ending::cannot_start:
            return say(
                "cannot start {}: {}. Give the path of an executable file, or put its "
                "interpreter first, as in `python3 app.py`.",
                program, outcome.detail);
        case Ending::never_connects:
            text += say(
                " It must connect to the brokers in $KAFKA_BOOTSTRAP_SERVERS. If it reads another "
                "variable, add --env NAME={{bootstrap}}; for a fixed address, --port 9092.");
            if (outcome.detail.empty())
                text +=
                    say(" If it starts slowly, raise --start-timeout. If it connects only when it "
                        "is called, add --ready.");
            return text;
        case Ending::rejected:
            return say("the program connects, but gets no further: {}", outcome.detail);
        case Ending::stalled: return text + say(" If it is only slow, raise --patience.");
        case Ending::never_idle:
            if (spec.checks.empty() && outcome.written_topics.size() > 1)
                return text + say(" It writes to {}. If one of them gets periodic records, check "
                                  "only the others, with --at-least-once topic:NAME.",
                                  list_of(outcome.written_topics));
            return text + say(" It must stop writing once its input is processed. If it only "
                              "needs longer, raise --budget.");
        case Ending::query_failed: return say("the query fails without faults: {}", outcome.detail);
        case Ending::cannot_serve: return core::printable(outcome.detail);
        case Ending::defect:
            return fmt::format("internal error: {}. This is a bug in Brokerscope.",
                               core::printable(outcome.detail));
        default: return text;
    }
}

std::string describe_yield(const Outcome& run, const Items& items, const std::string& field,
                           const Speech& say) {
    std::string text = say("{} in, {} out", run.inputs.size(), items.size());
    if (field.empty()) return text;
    const auto rest = without_result(items, run.inputs, field);
    return rest.empty() ? text : text + ": " + describe(rest.front(), field, say);
}

}  // namespace

Problem problem_of(const Outcome& outcome, std::string output, const Spec& spec) {
    if (outcome.ending == Ending::hook_failed)
        return {outcome.detail +
                    (outcome.hook_output.empty() ? "" : "\n" + quoted_output(outcome.hook_output)),
                std::move(output)};
    return {describe_calm_ending(outcome, spec, Speech(spec.language)), std::move(output),
            outcome.ending == Ending::defect};
}

std::string describe_disagreement(const Difference& difference, const Outcome& first,
                                  const Outcome& second, const Speech& say) {
    std::string text =
        say("two runs without faults differ in {}, so there is nothing to compare with.",
            core::printable(difference.check.what));
    Items surplus = difference.unexpected;
    surplus.insert(surplus.end(), difference.duplicated.begin(), difference.duplicated.end());
    if (!difference.missing.empty())
        text += say("\n  Only in the first:  {}", some_of(difference.missing));
    if (!surplus.empty()) text += say("\n  Only in the second: {}", some_of(surplus));
    const std::string& what = difference.check.what;
    std::vector<std::string> checks;
    if (first.fields.contains(what) && second.fields.contains(what))
        for (const auto& field : first.fields.at(what))
            if (std::ranges::count(second.fields.at(what), field) > 0 && checks.size() < 4)
                checks.push_back(
                    core::shell_word(what.substr(0, what.find('#')) + "#" + field.first));
    if (!checks.empty())
        return text + say("\nCompare a field that agrees in both runs: {}", list_of(checks));
    return text + say("\nCompare something without times or random IDs, and reset outside "
                      "state with --setup. If the program was not finished, raise --settle.");
}

std::string describe_unsteady_loss(const ResultCheck& check, const Outcome& first,
                                   const Outcome& second, const std::string& field,
                                   const Speech& say) {
    std::string text =
        say("without any fault, input records have no result in {}, and other ones in each run.",
            core::printable(check.what));
    for (const Outcome* run : {&first, &second})
        text += "\n  " + describe_yield(*run, run->results.at(check.what), field, say);
    return text + say("\nIf the program was not finished, raise --settle.");
}

std::string describe_lost_acks(const Outcome& run, const Speech& say) {
    std::string text(
        say("without any fault, the program loses records that a broker has acknowledged."));
    for (const auto& [what, items] : run.results)
        text += fmt::format("\n  {}: {}", core::printable(what),
                            describe_yield(run, items, matching_field(items, run.inputs), say));
    if (!run.is_idempotent) return text;
    return text + say("\nA broker drops a batch that has the sequence number of an earlier "
                      "one. Try a newer "
                      "version of the client library, or await each send before the next.");
}

std::string describe_leftovers(const ResultCheck& check, const Spec& spec) {
    const Speech say(spec.language);
    return say(
        "{} gives its whole result before the program starts, so no trial could lose anything. "
        "State is left from an earlier run. {}",
        core::printable(check.what),
        spec.hooks.setup.empty() ? say("Reset it with --setup COMMAND, or keep it in {{folder}}.")
                                 : say("--setup does not reset it."));
}

std::string describe_emptiness(const ResultCheck* check, const Outcome& outcome, const Spec& spec) {
    const Speech say(spec.language);
    if (!outcome.skipped_topics.empty() && !outcome.baseline.has_input)
        return say(
            "the program skipped the input: it starts at the end of {0}, without a lasting group. "
            "Give the input as --input {0}=FILE, which is written after its first Fetch.",
            core::printable(*outcome.skipped_topics.begin()));
    std::string text =
        check != nullptr
            ? say("{} is empty without any fault, so no trial could fail.",
                  core::printable(check->what))
            : say("the program writes to no topic, so there is nothing to compare. Name its "
                  "results with --at-least-once or --exactly-once, such as 'cmd:cat out.txt'.");
    if (!outcome.baseline.has_input && !outcome.groups.empty())
        text +=
            say(" The program fetched no records: does the scenario or --input fill its topic?");
    else if (check != nullptr && check->is_topic() && !outcome.written_topics.empty())
        text +=
            say(" The program wrote to {}. To accept a record in either of two topics, write "
                "topic:A+B.",
                list_of(outcome.written_topics));
    return text;
}

std::string describe_surroundings(const Outcome& outcome, const Spec& spec, bool is_as_typed) {
    const Speech say(spec.language);
    std::string text;
    for (const auto& [name, error] : outcome.proxy_errors)
        text += say("\n--proxy {} cannot connect to {}: {}.", name,
                    core::printable(spec.proxies.at(name)), error);

    const std::string& setup = spec.hooks.setup;
    if (!setup.empty() && spec.cwd.empty() && !setup.contains("{folder}") &&
        !setup.contains("BROKERSCOPE_TRIAL"))
        text +=
            say("\n--setup runs in the project, but the program and the queries run in the "
                "trial's folder. To prepare files for them, start it with: cd {{folder}} &&");

    ASSERT(spec.command.size() == spec.typed_command.size());
    // A word with a dot or a slash was most likely meant as a path.
    for (std::size_t i = 1; i < spec.command.size() && !is_as_typed; ++i)
        if (spec.command[i] != spec.typed_command[i] &&
            spec.typed_command[i].find_first_of("./") == std::string::npos)
            text += say(
                "\nThe argument {} became the path {}, because that exists. With --cwd, arguments "
                "stay as typed.",
                core::printable(spec.typed_command[i]), core::printable(spec.command[i]));
    return text;
}

std::string quoted_output(const std::string& lines) {
    std::string text;
    std::istringstream in(lines);
    for (std::string line; std::getline(in, line);)
        text += (text.empty() ? "  | " : "\n  | ") + line;
    return text;
}

}  // namespace brokerscope::sim::crash_test
