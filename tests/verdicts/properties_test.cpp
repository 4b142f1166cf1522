// Properties of the verdict. Each test runs seeded scenarios, changes their events, names or
// incidents, and judges them again.

#include "sim/judge/account/accounting.h"
#include "sim/judge/guarantee/allowances.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/scenario/transactions.h"
#include "sim/search/generate/ordinary_scenario.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <random>

namespace brokerscope::sim {
namespace {

/// A finished run, with everything that a test may change before it is judged.
struct EditableRun final : trace::EventSink {
    EditableRun(const std::string& text, std::optional<std::uint64_t> seed) {
        sim::Run run(scenario::load(
                         text, "case",
                         {.sets = {"expect={guarantee: [at-least-once, at-most-once, key-order]}"},
                          .seed = seed})
                         .value(),
                     {.record = false, .listener = this});
        run.finish();
        setup = run.judged_scenario();
        faults = run.faults();
        for (std::uint32_t i = 0; i < run.world().names().size(); ++i)
            names.emplace_back(run.world().names().text(trace::Name{i}));
    }
    void on_event(const trace::Event& event) override { events.push_back(event); }

    trace::Name name(std::string_view text) const {
        return trace::Name{
            static_cast<std::uint32_t>(std::ranges::find(names, text) - names.begin())};
    }

    std::vector<std::size_t> effects() const {
        std::vector<std::size_t> places;
        for (std::size_t i = 0; i < events.size(); ++i)
            if (std::holds_alternative<trace::RecordEffect>(events[i].payload)) places.push_back(i);
        return places;
    }

    /// The event at `place` happens `times` times.
    Report judge(std::size_t place = 0, int times = 1,
                 const std::function<void(Incidents&)>& add = {}) const {
        trace::NameTable table;
        for (const std::string& text : names) table.intern(text);
        ClientHistory history;
        Invariants invariants(table);
        set_groups(setup, table, history);
        invariants.set_rules(partition_rules(setup, table), rule_of_internal_topics(setup));
        for (std::size_t i = 0; i < events.size(); ++i) {
            for (int left = i == place ? times : 1; left > 0; --left) history.on_event(events[i]);
            invariants.on_event(events[i]);
        }
        Circumstances circumstances = invariants.circumstances();
        if (add) add(circumstances.incidents);
        const RunEnding ending{.writable = invariants.writable()};
        Judgement judgement = judgement_of(setup, table, history, invariants);
        const Allowances allowances(setup, history, table, circumstances, ending);
        judgement.allow = std::bind_front(&Allowances::of, &allowances);
        auto [checks, account, effects] = check_and_account(judgement, allowances.run(), faults);
        return make_report(setup, {.history = history,
                                   .invariants = invariants,
                                   .names = table,
                                   .checks = std::move(checks),
                                   .allowances = allowances,
                                   .account = std::move(account),
                                   .effects = std::move(effects)});
    }

    scenario::Scenario setup;
    std::vector<FaultRow> faults;
    std::vector<std::string> names;
    std::vector<trace::Event> events;
};

/// Everything that a report decides, without any name.
std::string decisions_of(const Report& report) {
    std::string text;
    for (const GuaranteeRow& row : report.guarantees)
        text += fmt::format("{} {} {}\n", row.name, to_string(row.status), row.configured.given);
    for (const CheckRow& row : report.checks)
        text += fmt::format("{} {} {} {} {}\n", row.name, row.found, to_string(row.status),
                            row.promise.given, row.configured.given);
    for (const AccountEntry& entry : report.account)
        for (const CountedRecords& records : entry.ends) text += fmt::format("{} ", records.count);
    return text;
}

/// Reverses the alphabetical order of the clients. A group's name decides its coordinator, so a
/// client that shares its name with something else keeps it.
int rename_clients(EditableRun& run) {
    std::set<std::string> shared;
    for (const scenario::Client& client : run.setup.clients) {
        if (client.consumer)
            shared.insert({client.consumer->group(), client.consumer->process.effect});
        shared.insert(scenario::transactional_id_of(client));
    }
    std::map<std::string, std::string> renamed;
    for (const scenario::Client& client : run.setup.clients)
        if (!shared.contains(client.id) && run.setup.topic(client.id) == nullptr)
            renamed[client.id];
    int number = 999;
    for (auto& [before, after] : renamed) after = fmt::format("a{}", number--);
    const auto rename = [&](std::string& text) {
        if (renamed.contains(text)) text = renamed.at(text);
    };
    std::ranges::for_each(run.names, rename);
    for (scenario::Client& client : run.setup.clients) {
        rename(client.id);
        if (client.consumer)
            for (scenario::Fails& fails : client.consumer->process.fails)
                rename(fails.record.client);
    }
    for (scenario::Fault& fault : run.setup.faults)
        if (auto* more = std::get_if<scenario::SendMore>(&fault.action.what)) rename(more->client);
    return static_cast<int>(renamed.size());
}

TEST(VerdictProperties, names_and_an_unused_topic_change_no_guarantee) {
    int renamed = 0;
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        EditableRun run(ordinary_scenario(seed), std::nullopt);
        const std::string before = decisions_of(run.judge());
        renamed += rename_clients(run);
        EXPECT_EQ(decisions_of(run.judge()), before) << "renamed, seed " << seed;
        scenario::Topic& unused = run.setup.cluster.topics.emplace_back();
        unused.name = "unused";
        unused.partitions = 2;
        unused.replication_factor = 1;
        unused.config = {{"cleanup.policy", "compact"}, {"unclean.leader.election.enable", "true"}};
        EXPECT_EQ(decisions_of(run.judge()), before) << "with an unused topic, seed " << seed;
    }
    EXPECT_GE(renamed, 40);
}

TEST(VerdictProperties, one_missing_or_repeated_effect_fails_the_matching_guarantee) {
    int tried = 0;
    for (std::uint64_t seed = 101; seed <= 180; ++seed) {
        SCOPED_TRACE(seed);
        const EditableRun run(ordinary_scenario(seed), std::nullopt);
        const std::vector<std::size_t> effects = run.effects();
        const Report whole = run.judge();
        // Without its effect, an aborted record that was read anyway is as it should be.
        const bool reads_aborted = std::ranges::any_of(whole.checks, [](const CheckRow& row) {
            return row.name == Check::aborted_read && row.found > 0;
        });
        if (effects.empty() || reads_aborted || whole.guarantees[0].status != Status::held ||
            whole.guarantees[1].status != Status::held)
            continue;
        ++tried;
        const std::size_t place = effects[std::mt19937_64(seed)() % effects.size()];
        EXPECT_NE(run.judge(place, 0).guarantees[0].status, Status::held);
        const Report repeated = run.judge(place, 2);
        EXPECT_EQ(repeated.guarantees[0].status, Status::held);
        EXPECT_EQ(repeated.guarantees[1].status, Status::violated);
    }
    EXPECT_GE(tried, 10);
}

constexpr const char* commits_first = R"(
scenario: case
title: At most once
cluster: {topics: {orders: {partitions: 2}}}
clients:
  shop: {send: {topic: orders, count: 20, start: 4s, every: 50ms, key: "k{n}"}}
  billing: {consumer: {group.id: g, auto.offset.reset: earliest}, subscribe: [orders], process: {effect: charge, commit: before}}
expect: {}
)";

TEST(VerdictProperties, an_incident_elsewhere_earlier_or_later_excuses_no_repeated_effect) {
    for (std::uint64_t seed = 1; seed <= 5; ++seed) {
        const EditableRun run(commits_first, seed);
        const std::size_t place = run.effects().at(std::mt19937_64(seed)() % 20);
        const trace::Partition own =
            std::get<trace::RecordEffect>(run.events[place].payload).partition;
        const trace::EventId in_time = run.events[place - 1].id;
        using Add = std::function<void(Incidents&, trace::Partition, trace::EventId)>;
        const std::array<Add, 3> kinds{
            [](Incidents& all, trace::Partition partition, trace::EventId event) {
                all.losses.push_back({partition, LogLoss::Cause::unclean_election, core::Offset{0},
                                      core::LeaderEpoch{0}, event});
            },
            [&](Incidents& all, trace::Partition partition, trace::EventId event) {
                all.offsets_expired[{run.name("g"), partition}].push_back(event);
            },
            [&](Incidents& all, trace::Partition partition, trace::EventId event) {
                all.commits_overtaken[run.name(partition == own ? "billing" : "shop")][event] =
                    event;
            }};
        for (std::size_t kind = 0; kind < kinds.size(); ++kind) {
            SCOPED_TRACE(fmt::format("seed {}, kind {}", seed, kind));
            const auto is_allowed = [&](trace::Partition partition, trace::EventId event) {
                const Report report = run.judge(
                    place, 2, [&](Incidents& all) { kinds[kind](all, partition, event); });
                const CheckRow& row = report.checks[static_cast<std::size_t>(Check::dup_effect)];
                EXPECT_EQ(row.found, 1);
                return !row.promise.given;
            };
            EXPECT_TRUE(is_allowed(own, in_time));
            EXPECT_FALSE(is_allowed({own.topic, 1 - own.index}, in_time));
            EXPECT_FALSE(is_allowed(own, run.events[10].id));
            EXPECT_FALSE(is_allowed(own, run.events[place + 1].id));
        }
    }
}

TEST(VerdictProperties, every_exception_ends_at_its_scope) {
    using trace::EventId;
    using trace::Name;
    const std::array ours{Name{7}}, theirs{Name{8}};
    const trace::Partition here{Name{1}, 3};
    for (const GuaranteeException& row : guarantee_exceptions()) {
        SCOPED_TRACE(row.title);
        EXPECT_FALSE(may_allow(row.reasons.front(), Check::write_cycle));
        if (row.kind >= IncidentKind::deleted_unread) continue;
        IncidentIndex index;
        index.add({row.kind, here, ours[0], core::Offset{10}, core::Offset{19}, EventId{100},
                   EventId{200}});
        const auto finds = [&](const Exposure& exposure) {
            return index.find(row.kind, exposure).because == row.reasons.front();
        };
        EXPECT_TRUE(finds({here, ours, core::Offset{10}, EventId{200}}));
        EXPECT_TRUE(finds({here, ours, core::Offset{19}, EventId{0}, EventId{101}}));
        for (const Exposure& outside :
             std::initializer_list<Exposure>{{{Name{1}, 4}, ours},
                                             {{Name{2}, 3}, ours},
                                             {here, theirs},
                                             {here, ours, core::Offset{9}},
                                             {here, ours, core::Offset{20}},
                                             {here, ours, std::nullopt, EventId{201}},
                                             {here, ours, std::nullopt, EventId{0}, EventId{100}}})
            EXPECT_FALSE(finds(outside));
    }
}

}  // namespace
}  // namespace brokerscope::sim
