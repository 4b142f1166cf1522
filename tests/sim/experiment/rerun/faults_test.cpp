// Which faults a harm needed, and the reruns that find out.

#include "experiment.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::cause::test {
namespace {

using Role = FaultRole::Role;
using testing::ElementsAre;
using testing::IsEmpty;

std::vector<Role> roles_in(const NeededFaults& needed) {
    std::vector<Role> roles;
    roles.reserve(needed.faults.size());
    for (const FaultRole& fault : needed.faults) roles.push_back(fault.role);
    return roles;
}

constexpr const char* short_pause = "  - {at: 300ms, do: {pause: broker-1}, for: 10ms}\n";

TEST(NeededFaults, SeparatesTheCauseFromBystanders) {
    Experiment run(plain_shop(std::string(short_pause) + lose_third_response +
                              "  - {when: {log.truncated: {}}, do: {crash: shop}}\n"));
    const NeededFaults needed = run.needed("dup-log");
    EXPECT_TRUE(needed.tested);
    EXPECT_THAT(needed.sufficient, ElementsAre(1));
    EXPECT_THAT(roles_in(needed), ElementsAre(Role::irrelevant, Role::needed, Role::idle));
    EXPECT_EQ(needed.without_any, 0);
}

TEST(NeededFaults, FindsFaultsThatOnlyDoHarmTogether) {
    Experiment run(plain_shop(std::string(short_pause) + R"(
  - {at: 10s, do: {crash: broker-1}, for: ever}
  - {at: 11s, do: {wipe: broker-1}}
  - {at: 12s, do: {start: broker-1}}
)"));
    const NeededFaults needed = run.needed("lost-acked");
    EXPECT_THAT(needed.sufficient, ElementsAre(1, 2));
    EXPECT_EQ(needed.faults[0].role, Role::irrelevant);
}

TEST(NeededFaults, FindsBothOfTwoFaultsThatEachSuffice) {
    Experiment run(R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop:
    producer: {request.timeout.ms: 500, delivery.timeout.ms: 1000}
    send: [{topic: orders, count: 1}, {topic: orders, count: 1, start: 3s}]
faults:
  - {at: 2s, do: {isolate: shop}, for: 5s}
  - {at: 2s, do: {pause: broker-1}, for: 5s}
expect: {}
)");
    const NeededFaults needed = run.needed("failed");
    EXPECT_THAT(needed.sufficient, ElementsAre(0));
    EXPECT_THAT(needed.alternative, ElementsAre(1));
    EXPECT_THAT(roles_in(needed), ElementsAre(Role::redundant, Role::redundant));
}

TEST(NeededFaults, NamesTheFaultBehindMostOfTheHarmAndAnExampleOfIt) {
    Experiment run(plain_shop(R"(
  - {when: {message.sent: {api: Produce, kind: response}, nth: 1}, do: lose}
  - {when: {message.sent: {api: Produce, kind: response}, nth: [4, 6]}, do: lose}
)"));
    const NeededFaults needed = run.needed("dup-log");
    EXPECT_THAT(needed.sufficient, ElementsAre(1));
    EXPECT_THAT(roles_in(needed), ElementsAre(Role::contributes, Role::contributes));
    EXPECT_EQ(needed.faults[0].without, 2);
    EXPECT_THAT(needed.example.value_or(CheckRow::Seen{}).records, ElementsAre("shop/4"));
}

TEST(NeededFaults, SaysWhenNoFaultIsNeeded) {
    Experiment run(R"(
cluster: {brokers: 1, topics: {orders: {config: {max.message.bytes: 100B}}}}
clients:
  shop: {send: {topic: orders, count: 2, every: 1s, size: 1KiB}}
expect: {}
faults:
)" + std::string(short_pause));
    const NeededFaults needed = run.needed("failed");
    EXPECT_TRUE(needed.tested);
    EXPECT_THAT(needed.sufficient, IsEmpty());
    EXPECT_EQ(needed.without_any, 2);
}

TEST(NeededFaults, TellsSendsThatFailWithDifferentErrorsApart) {
    Experiment run(R"(
cluster: {brokers: 1, topics: {orders: {config: {max.message.bytes: 100B}}}}
clients:
  shop:
    producer: {request.timeout.ms: 500, delivery.timeout.ms: 1000}
    send: {topic: orders, count: 2, every: 3s, size: 1KiB}
faults: [{at: 2s, do: {isolate: shop}, for: 5s}]
expect: {}
)");
    EXPECT_THAT(run.needed("failed").sufficient, IsEmpty());
    Harm timeouts = run.harm("failed");
    timeouts.reason = "REQUEST_TIMED_OUT";
    timeouts.amount = timeouts.others = 1;
    EXPECT_THAT(find_needed_faults(run.lab, timeouts).sufficient, ElementsAre(0));
}

TEST(NeededFaults, DoesNotMistakeViolationsWithAnotherReasonForTheSameHarm) {
    Experiment run(plain_shop(lose_third_response));
    // Stands in for a run that has as many duplicates without the fault, for another reason.
    run.reruns.run = [&](const scenario::Scenario&, std::uint64_t) {
        Rerun relabeled{.outcome = run.outcome};
        for (CheckRow& row : relabeled.outcome.report.checks)
            for (CheckRow::Kind& kind : row.kinds) {
                kind.promise.because = "another reason";
                kind.first.event = kind.first.event.value_or(0) + 1;
            }
        return relabeled;
    };
    EXPECT_THAT(run.needed("dup-log").sufficient, ElementsAre(0));
    EXPECT_THAT(run.preventions(run.harm("dup-log")).fixes, IsEmpty());
}

TEST(NeededFaults, FindsOneFaultAmongManyWithFewReruns) {
    std::string faults;
    for (int i = 0; i < 32; ++i)
        faults += i == 20 ? lose_third_response
                          : "  - {at: " + std::to_string(100 + i * 20) +
                                "ms, do: {pause: broker-1}, for: 1ms}\n";
    Experiment run(plain_shop(faults));
    EXPECT_THAT(run.needed("dup-log").sufficient, ElementsAre(20));
    EXPECT_LT(run.lab.reruns(), 16U);
}

TEST(NeededFaults, DisablingAFaultKeepsTheDrawsAndNamesOfTheOthers) {
    const scenario::Scenario whole = scenario_from(plain_shop(std::string(short_pause) + R"(
  - {every: exponential(500ms), to: 4s, do: {clock.skew: {node: shop, by: 1ms}}}
  - {at: 5s, do: {heal: fault-2}}
)"));
    const auto events_of_others = [](const scenario::Scenario& scenario) {
        const auto recording = Recording::make(scenario);
        TraceReader reader(recording->store());
        std::vector<std::int64_t> times;
        for (std::size_t place = 0; place < reader.size(); ++place) {
            const trace::Event& event = reader.at(place);
            const auto* fired = std::get_if<trace::FaultFired>(&event.payload);
            const auto* ended = std::get_if<trace::FaultEnded>(&event.payload);
            if ((fired != nullptr && fired->fault > 0) || (ended != nullptr && ended->fault > 0))
                times.push_back(event.time.ns);
        }
        return times;
    };
    const scenario::Scenario fewer = without_faults(whole, std::vector{0});
    EXPECT_GT(events_of_others(whole).size(), 4U);
    EXPECT_EQ(events_of_others(fewer), events_of_others(whole));
    EXPECT_EQ(Recording::make(fewer)->report().faults[0].fired, 0);
}

TEST(Reruns, AnEditOnOneMessageStillHitsItAfterAChange) {
    const auto base = Recording::make(scenario_from(plain_shop(short_pause)));
    TraceReader reader(base->store());
    std::vector<std::pair<core::Instant, std::int64_t>> responses;
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        const auto* sent = std::get_if<trace::MessageSent>(&event.payload);
        if (sent != nullptr && sent->api == core::ApiKey::produce &&
            sent->kind == trace::Kind::response)
            responses.emplace_back(event.time, sent->message.value);
    }
    const auto [time, message] = responses.at(2);
    const auto edit = scenario::load_fault(
        "{at: 1s, do: {lose: {message: " + std::to_string(message) + "}}}", base->scenario());
    ASSERT_TRUE(edit);
    Experiment run(Recording::act(*base, time, edit->action));
    EXPECT_THAT(run.needed("dup-log").sufficient, ElementsAre(1));
    // Idempotence adds requests, so the response gets another number.
    const Preventions found = run.preventions(run.harm("dup-log"));
    ASSERT_FALSE(found.fixes.empty());
    EXPECT_THAT(found.fixes.front().change.rows, ElementsAre("idempotence"));
    const auto changed = with_change(run.reruns.scenario, found.fixes.front().change);
    EXPECT_EQ(run.lab.run(changed.value_or(scenario::Scenario{}))->outcome.report.counts.retries,
              1);
}

TEST(Reruns, ARunThatCannotBeReproducedProvesNothing) {
    Experiment run(plain_shop(lose_third_response));
    run.reruns.scenario = scenario_from(plain_shop(short_pause));
    run.reruns.needs_control = true;
    EXPECT_FALSE(run.needed("dup-log").tested);
    EXPECT_THAT(run.preventions(run.harm("dup-log")).fixes, IsEmpty());
}

TEST(Reruns, StopWhenInterrupted) {
    Experiment run(plain_shop(std::string(short_pause) + lose_third_response));
    run.reruns = reruns_of(*run.recording, [] { return false; }).value_or(Reruns{});
    EXPECT_FALSE(run.needed("dup-log").tested);
    EXPECT_TRUE(run.lab.was_interrupted());
    EXPECT_EQ(run.lab.reruns(), 1U);
}

TEST(Reruns, GiveTheSameResultInAnyOrder) {
    const std::string text = plain_shop(std::string(short_pause) + lose_third_response);
    Experiment plain(text), reversed(text);
    std::size_t groups = 0;
    reversed.reruns.for_each = [&](std::size_t count, const auto& job) {
        ++groups;
        while (count > 0) job(--count);
    };
    EXPECT_EQ(roles_in(plain.needed("dup-log")), roles_in(reversed.needed("dup-log")));
    EXPECT_EQ(plain.lab.work(), reversed.lab.work());
    EXPECT_GT(groups, 0U);
}

}  // namespace
}  // namespace brokerscope::sim::cause::test
