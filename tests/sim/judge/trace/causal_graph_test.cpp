#include "sim/judge/trace/causes/causal_graph.h"
#include "sim/judge/trace/causes/carriers.h"
#include "sim/judge/trace/event_text.h"
#include "tests/sim/judge/trace/made_run.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace brokerscope::sim {
namespace {

class Causes : public testing::Test {
protected:
    explicit Causes(int rounds = 40) : run_(rounds, {.seed = 5, .batch_records = 3}) {}

    /// Place of the n-th entry of a kind, from 1.
    Place nth(std::string_view kind, int n) {
        for (Place place = 0; place < reader_.size(); ++place)
            if (trace::kind_of(reader_.at(place).payload) == kind && --n == 0) return place;
        ADD_FAILURE() << "no such " << kind;
        return 0;
    }
    std::vector<std::string> kinds(const std::vector<Place>& places) {
        std::vector<std::string> result;
        for (const Place place : places)
            result.emplace_back(trace::kind_of(reader_.at(place).payload));
        return result;
    }
    std::vector<Place> of_kind(const std::vector<Place>& places, std::string_view kind) {
        std::vector<Place> result;
        for (const Place place : places)
            if (trace::kind_of(reader_.at(place).payload) == kind) result.push_back(place);
        return result;
    }

    MadeRun run_;
    TraceReader reader_{run_.recorder.reader()};
    TraceIndex index_{reader_};
    CausalGraph graph_{index_};
};

TEST_F(Causes, every_edge_leads_forward) {
    ASSERT_EQ(index_.size(), reader_.size());
    for (Place place = 0; place < index_.size(); ++place)
        for (const InEdge& edge : index_.in_edges(place)) EXPECT_LT(edge.from, place);
}

TEST_F(Causes, a_record_is_followed_from_send_to_effect) {
    const Place effect = nth("record.effect", 7);
    const auto sent = of_kind(graph_.cone(effect), "record.sent");
    ASSERT_FALSE(sent.empty());
    const std::vector<std::string> expected{"record.sent",       "batch.sent",     "message.sent",
                                            "message.delivered", "batch.appended", "record.polled",
                                            "record.taken",      "record.effect"};
    EXPECT_EQ(kinds(graph_.chain(sent.back(), effect)), expected);
}

TEST_F(Causes, a_record_is_carried_by_each_request_with_its_batch_and_by_each_answer) {
    const Place effect = nth("record.effect", 7);
    const auto sent = of_kind(graph_.cone(effect), "record.sent");
    ASSERT_FALSE(sent.empty());
    const trace::Event event = reader_.at(sent.back());
    const RecordId record{event.node, std::get<trace::RecordSent>(event.payload).record};
    const std::vector<Place> life = index_.life_of(record);
    const std::vector<trace::MessageId> messages = messages_of(record, index_, reader_);
    ASSERT_FALSE(messages.empty());
    EXPECT_EQ(messages.size(),
              of_kind(life, "batch.sent").size() + of_kind(life, "produce.answered").size());
    EXPECT_TRUE(std::ranges::is_sorted(messages));
}

TEST_F(Causes, an_acknowledgement_came_of_the_replicas_and_the_high_watermark) {
    const Place acknowledged = nth("batch.acknowledged", 3);
    const std::vector<Place> cone = graph_.cone(acknowledged);
    EXPECT_FALSE(of_kind(cone, "hw.advanced").empty());
    EXPECT_FALSE(of_kind(cone, "produce.answered").empty());
    const auto appended = of_kind(cone, "batch.appended");
    ASSERT_FALSE(appended.empty());
    EXPECT_EQ(std::get<trace::BatchAppended>(reader_.at(appended.back()).payload).role,
              trace::Role::follower);
}

TEST_F(Causes, a_record_is_found_by_its_batch_and_back) {
    const auto shop = *parse_record("shop/8", reader_.names());
    EXPECT_EQ(to_string(shop, reader_.names()), "shop/8");
    const std::vector<RecordInBatch> batches = index_.batches_of(shop);
    ASSERT_EQ(batches.size(), 1u);
    EXPECT_EQ(batches[0].index, 1);
    EXPECT_EQ(index_.record_at(batches[0].content, batches[0].index), shop);
    EXPECT_EQ(index_.record_at(batches[0].content, 3), std::nullopt);
    EXPECT_EQ(parse_record("nobody/8", reader_.names()), std::nullopt);
    EXPECT_EQ(parse_record("shop/x", reader_.names()), std::nullopt);
    EXPECT_EQ(parse_record("shop/0", reader_.names()), std::nullopt);
    EXPECT_EQ(parse_record("shop", reader_.names()), std::nullopt);
}

TEST_F(Causes, the_life_of_a_record_has_each_of_its_stations) {
    const auto life = kinds(index_.life_of(*parse_record("shop/8", reader_.names())));
    const auto count = [&](std::string_view kind) { return std::ranges::count(life, kind); };
    EXPECT_EQ(count("record.sent"), 1);
    EXPECT_EQ(count("batch.sent"), 1);
    EXPECT_EQ(count("batch.appended"), 3);
    EXPECT_GE(count("hw.advanced"), 1);
    EXPECT_EQ(count("produce.answered"), 1);
    EXPECT_EQ(count("batch.acknowledged"), 1);
    EXPECT_EQ(count("record.polled"), 1);
    EXPECT_EQ(count("record.taken"), 1);
    EXPECT_EQ(count("record.effect"), 1);
    EXPECT_EQ(count("record.processed"), 1);
    EXPECT_EQ(count("produce.handled"), 1);
    EXPECT_EQ(life.front(), "record.made");
}

class CausesOfTrouble : public Causes {
protected:
    CausesOfTrouble() : Causes(300) {}
};

TEST_F(CausesOfTrouble, a_second_try_came_of_the_fault_that_hit_the_first) {
    const Place fired = nth("fault.fired", 1);
    const Place retried = nth("batch.retried", 1);
    EXPECT_FALSE(graph_.chain(fired, retried).empty());
    for (Place place = retried; place < index_.size(); ++place) {
        const auto* sent = std::get_if<trace::BatchSent>(&reader_.at(place).payload);
        if (sent == nullptr || sent->attempt != 2) continue;
        EXPECT_EQ(graph_.edge(retried, place), JoinKind::resolved);
        return;
    }
    ADD_FAILURE() << "no second try";
}

TEST(CausesOfSilence, an_election_and_a_truncation_came_of_the_crash) {
    trace::NameTable names;
    const trace::Name controller = names.intern("controller-1");
    const trace::Name old_leader = names.intern("broker-1");
    const trace::Name new_leader = names.intern("broker-2");
    const trace::Partition orders{names.intern("orders"), 0};
    Recorder recorder(names, {.fold_idle = false});
    std::uint64_t next = 0;
    const auto emit = [&](trace::Name node, const trace::Payload& payload,
                          trace::EventId cause = trace::no_event) {
        const trace::EventId id{next++};
        const core::Instant time{static_cast<std::int64_t>(id.value)};
        recorder.on_event({id, time, node, cause, payload});
        return static_cast<Place>(id.value);
    };
    const auto registers = [&](trace::Name node, std::int32_t broker) {
        const trace::Message request{.from = node, .to = controller};
        const Place arrived = emit(controller, trace::MessageDelivered{request});
        emit(controller, trace::BrokerRegistered{core::BrokerId{broker}, {}},
             trace::EventId{arrived});
    };
    registers(old_leader, 1);
    registers(new_leader, 2);
    const auto elect = [&](std::int32_t leader, std::int32_t epoch) {
        trace::LeaderElected elected{.partition = orders};
        elected.leader = core::BrokerId{leader};
        elected.epoch = core::LeaderEpoch{epoch};
        return emit(controller, elected);
    };
    elect(1, 0);
    const Place crashed = emit(old_leader, trace::NodeCrashed{});
    const Place elected = elect(2, 1);
    const Place fenced = emit(controller, trace::BrokerFenced{core::BrokerId{1}});
    trace::LeaderStarted leads{.partition = orders};
    leads.epoch = core::LeaderEpoch{1};
    const Place started = emit(new_leader, leads);
    emit(old_leader, trace::NodeStarted{});
    const Place cut = emit(old_leader, trace::LogTruncated{.partition = orders});

    TraceReader reader = recorder.reader();
    const TraceIndex index(reader);
    const CausalGraph graph(index);
    EXPECT_EQ(graph.edge(crashed, fenced), JoinKind::silenced);
    EXPECT_EQ(graph.chain(crashed, cut), (std::vector<Place>{crashed, elected, started, cut}));
}

TEST_F(CausesOfTrouble, an_index_of_a_damaged_order_of_events_is_still_an_index) {
    // Every second entry left out: joins are missing, nothing breaks.
    Recorder thinned(run_.names, {.store = true, .fold_idle = false});
    for (std::size_t i = 0; i < run_.events.size(); i += 2) thinned.on_event(run_.events[i]);
    TraceReader reader = thinned.reader();
    const TraceIndex index(reader);
    EXPECT_EQ(index.size(), reader.size());
}

}  // namespace
}  // namespace brokerscope::sim
