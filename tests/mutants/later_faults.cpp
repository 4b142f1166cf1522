#include "tests/mutants/later_faults.h"

#include "sim/platform/crew.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "tests/mutants/stories.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <sstream>

namespace brokerscope::mutants {

namespace {

struct Ending {
    std::string_view name;
    std::string_view faults;
    std::string_view needs = "";  ///< text that the story must contain
    bool only_deletes = false;    ///< it cannot undo a violation, as a restart that reads again can
};

constexpr std::array endings{
    Ending{"a harmless pause", R"(
  - {at: 40s, do: {pause: broker-3}, for: 1ms})"},
    Ending{"a producer crash", R"(
  - {at: 40s, do: {crash: shop}, for: 1s})"},
    Ending{"a consumer restart", R"(
  - {at: 40s, do: {shutdown: CONSUMER}, for: 1s})"},
    Ending{"a consumer crash", R"(
  - {at: 40s, do: {crash: CONSUMER}, for: 1s})"},
    Ending{"a wrong clock", R"(
  - {at: 40s, do: {clock.skew: {node: CONSUMER, by: 2h}}})",
           "ttl:"},
    Ending{"a power loss", R"(
  - {at: 40s, do: {power-loss: {node: broker-1, keep: none}}, for: 1s}
  - {at: 40s, do: {power-loss: {node: broker-2, keep: none}}, for: 1s}
  - {at: 40s, do: {power-loss: {node: broker-3, keep: none}}, for: 1s})"},
    Ending{"corruption", R"(
  - {at: 40s, do: {disk.corrupt: {node: leader(orders/0), partition: orders/0, offset: 12}}})"},
    Ending{"a topic deletion", R"(
  - {at: 40s, do: {delete-topic: orders}})",
           "", true},
    Ending{"DeleteRecords", R"(
  - {at: 40s, do: {delete-records: {partition: orders/0, before: 10}}})",
           "", true},
    Ending{"more partitions", R"(
  - {at: 40s, do: {add-partitions: {topic: orders, to: 4}}})"},
    Ending{"weaker settings", R"(
  - at: 40s
    do:
      set-config:
        topic: orders
        config: {min.insync.replicas: 1, unclean.leader.election.enable: true})"},
    Ending{"an unclean election", R"(
  - {at: 40s, do: {elect: {partition: orders/0, unclean: true}}})"},
    Ending{"a reset to the end", R"(
  - {at: 40s, do: {scale: {client: billing, instances: 0}}}
  - {at: 45s, do: {reset-offsets: {group: billing, topic: orders, to: latest}}})",
           "group.id"},
    Ending{"a reset to the start", R"(
  - {at: 40s, do: {scale: {client: billing, instances: 0}}}
  - {at: 45s, do: {reset-offsets: {group: billing, topic: orders, to: earliest}}})",
           "group.id"},
};

/// These describe the state at the end of the run, which any fault can change.
constexpr std::array<std::string_view, 4> about_the_end{"unseen", "hung-txn", "divergent",
                                                        "ghost-effect"};

void replace(std::string& text, std::string_view from, std::string_view to) {
    if (const std::size_t at = text.find(from); at != std::string::npos)
        text.replace(at, from.size(), to);
}

std::string with_ending(std::string text, const Ending& ending) {
    const bool has_instances = text.contains("\n    instances:");
    replace(text, "duration: 20s", "duration: 60s");
    replace(
        text, "\nexpect:",
        fmt::format("{}{}\nexpect:", text.contains("\nfaults:") ? "" : "\nfaults:", ending.faults));
    replace(text, "CONSUMER", has_instances ? "billing-1" : "billing");
    return text;
}

/// One line for each check: its name, then `failed` or why it did not fail.
std::string judge(const std::string& text) {
    const auto scenario = sim::scenario::load(text, "story");
    if (!scenario) return "error " + scenario.error().lines().front();
    sim::Run run(*scenario, {.store_trace = false});
    run.finish();
    const sim::Report report = run.report();
    std::string lines;
    for (const sim::CheckRow& row : report.checks)
        lines += fmt::format("{} {}\n", row.name,
                             !row.holds      ? "failed"
                             : row.found > 0 ? "allowed: " + std::string(row.promise.because)
                             : row.status == sim::Status::held ? "held"
                                                               : "unjudged");

    return lines;
}

using Results = std::map<std::string, std::string>;

Results parse(const std::string& lines) {
    Results results;
    std::istringstream in(lines);
    for (std::string name, result; in >> name >> std::ws && std::getline(in, result);)
        if (results[name] != "failed") results[name] = result;
    return results;
}

}  // namespace

Excuses find_late_excuses(core::Mutant mutant, std::string_view story) {
    const std::string text = mutants::story(story);
    std::vector<Results> results(endings.size());
    sim::do_apart(
        endings.size(), 1,
        [&](std::uint64_t i) {
            core::chosen_mutant = {mutant};
            return text.contains(endings.at(i).needs) ? judge(with_ending(text, endings.at(i)))
                                                      : "";
        },
        [&](const sim::PieceDone* done) {
            if (done == nullptr) return true;
            if (!done->died) results[done->piece] = parse(done->text);
            // Some mutants only violate an invariant, which is judged at the event itself.
            return done->piece > 0 || done->text.contains(" failed");
        });
    Excuses excuses;
    for (std::size_t i = 1; i < endings.size(); ++i)
        for (const auto& [name, result] : results[i]) {
            if (name != "error" && results.front()[name] != "failed") continue;
            if (std::ranges::count(about_the_end, name) > 0) continue;
            ++excuses.compared;
            if (name == "error" || result.starts_with("allowed") ||
                (result == "held" && endings.at(i).only_deletes))
                excuses.found.push_back(
                    fmt::format("after {}, {} is {}", endings.at(i).name, name, result));
        }
    return excuses;
}

}  // namespace brokerscope::mutants
