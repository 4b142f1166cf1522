// Which checks and invariants notice which deliberate mistake of the core (core/base/mutant.h).
//
// Every mutant plays a story that is flawless without it. The table says what fired; the score says
// how many of the checks and invariants fired at all. The exit status is 1 if a mutant was not
// noticed as it should be, if anything fired without a mutant, or if a check of the core never
// fired.
//
//   mutant_probe [--only MUTANT]
//   mutant_probe --story NAME            prints the story's file
//   mutant_probe --play MUTANT FILE      what fires in a story that is still being written
//   mutant_probe --later                 fails if a later fault excuses what a mutant did
//
// The other two modes use the scenarios and the verdict of `brokerscope sweep --random`, and exit
// with 1 if a mutant survives:
//
//   mutant_probe --sweep FIRST..LAST [MUTANT…]   prints a table of the first seed that catches each
//   mutant_probe --replay FILE                   runs only the seeds in such a table

#include "core/base/mutant.h"
#include "sim/platform/crew.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "tests/mutants/later_faults.h"
#include "tests/mutants/random_search.h"
#include "tests/mutants/stories.h"

#include <fmt/format.h>

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <fstream>
#include <map>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <vector>

namespace brokerscope {
namespace {

using core::Mutant;
using Names = std::set<std::string>;

struct Row {
    Mutant mutant;
    std::string_view name;
    std::string_view story;
    std::string_view noticed_by;  ///< at least by these, with a space between
};

constexpr std::array rows{
    Row{Mutant::append_lost, "append_lost", "calm", "lost-acked lost-silent inconsistent-offset"},
    Row{Mutant::acks_all_as_one, "acks_all_as_one", "forgotten-tail", "lost-acked"},
    Row{Mutant::answer_lost, "answer_lost", "patient", "dup-log dup-effect"},
    Row{Mutant::deduplication_off, "deduplication_off", "lost-answer", "dup-log dup-effect"},
    Row{Mutant::hw_from_leader_alone, "hw_from_leader_alone", "forgotten-tail",
        "lost-acked I-truehw I-leader I-strong"},
    Row{Mutant::isr_joined_too_early, "isr_joined_too_early", "follower-catches-up", "I-strong"},
    Row{Mutant::leader_skips_offset, "leader_skips_offset", "calm", "I-log"},
    Row{Mutant::sequence_unchecked, "sequence_unchecked", "refused-in-flight", "order-log"},
    Row{Mutant::sequence_unchecked_once, "sequence_unchecked_once", "refused-in-flight", "I-pid"},
    Row{Mutant::fetch_unfenced, "fetch_unfenced", "deaf-broker", "I-trunc"},
    Row{Mutant::wrong_partition, "wrong_partition", "two-partitions", "phantom"},
    Row{Mutant::fetch_ignores_epochs, "fetch_ignores_epochs", "forgotten-tail",
        "divergent I-match"},
    Row{Mutant::truncates_one_too_few, "truncates_one_too_few", "forgotten-tail", "Q-conv"},
    Row{Mutant::truncates_one_too_many, "truncates_one_too_many", "forgotten-tail", "I-trunc"},
    Row{Mutant::truncates_to_hw, "truncates_to_hw", "failover", "I-trunc"},
    Row{Mutant::index_off_by_one, "index_off_by_one", "late-reader", "lost-acked"},
    Row{Mutant::index_entry_misplaced, "index_entry_misplaced", "late-reader", "I-log"},
    Row{Mutant::recovery_cuts_one_too_many, "recovery_cuts_one_too_many", "follower-restarts",
        "I-disk"},
    Row{Mutant::recovery_forgets_producers, "recovery_forgets_producers", "follower-restarts",
        "I-pid"},
    Row{Mutant::torn_tail_kept, "torn_tail_kept", "torn-tail", "I-log"},
    Row{Mutant::elects_outside_isr, "elects_outside_isr", "outsider", "I-leader lost-acked"},
    Row{Mutant::epoch_reused, "epoch_reused", "failover", "I-epoch"},
    Row{Mutant::commits_unread, "commits_unread", "coordinator-goes", "I-group"},
    Row{Mutant::commit_unfenced, "commit_unfenced", "back-from-a-pause", "commit-regress"},
    Row{Mutant::given_while_in_use, "given_while_in_use", "second-member", "I-group"},
    Row{Mutant::assignment_incomplete, "assignment_incomplete", "members", "unseen"},
    Row{Mutant::commit_too_far, "commit_too_far", "members", "commit-ahead"},
    Row{Mutant::consumer_goes_back, "consumer_goes_back", "calm",
        "nonmonotonic-poll dup-delivery dup-effect"},
    Row{Mutant::consumer_skips_record, "consumer_skips_record", "calm",
        "poll-skip lost-delivery lost-effect lost-silent"},
    Row{Mutant::consumer_stalls, "consumer_stalls", "calm", "unseen"},
    Row{Mutant::failure_told_as_success, "failure_told_as_success", "refused-for-good",
        "lost-unheard"},
    Row{Mutant::moved_at_once, "moved_at_once", "second-classic-member", "I-group"},
    Row{Mutant::resent_with_new_sequence, "resent_with_new_sequence", "lost-answer",
        "dup-log dup-effect"},
    Row{Mutant::retry_goes_last, "retry_goes_last", "refused", "order-log order-key order-global"},
    Row{Mutant::unknown_told_as_failed, "unknown_told_as_failed", "no-retries",
        "failed-but-visible"},
    Row{Mutant::inbox_without_key, "inbox_without_key", "back-from-a-pause", "dup-effect"},
    Row{Mutant::outbox_marked_at_once, "outbox_marked_at_once", "shop-dies", "ghost-effect"},
    Row{Mutant::aborts_unindexed, "aborts_unindexed", "transactions", "aborted-read"},
    Row{Mutant::lso_ignored, "lso_ignored", "transactions", "dirty-read I-lso"},
    Row{Mutant::marker_skipped, "marker_skipped", "transactions", "hung-txn"},
    Row{Mutant::marker_flipped, "marker_flipped", "transactions", "torn-txn I-txn"},
    Row{Mutant::commit_aborts, "commit_aborts", "transactions", "txn-lost I-txn"},
    Row{Mutant::txn_offsets_at_once, "txn_offsets_at_once", "processor-aborts", "eos-loop"},
    Row{Mutant::txn_state_unread, "txn_state_unread", "open-at-failover", "hung-txn"},
    Row{Mutant::votes_twice, "votes_twice", "controller-dies", "I-vote"},
    Row{Mutant::commits_without_majority, "commits_without_majority", "controller-cut-off",
        "I-commit"},
    Row{Mutant::metadata_tail_kept, "metadata_tail_kept", "controller-cut-off", "I-meta"},
    Row{Mutant::share_lock_ignored, "share_lock_ignored", "share-group", "I-lock"},
    Row{Mutant::share_updates_unread, "share_updates_unread", "share-group", "I-accept"},
    Row{Mutant::share_release_accepts, "share_release_accepts", "share-group", "lost-effect"},
};

Names words(std::string_view text) {
    std::istringstream in{std::string(text)};
    Names names;
    for (std::string word; in >> word;) names.insert(word);
    return names;
}

/// The names of what fired in a run, a line each; what went wrong otherwise in capitals.
std::string play(std::string_view name, const std::string& text) {
    const auto scenario = sim::scenario::load(text, std::string(name));
    if (!scenario) {
        for (const std::string& line : scenario.error().lines()) fmt::print(stderr, "{}\n", line);
        return "UNREADABLE\n";
    }
    sim::Run run(*scenario, {.store_trace = false});
    run.finish();
    if (!run.error().empty()) return "NO-BOOT\n";
    const sim::Report report = run.report();
    std::string fired;
    for (const sim::CheckRow& check : report.checks)
        if (check.found > 0) fired += check.name + "\n";
    for (const sim::InvariantRow& invariant : report.invariants)
        if (invariant.broken > 0) fired += invariant.name + "\n";
    for (const sim::FaultRow& fault : report.faults)
        if (fault.vacuous()) fired += "VACUOUS\n";
    return fired;
}

/// Plays a story with the mutant in a process of its own: an assertion may end it.
Names play_apart(Mutant mutant, std::string_view name, const std::string& text) {
    std::array<int, 2> ends{};
    if (pipe(ends.data()) != 0) return {"NO-PIPE"};
    std::fflush(nullptr);
    const pid_t child = fork();
    if (child == 0) {
        core::chosen_mutant = {mutant};
        const std::string fired = play(name, text);
        const auto written = write(ends[1], fired.data(), fired.size());
        _exit(written == static_cast<ssize_t>(fired.size()) ? 0 : 1);
    }
    close(ends[1]);
    std::string fired;
    std::array<char, 4096> part{};
    for (ssize_t got = 0; (got = read(ends[0], part.data(), part.size())) > 0;)
        fired.append(part.data(), static_cast<std::size_t>(got));
    close(ends[0]);
    int status = 0;
    waitpid(child, &status, 0);
    if (status != 0) fired += "ASSERTION\n";
    return words(fired);
}

std::string joined(const Names& names) {
    std::string text;
    for (const std::string& name : names) text += (text.empty() ? "" : " ") + name;
    return text.empty() ? "nothing" : text;
}

template <class All>
std::string missing(const All& all, const Names& fired) {
    std::string text;
    for (const std::string_view name : all)
        if (!fired.contains(std::string(name))) text += " " + std::string(name);
    return text;
}

class Probe {
public:
    /// A story without a mutant: nothing may fire but what its faults bring about by themselves.
    void play_flawless(std::string_view story) {
        if (!flawless_.insert(std::string(story)).second) return;
        const Names fired = play_apart(Mutant::none, story, mutants::story(story));
        const bool is_good = fired == words(mutants::happens_anyway(story));
        fmt::print("{:28} {:20} {}{}\n", "(none)", story, joined(fired),
                   is_good ? "" : "; NOT AS IT SHOULD BE");
        good_ &= is_good;
    }

    void play_mutant(const Row& row) {
        Names fired = play_apart(row.mutant, row.story, mutants::story(row.story));
        for (const std::string& name : words(mutants::happens_anyway(row.story))) fired.erase(name);
        std::string unnoticed;
        for (const std::string& name : words(row.noticed_by))
            if (!fired.contains(name)) unnoticed += " " + name;
        fmt::print("{:28} {:20} {}{}{}\n", row.name, row.story, joined(fired),
                   unnoticed.empty() ? "" : "; MISSED:", unnoticed);
        std::fflush(stdout);
        good_ &= unnoticed.empty();
        noticed_ += fired.empty() ? 0 : 1;
        fired_.insert(fired.begin(), fired.end());
    }

    bool score() {
        // No defect causes these two: a write cycle is legal, and a read cycle needs programs that
        // consume each other's output. tests/sim/serve/program_verdicts_test.cpp has both.
        Names covered = fired_;
        covered.insert({"write-cycle", "read-cycle"});
        const std::string checks = missing(sim::check_names, covered);
        const std::string invariants = missing(sim::invariant_names, fired_);
        const auto count = [&](const auto& all) {
            return std::ranges::count_if(
                all, [&](std::string_view name) { return fired_.contains(std::string(name)); });
        };
        fmt::print("\n{} of {} mutants noticed, {} of {} checks and {} of {} invariants fired\n",
                   noticed_, rows.size(), count(sim::check_names), sim::check_names.size(),
                   count(sim::invariant_names), sim::invariant_names.size());
        if (!checks.empty()) fmt::print("checks that never fired:{}\n", checks);
        if (!invariants.empty()) fmt::print("invariants that never fired:{}\n", invariants);
        return good_ && checks.empty() && invariants.empty();
    }

private:
    Names flawless_;
    Names fired_;
    std::size_t noticed_ = 0;
    bool good_ = true;
};

int play_file(char** arguments) {
    const auto row = std::ranges::find(rows, std::string_view(arguments[2]), &Row::name);
    if (row == rows.end()) {
        fmt::print(stderr, "mutant_probe: there is no mutant \"{}\"\n", arguments[2]);
        return 2;
    }
    std::ifstream file(arguments[3]);
    const std::string text{std::istreambuf_iterator<char>(file), {}};
    fmt::print("{}\n", joined(play_apart(row->mutant, arguments[3], text)));
    return 0;
}

int sweep_mutants(std::string_view range, std::span<char*> only) {
    const auto seeds = sim::parse_seeds(range);
    const auto is_mutant = [](std::string_view name) {
        return std::ranges::find(rows, name, &Row::name) != rows.end();
    };
    if (!seeds || !std::ranges::all_of(only, is_mutant)) {
        fmt::print(stderr, "usage: mutant_probe --sweep FIRST..LAST [MUTANT…]\n");
        return 2;
    }
    fmt::print("| Defect | First seed | Seeds needed | Caught by |\n| --- | --- | --- | --- |\n");
    bool all_caught = true;
    for (const Row& row : rows) {
        if (!only.empty() && std::ranges::find(only, row.name) == only.end()) continue;
        std::fflush(stdout);
        if (const auto found =
                mutants::first_catch(row.mutant, *seeds, sim::workers_of_this_machine())) {
            fmt::print("| `{}` | {} | {} | {} |\n", row.name, found->seed,
                       found->seed - seeds->first + 1, found->by);
        } else {
            fmt::print("| `{}` | none | more than {} | nothing |\n", row.name, seeds->count());
            all_caught = false;
        }
    }
    return all_caught ? 0 : 1;
}

/// Any change to the simulation can move the first seed. If a recorded seed no longer catches its
/// mutant, the search therefore continues from there, for at most 1000 seeds.
int replay_seeds(const char* path) {
    std::ifstream file(path);
    const std::string table{std::istreambuf_iterator<char>(file), {}};
    bool all_caught = true;
    for (const Row& row : rows) {
        const std::string start = fmt::format("| `{}` | ", row.name);
        const std::size_t at = table.find(start);
        std::uint64_t seed = 0;
        if (at != std::string::npos) std::istringstream(table.substr(at + start.size())) >> seed;
        std::fflush(stdout);
        const auto found =
            seed == 0 ? std::nullopt : mutants::first_catch(row.mutant, {seed, seed + 999}, 1);
        if (found)
            fmt::print("{:28} seed {}: {}{}\n", row.name, found->seed, found->by,
                       found->seed == seed ? "" : " (the recorded seed is out of date)");
        else
            fmt::print("{:28} {}\n", row.name, seed == 0 ? "HAS NO RECORDED SEED" : "SURVIVES");
        all_caught &= found.has_value();
    }
    return all_caught ? 0 : 1;
}

int try_later_faults() {
    std::vector<Row> cases(rows.begin(), rows.end());
    // These two lose their records only during the final read, after every fault.
    std::erase_if(cases, [](const Row& row) {
        return row.mutant == Mutant::index_off_by_one || row.mutant == Mutant::fetch_ignores_epochs;
    });
    // Only a group has offsets that can be reset.
    cases.push_back({Mutant::consumer_skips_record, "consumer_skips_record", "second-member", ""});
    cases.push_back({Mutant::consumer_goes_back, "consumer_goes_back", "second-member", ""});
    cases.push_back({Mutant::consumer_skips_record, "consumer_skips_record", "auto-commit", ""});
    int compared = 0;
    std::size_t excused = 0;
    for (const Row& row : cases) {
        std::fflush(stdout);
        const mutants::Excuses excuses = mutants::find_late_excuses(row.mutant, row.story);
        for (const std::string& line : excuses.found)
            fmt::print("{} in {}: {}\n", row.name, row.story, line);
        compared += excuses.compared;
        excused += excuses.found.size();
    }
    fmt::print("A later fault excused {} of {} failed checks\n", excused, compared);
    return excused == 0 && compared > 0 ? 0 : 1;
}

}  // namespace
}  // namespace brokerscope

int main(int count, char** arguments) {
    using namespace brokerscope;
    if (count == 4 && std::string_view(arguments[1]) == "--play") return play_file(arguments);
    if (count >= 3 && std::string_view(arguments[1]) == "--sweep")
        return sweep_mutants(arguments[2], {arguments + 3, arguments + count});
    if (count == 3 && std::string_view(arguments[1]) == "--replay")
        return replay_seeds(arguments[2]);
    if (count == 2 && std::string_view(arguments[1]) == "--later") return try_later_faults();
    if (count == 3 && std::string_view(arguments[1]) == "--story") {
        fmt::print("{}", mutants::story(arguments[2]));
        return 0;
    }
    const std::string_view only = count == 3 ? arguments[2] : "";
    Probe probe;
    for (const Row& row : rows)
        if (only.empty() || row.name == only) probe.play_flawless(row.story);
    for (const Row& row : rows)
        if (only.empty() || row.name == only) probe.play_mutant(row);
    return probe.score() ? 0 : 1;
}
