// A saved action finds its message or its event again, whatever the timing of the run.

#include "sim/scenario/load.h"
#include "sim/screen/actions/acts_parts.h"
#include "sim/session/library.h"
#include "sim/session/recording.h"

#include <gmock/gmock.h>

namespace brokerscope::sim {
namespace {

using testing::HasSubstr;
using testing::Not;

std::shared_ptr<const Recording> shop_with(const std::string& faults) {
    return Recording::make(scenario::load_file(find_scenario("dup-lost-response").value(),
                                               {.sets = {"faults=" + faults}})
                               .value());
}

std::vector<trace::Event> messages_sent(const Recording& run) {
    std::vector<trace::Event> sent;
    TraceReader reader(run.store());
    for (std::size_t place = reader.lower_bound(core::Instant{1}); place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        const auto* phase = std::get_if<trace::RunPhase>(&event.payload);
        if (phase != nullptr) break;
        if (std::holds_alternative<trace::MessageSent>(event.payload)) sent.push_back(event);
    }
    return sent;
}

std::shared_ptr<const Recording> with_lost(const Recording& run, const trace::Event& sent) {
    return Recording::act(run, sent.time + core::microseconds(400),
                          lose_message(std::get<trace::MessageSent>(sent.payload).message.value,
                                       scenario::Notice::reset));
}

std::string duplicate_in(const Recording& run) {
    for (const CheckRow& check : run.report().checks)
        if (check.name == "dup-log" && check.found == 1) return check.witnesses.at(0).records.at(0);
    return "none";
}

TEST(PortableActions, a_saved_action_names_its_message_by_meaning) {
    const auto plain = shop_with("[]");
    std::vector<trace::Event> responses = messages_sent(*plain);
    std::erase_if(responses, [](const trace::Event& event) {
        const auto& sent = std::get<trace::MessageSent>(event.payload);
        return sent.api != core::ApiKey::produce || sent.kind != trace::Kind::response;
    });
    const std::string saved = with_lost(*plain, responses.at(2))->save();
    EXPECT_THAT(saved, HasSubstr("{after: {message.sent: {from: broker-1, to: shop, api: Produce, "
                                 "kind: response}, nth: 3, by: 400001ns}, do: lose}"));
    // With the short latency, the response arrives before `by` is over.
    for (const char* change : {"seed=1", "clients.shop.start=70ms", "cluster.network.latency=10us",
                               "cluster.network.latency=2ms"})
        EXPECT_THAT(
            duplicate_in(*Recording::make(scenario::load(saved, "a", {.sets = {change}}).value())),
            HasSubstr("shop/3"))
            << change;
}

TEST(PortableActions, the_saved_run_is_the_same_whichever_message_was_lost) {
    const auto plain = shop_with("[{at: 2s, do: {disk.flush: broker-1}}]");
    const std::vector<trace::Event> sent = messages_sent(*plain);
    ASSERT_GT(sent.size(), 50U);
    for (const trace::Event& event : sent) {
        const auto acted = with_lost(*plain, event);
        if (acted->report().faults.back().vacuous()) continue;
        const std::string saved = acted->save();
        ASSERT_THAT(saved, Not(HasSubstr("{message: ")));
        ASSERT_EQ(Recording::make(scenario::load(saved, "a").value())->hash(), acted->hash())
            << saved;
    }
}

/// Up to the end of the main phase, after which a crashed consumer restarts.
std::vector<core::Instant> charges_in(const Recording& run) {
    std::vector<core::Instant> times;
    TraceReader reader(run.store());
    const std::size_t end = reader.lower_bound(core::Instant{} + core::seconds(2));
    for (std::size_t place = 0; place < end; ++place)
        if (const trace::Event& event = reader.at(place);
            std::holds_alternative<trace::RecordEffect>(event.payload))
            times.push_back(event.time);
    return times;
}

scenario::Action crash_billing() { return {scenario::Crash{{{.name = "billing"}}}}; }

TEST(PortableActions, an_action_on_an_event_stays_right_after_that_event) {
    const auto plain = shop_with("[{at: 2s, do: {disk.flush: broker-1}}]");
    const std::string saved =
        Recording::act(*plain, charges_in(*plain).at(2), crash_billing())->save();
    EXPECT_THAT(saved, HasSubstr("{after: {record.effect: {}, nth: 3, by: 1ns}, do: {crash: "));
    for (const char* change :
         {"seed=1", "cluster.network.latency=501us", "cluster.network.latency=2ms"})
        EXPECT_THAT(
            charges_in(*Recording::make(scenario::load(saved, "a", {.sets = {change}}).value())),
            testing::SizeIs(3))
            << change;
}

TEST(PortableActions, an_action_at_a_chosen_time_keeps_that_time) {
    // The shop sends a record at the first of these.
    for (const std::int64_t ns : {20'000'000, 123'456'789})
        EXPECT_THAT(Recording::act(*shop_with("[]"), core::Instant{ns}, crash_billing())->save(),
                    HasSubstr("{at: "));
}

// Release 0.4.0 saved this with the cursor on the first charge, which now comes 786 ns later.
TEST(PortableActions, an_action_of_an_earlier_release_still_follows_its_event) {
    const auto old = shop_with(
        "[{at: 2s, do: {disk.flush: broker-1}}, {at: 8680075ns, step: 700, do: {crash: billing}}]");
    EXPECT_THAT(charges_in(*old), testing::SizeIs(1));
    EXPECT_THAT(old->scenario().remarks.lines, testing::Contains(HasSubstr("an earlier release")));
}

}  // namespace
}  // namespace brokerscope::sim
