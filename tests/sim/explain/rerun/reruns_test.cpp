// The faults that a harm needs, and reruns that are cut short or cannot be trusted.

#include "experiment.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::cause::test {

namespace {

using testing::ElementsAre;

std::string pause_and_loss() {
    return plain_shop(std::string("  - {at: 500ms, do: {pause: shop}, for: 10ms}\n") +
                      lose_third_response);
}

std::vector<std::string> roles_in(const Explanation& told) {
    std::vector<std::string> roles;
    std::ranges::transform(told.faults, std::back_inserter(roles), &FaultTrial::role);
    return roles;
}

TEST(Reruns, SeparateTheCauseFromBystanders) {
    Experiment run(pause_and_loss() + "  - {when: {log.truncated: {}}, do: {crash: shop}}\n");
    EXPECT_THAT(roles_in(run.explained()), ElementsAre("irrelevant", "needed", "idle"));
}

TEST(Reruns, WithoutAFaultTheOthersKeepTheirDrawsAndNames) {
    Experiment run(plain_shop(R"(
  - {id: nap, at: 100ms, do: {pause: shop}}
  - {at: 110ms, do: {heal: nap}}
  - {every: exponential(20ms), to: 3s, do: {disk.flush: broker-1}}
)"));
    Lab lab(run.reruns, run.original);
    const Outcome* rerun = lab.run(without_faults(lab.scenario(), {0}));
    ASSERT_NE(rerun, nullptr);
    EXPECT_EQ(rerun->report.faults.at(0).fired, 0);
    EXPECT_EQ(rerun->report.faults.at(2).fired, lab.original().report.faults.at(2).fired);
}

TEST(Reruns, AnEditOnOneMessageStillHitsItAfterAChange) {
    const auto base = Recording::make(scenario_from(plain_shop("  []")));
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
    const Explanation told = Experiment(Recording::act(*base, time, edit->action)).explained();
    EXPECT_THAT(roles_in(told), ElementsAre("needed"));
    // Idempotence adds requests, so the response gets another number.
    EXPECT_EQ(told.tried.at(0).result, "prevents");
}

TEST(Reruns, ARunThatCannotBeReproducedProvesNothing) {
    Experiment run(pause_and_loss());
    run.reruns.needs_control = true;
    run.reruns.scenario.faults.back() = run.reruns.scenario.faults.front();
    const Explanation told = run.explained();
    EXPECT_TRUE(told.reruns.empty() && told.faults.empty() && told.fix.empty());
    EXPECT_FALSE(told.story.empty());
}

TEST(Reruns, StopWhenInterruptedAndClaimNothing) {
    Experiment run(pause_and_loss());
    int started = 0;
    run.reruns = reruns_of(*run.recording, [&] { return ++started == 0; }).value_or(Reruns{});
    const Explanation told = run.explained();
    EXPECT_EQ(started, 1);
    EXPECT_THAT(roles_in(told), ElementsAre("untested", "untested"));
    EXPECT_THAT(told.cause, testing::HasSubstr("could not be rerun"));
}

TEST(Reruns, GiveTheSameResultInAnyOrder) {
    const std::string text = pause_and_loss() +
                             "  - {at: 700ms, do: {pause: shop}, for: 10ms}\n  - {at: 800ms, do: "
                             "{pause: shop}, for: 10ms}\n";
    Experiment plain(text), reversed(text);
    std::size_t groups = 0;
    reversed.reruns.for_each = [&](std::size_t count, const auto& job) {
        ++groups;
        while (count > 0) job(--count);
    };
    EXPECT_EQ(to_json(plain.explained()), to_json(reversed.explained()));
    EXPECT_GT(groups, 0U);
}

}  // namespace

}  // namespace brokerscope::sim::cause::test
