#include "core/base/hash.h"
#include "sim/judge/view/view_text.h"
#include "sim/judge/view/view_timeline.h"
#include "tests/sim/judge/trace/made_run.h"

#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

/// A view that is told facts one after the other.
class ViewTest : public testing::Test {
protected:
    void tell(trace::Name node, const trace::Payload& payload) {
        view_.apply({trace::EventId{next_++}, core::Instant{static_cast<std::int64_t>(next_)}, node,
                     trace::no_event, payload});
    }
    void append(trace::Name node, std::int64_t base, std::int32_t count, std::int32_t epoch = 0) {
        tell(node,
             trace::BatchAppended{orders_, core::Offset{base}, count, core::LeaderEpoch{epoch}, 100,
                                  trace::ContentHash{static_cast<std::uint64_t>(base) + 1}});
    }
    const ReplicaView& replica(trace::Name node) { return *view_.replica(orders_, node); }

    trace::NameTable names_;
    trace::Name broker_ = names_.intern("broker-1");
    trace::Name shop_ = names_.intern("shop");
    trace::Partition orders_{names_.intern("orders"), 0};
    ClusterView view_{names_};
    std::uint64_t next_ = 0;
};

TEST_F(ViewTest, a_registration_belongs_to_its_broker_although_another_one_arrived_later) {
    const trace::Name other = names_.intern("broker-2");
    const trace::Name controller = names_.intern("controller-1");
    for (const trace::Name node : {broker_, other}) {
        tell(node, trace::NodeStarted{});
        trace::MessageDelivered registration;
        registration.from = node;
        registration.api = core::ApiKey::broker_registration;
        registration.kind = trace::Kind::request;
        tell(controller, registration);
    }
    tell(controller, trace::BrokerRegistered{core::BrokerId{1}});
    EXPECT_EQ(view_.node(broker_)->broker, core::BrokerId{1});
    EXPECT_FALSE(view_.node(other)->registered);
}

TEST_F(ViewTest, a_log_is_its_batches_and_a_cut_takes_whole_ones) {
    tell(broker_, trace::LeaderStarted{orders_, core::LeaderEpoch{0}});
    for (int i = 0; i < 600; ++i) append(broker_, i * 3, 3);
    EXPECT_EQ(replica(broker_).log.size(), 600u);
    EXPECT_EQ(replica(broker_).log_end, core::Offset{1800});
    EXPECT_EQ(replica(broker_).log.lower_bound(core::Offset{301}), 100u);
    tell(broker_, trace::LogTruncated{orders_, core::Offset{300}, core::Offset{1800}, {}});
    EXPECT_EQ(replica(broker_).log.size(), 100u);
    EXPECT_EQ(replica(broker_).log.records(), 300);
    append(broker_, 300, 1, 1);
    EXPECT_EQ(replica(broker_).log[100].epoch, core::LeaderEpoch{1});
}

TEST_F(ViewTest, a_copy_is_committed_before_its_follower_hears_of_it) {
    const trace::Name other = names_.intern("broker-2");
    for (const trace::Name node : {broker_, other}) {
        append(node, 0, 3);
        append(node, 3, 1);
    }
    tell(broker_, trace::HwAdvanced{orders_, core::Offset{4}, core::Offset{4}});
    EXPECT_EQ(replica(other).hw, core::Offset{0});
    EXPECT_EQ(view_.committed_end(replica(other)), core::Offset{4});

    // What the follower of a dead leader has at the same offset is another record.
    append(other, 4, 2, 0);
    append(broker_, 4, 2, 1);
    tell(broker_, trace::HwAdvanced{orders_, core::Offset{6}, core::Offset{6}});
    EXPECT_EQ(view_.committed_end(replica(broker_)), core::Offset{6});
    EXPECT_EQ(view_.committed_end(replica(other)), core::Offset{4});
}

TEST_F(ViewTest, whole_batches_that_are_written_back_survive_a_power_loss) {
    for (int i = 0; i < 600; ++i) append(broker_, i, 1);
    const auto write_back = [&](const char* file, std::int64_t bytes) {
        tell(broker_, trace::DiskSynced{names_.intern(file), bytes});
        return replica(broker_).synced;
    };
    EXPECT_EQ(write_back("orders-1/00000000000000000000.log", 600), core::Offset{0});
    EXPECT_EQ(write_back("orders-0/00000000000000000000.index", 600), core::Offset{0});
    EXPECT_EQ(write_back("orders-0/00000000000000000000.log", 30'050), core::Offset{300});
    // Behind a gap nothing survives.
    EXPECT_EQ(write_back("orders-0/00000000000000000500.log", 200), core::Offset{300});
    EXPECT_EQ(write_back("orders-0/00000000000000000000.log", 50'000), core::Offset{500});
    EXPECT_EQ(write_back("orders-0/00000000000000000500.log", 200), core::Offset{502});
}

TEST_F(ViewTest, a_copy_is_not_changed_by_what_happens_to_the_other) {
    for (int i = 0; i < 300; ++i) append(broker_, i, 1);
    const ClusterView before = view_;
    const std::string text = dump(before);
    tell(broker_, trace::LogTruncated{orders_, core::Offset{10}, core::Offset{300}, {}});
    append(broker_, 10, 1, 1);
    EXPECT_EQ(dump(before), text);
    EXPECT_NE(dump(view_), text);
}

TEST_F(ViewTest, messages_are_in_flight_between_sent_and_delivered_or_lost) {
    trace::Message message{trace::MessageId{5}, trace::LinkId{1}, shop_, broker_,
                           core::ApiKey::produce};
    tell(shop_, trace::MessageSent{message});
    message.message = trace::MessageId{6};
    tell(shop_, trace::MessageSent{message});
    tell({}, trace::MessageHeld{trace::MessageId{6}, 2});
    ASSERT_NE(view_.message(trace::MessageId{6}), nullptr);
    EXPECT_EQ(view_.message(trace::MessageId{6})->held_by, 2);
    message.message = trace::MessageId{5};
    tell(broker_, trace::MessageDelivered{message});
    EXPECT_EQ(view_.in_flight().size(), 1u);
    message.message = trace::MessageId{6};
    tell(shop_, trace::MessageLost{message});
    EXPECT_TRUE(view_.in_flight().empty());
}

TEST_F(ViewTest, a_producer_counts_as_the_report_does) {
    tell(shop_, trace::RecordSent{orders_, trace::RecordNumber{1}, 3, trace::BatchNumber{1}, 0});
    tell(shop_, trace::RecordSent{orders_, trace::RecordNumber{4}, 2, trace::BatchNumber{2}, 0});
    tell(shop_, trace::BatchSent{orders_, trace::BatchNumber{1}, 1, broker_, 7, 3});
    EXPECT_EQ(view_.producers()[0].batches.size(), 2u);
    EXPECT_TRUE(view_.producers()[0].batches[0].in_flight);
    tell(shop_, trace::BatchRetried{orders_, trace::BatchNumber{1}, 1});
    EXPECT_FALSE(view_.producers()[0].batches[0].in_flight);
    tell(shop_, trace::BatchAcknowledged{orders_, trace::BatchNumber{1}, core::Offset{0}, 3});
    tell(shop_, trace::BatchFailed{orders_, trace::BatchNumber{2}, 2,
                                   core::ErrorCode::request_timed_out, trace::Outcome::unknown});
    const ProducerView& producer = view_.producers()[0];
    EXPECT_EQ(producer.sent, 5);
    EXPECT_EQ(producer.acked, 3);
    EXPECT_EQ(producer.unknown, 2);
    EXPECT_EQ(producer.retries, 1);
    EXPECT_TRUE(producer.batches.empty());
}

TEST_F(ViewTest, the_parts_of_a_batch_keep_its_records) {
    tell(shop_, trace::RecordSent{orders_, trace::RecordNumber{6}, 4, trace::BatchNumber{1}, 0});
    tell(shop_, trace::BatchSplit{orders_, trace::BatchNumber{1}, 0, 1, trace::BatchNumber{2}});
    tell(shop_, trace::BatchSplit{orders_, trace::BatchNumber{1}, 1, 3, trace::BatchNumber{3}});
    const auto& batches = view_.producers()[0].batches;
    ASSERT_EQ(batches.size(), 2u);
    EXPECT_EQ(batches[0].records.record_at(0), 6);
    EXPECT_EQ(batches[1].records.record_at(0), 7);
    EXPECT_EQ(batches[1].records.record_at(2), 9);
    EXPECT_EQ(batches[1].count, 3);
}

TEST_F(ViewTest, an_errand_counts_once_however_many_services_it_calls) {
    const trace::Name stock = names_.intern("stock");
    const trace::Name mail = names_.intern("mail");
    const trace::RecordNumber order{1}, other{2};
    tell(shop_, trace::CallMade{stock, order, 1});
    tell(shop_, trace::CallAnswered{stock, order});
    EXPECT_EQ(view_.producers()[0].acked, 1);
    tell(shop_, trace::CallMade{mail, order, 2});
    EXPECT_EQ(view_.producers()[0].acked, 0);
    EXPECT_EQ(view_.producers()[0].errands.size(), 1u);
    tell(shop_, trace::CallAnswered{mail, order});
    for (const trace::Name service : {stock, mail}) tell(shop_, trace::CallMade{service, other, 3});
    for (const trace::Name service : {stock, mail})
        tell(shop_, trace::CallAnswered{service, other, core::ErrorCode::broker_not_available});
    const ProducerView& producer = view_.producers()[0];
    EXPECT_EQ(producer.sent, 2);
    EXPECT_EQ(producer.acked, 1);
    EXPECT_EQ(producer.failed, 1);
    EXPECT_TRUE(producer.errands.empty());
}

TEST_F(ViewTest, a_request_waits_at_a_broker_until_it_is_answered) {
    tell(shop_, trace::NodeStarted{1});
    tell(shop_, trace::ConnectionOpened{shop_, broker_, trace::LinkId{1}});
    trace::Message answer{trace::MessageId{5},   trace::LinkId{1},     broker_, shop_,
                          core::ApiKey::produce, trace::Kind::response};
    tell(broker_, trace::RequestParked{shop_, core::ApiKey::produce, 7});
    ASSERT_EQ(view_.parked().size(), 1u);
    EXPECT_EQ(view_.parked()[0], (ParkedView{broker_, shop_, core::ApiKey::produce}));
    tell(broker_, trace::MessageSent{answer});
    EXPECT_TRUE(view_.parked().empty());

    // A reader that is told of nothing new asks again.
    tell(broker_, trace::RequestParked{shop_, core::ApiKey::fetch, 8});
    answer.api = core::ApiKey::fetch;
    tell(broker_, trace::MessageSent{answer});
    EXPECT_EQ(view_.parked().size(), 1u);
    tell(broker_, trace::LeaderStarted{orders_, core::LeaderEpoch{0}});
    tell(shop_, trace::PositionReset{orders_});
    append(broker_, 0, 1);
    tell(broker_, trace::HwAdvanced{orders_, core::Offset{1}, core::Offset{1}});
    tell(broker_, trace::MessageSent{answer});
    EXPECT_TRUE(view_.parked().empty());

    tell(broker_, trace::RequestParked{shop_, core::ApiKey::fetch, 9});
    tell(shop_, trace::NodeCrashed{});
    EXPECT_TRUE(view_.parked().empty());
}

TEST_F(ViewTest, what_fails_again_and_again_is_known_until_it_succeeds) {
    const auto process = [&](std::int64_t offset, bool failed) {
        trace::RecordProcessed done{};
        done.partition = orders_;
        done.offset = core::Offset{offset};
        done.failed = failed;
        tell(shop_, done);
    };
    process(1, false);
    for (int i = 0; i < 3; ++i) process(2, true);
    EXPECT_EQ(view_.consumed()[0].failing, core::Offset{2});
    EXPECT_EQ(view_.consumed()[0].tries, 3);
    process(2, false);
    EXPECT_FALSE(view_.consumed()[0].failing);
}

TEST_F(ViewTest, an_effect_stays_with_its_record_when_the_log_loses_it) {
    const trace::Name charge = names_.intern("charge");
    const trace::Name other = names_.intern("broker-2");
    tell(broker_, trace::LeaderStarted{orders_, core::LeaderEpoch{0}});
    append(broker_, 0, 2);
    append(broker_, 2, 2);
    for (const int offset : {0, 1, 2, 3}) {
        tell(shop_, trace::RecordPolled{orders_, core::Offset{offset}, 1});
        tell(shop_, trace::RecordEffect{orders_, core::Offset{offset}, charge, 0});
    }
    tell(other, trace::LeaderStarted{orders_, core::LeaderEpoch{1}, core::Offset{2}});
    append(other, 2, 1, 1);
    tell(shop_, trace::RecordPolled{.partition = orders_,
                                    .offset = core::Offset{2},
                                    .count = 1,
                                    .epoch = core::LeaderEpoch{1}});
    tell(shop_, trace::RecordEffect{orders_, core::Offset{2}, charge, 0});
    const std::vector<EffectRange>& effects = view_.consumed()[0].effects;
    ASSERT_EQ(effects.size(), 3u);
    EXPECT_FALSE(effects[0].lost);
    ASSERT_TRUE(effects[1].lost);
    EXPECT_EQ(effects[1].lost->base, core::Offset{2});
    EXPECT_EQ(effects[1].to, core::Offset{4});
    EXPECT_FALSE(effects[2].lost);
}

TEST_F(ViewTest, a_record_that_is_processed_after_its_loss_is_not_the_one_that_reuses_its_offset) {
    const trace::Name other = names_.intern("broker-2");
    tell(broker_, trace::LeaderStarted{orders_, core::LeaderEpoch{0}});
    append(broker_, 0, 2);
    tell(shop_, trace::RecordPolled{orders_, core::Offset{0}, 2});
    tell(other, trace::LeaderStarted{orders_, core::LeaderEpoch{1}, core::Offset{0}});
    append(other, 0, 2, 1);
    tell(shop_, trace::RecordEffect{orders_, core::Offset{1}, names_.intern("charge"), 0});
    const std::vector<EffectRange>& effects = view_.consumed()[0].effects;
    ASSERT_EQ(effects.size(), 1u);
    EXPECT_EQ(effects[0].lost, replica(broker_).log[0]);
}

TEST_F(ViewTest, an_effect_that_happens_twice_is_seen_twice) {
    const trace::Name charge = names_.intern("charge");
    for (const int offset : {0, 1, 2, 1})
        tell(shop_, trace::RecordEffect{orders_, core::Offset{offset}, charge, 0});
    const ConsumedView& consumed = view_.consumed()[0];
    ASSERT_EQ(consumed.effects.size(), 2u);
    EXPECT_EQ(consumed.effects[0].to, core::Offset{3});
    EXPECT_EQ(consumed.effects[1].from, core::Offset{1});
}

TEST_F(ViewTest, a_crash_ends_roles_and_keeps_the_disk) {
    tell(broker_, trace::NodeStarted{1});
    tell(broker_, trace::LeaderStarted{orders_, core::LeaderEpoch{3}});
    append(broker_, 0, 5, 3);
    tell(broker_, trace::LogFlushed{orders_, core::Offset{2}});
    tell(broker_, trace::NodeCrashed{true});
    EXPECT_EQ(view_.node(broker_)->state, ProcessState::crashed);
    EXPECT_EQ(replica(broker_).role, ReplicaRole::none);
    EXPECT_EQ(replica(broker_).log.records(), 5);
    EXPECT_EQ(replica(broker_).synced, core::Offset{2});
    tell(broker_, trace::NodeStarted{2});
    tell(broker_, trace::LogRecovered{orders_, core::Offset{0}, core::Offset{0}, core::Offset{0}});
    EXPECT_TRUE(replica(broker_).log.empty());
}

TEST_F(ViewTest, what_a_reader_knows_dies_with_its_process) {
    const trace::Name billing = names_.intern("billing");
    const trace::Name group = names_.intern("billers");
    tell(broker_,
         trace::PartitionAssigned{.group = group, .partition = orders_, .client = billing});
    tell(broker_,
         trace::OffsetsCommitted{.group = group, .partition = orders_, .offset = core::Offset{4}});
    tell(billing, trace::PositionReset{.partition = orders_, .from = {}, .to = core::Offset{4}});
    tell(billing, trace::RecordPolled{.partition = orders_, .offset = core::Offset{4}, .count = 4});
    tell(billing, trace::RecordTaken{.partition = orders_, .offset = core::Offset{4}});
    ASSERT_EQ(view_.consumed()[0].position, core::Offset{8});
    tell(billing, trace::NodeCrashed{});
    EXPECT_EQ(view_.consumed()[0].position, std::nullopt);
    EXPECT_TRUE(view_.consumed()[0].in_work.empty());
    const GroupPartitionView& shared = view_.group(group)->partitions[0];
    EXPECT_EQ(shared.assigned, billing) << "as far as the coordinator knows";
    tell(billing, trace::NodeStarted{.incarnation = 2});
    EXPECT_EQ(view_.consumed()[0].position, std::nullopt) << "it does not know yet where to begin";
    EXPECT_EQ(shared.assigned, trace::Name{}) << "the new process has joined no group";
    EXPECT_EQ(shared.committed, core::Offset{4}) << "the brokers keep it";
}

TEST_F(ViewTest, a_share_consumer_has_no_position_but_can_hold_lost_records) {
    const trace::Name billing = names_.intern("billing");
    const trace::RecordPolled poll{.partition = orders_, .offset = core::Offset{0}, .count = 3};
    tell(billing, trace::NodeStarted{});
    tell(broker_, trace::LeaderStarted{orders_, core::LeaderEpoch{0}});
    append(broker_, 0, 3);
    tell(broker_, trace::ShareAcquired{names_.intern("billers"), orders_, poll.offset, 3, billing});
    tell(billing, poll);
    EXPECT_EQ(view_.consumed()[0].position, std::nullopt);

    tell(names_.intern("broker-2"), trace::LeaderStarted{orders_, core::LeaderEpoch{1}});
    ASSERT_EQ(view_.consumed()[0].lost_batches.size(), 1u);
    EXPECT_EQ(view_.consumed()[0].lost_batches[0].count, 3);

    tell(billing, trace::PositionReset{.partition = orders_, .from = {}, .to = poll.offset});
    tell(billing, poll);
    EXPECT_EQ(view_.consumed()[0].position, core::Offset{3}) << "a consumer took the client.id";
}

TEST_F(ViewTest, calls_end_with_whoever_made_or_takes_them) {
    const trace::Name mail = names_.intern("mail");
    const auto call = [&](std::int64_t record) {
        tell(shop_, trace::CallMade{.service = mail, .record = trace::RecordNumber{record}});
    };
    call(1);
    call(2);
    ASSERT_EQ(view_.services()[0].open, 2);
    tell(shop_, trace::NodeCrashed{});
    EXPECT_EQ(view_.services()[0].open, 0);
    call(3);
    tell(mail, trace::NodeCrashed{});
    tell(shop_, trace::CallAnswered{.service = mail, .record = trace::RecordNumber{3}});
    EXPECT_EQ(view_.services()[0].open, 0) << "an answer counts once";
}

TEST_F(ViewTest, a_difference_says_what_changed) {
    tell(broker_, trace::LeaderStarted{orders_, core::LeaderEpoch{3}});
    const ClusterView before = view_;
    tell(broker_, trace::HwAdvanced{orders_, core::Offset{4}, core::Offset{0}});
    tell(shop_, trace::NodeStarted{1});
    const std::vector<std::string> expected{"replica orders/0 on broker-1: hw 0 -> 4",
                                            "node shop: new"};
    EXPECT_EQ(difference(before, view_), expected);
}

TEST(ViewTimeline, a_step_back_undoes_a_step_forward) {
    const MadeRun run(120, {.seed = 3, .partitions = 3});
    TraceReader reader = run.recorder.reader();
    ViewTimeline timeline(reader);
    std::vector<std::string> forward;
    for (std::size_t place = 0; place <= reader.size(); ++place)
        if (place % 7 == 0) forward.push_back(dump(timeline.seek_place(place)));
    for (std::size_t i = forward.size(); i-- > 0;)
        ASSERT_EQ(dump(timeline.seek_place(i * 7)), forward[i]) << i * 7;
}

TEST(ViewTimeline, any_seek_shows_what_a_straight_run_showed) {
    for (std::uint64_t seed = 1; seed <= 2; ++seed) {
        const MadeRun run(500, {.seed = seed});
        TraceReader reader = run.recorder.reader();
        TraceReader straight_reader = run.recorder.reader();
        ViewTimeline timeline(reader);
        std::uint64_t state = seed;
        for (int i = 0; i < 25; ++i) {
            state = core::hash_step(state, 1);
            const std::size_t place = state % (reader.size() + 1);
            ClusterView straight(reader.names());
            for (std::size_t p = 0; p < place; ++p) straight.apply(straight_reader.at(p));
            ASSERT_EQ(dump(timeline.seek_place(place)), dump(straight)) << place;
        }
        EXPECT_EQ(dump(timeline.seek(reader.at(4321).id)), dump(timeline.seek_place(4322)));
    }
}

TEST(ViewTimeline, folding_idle_exchanges_changes_nothing_else) {
    const MadeRun folded(200);
    const MadeRun whole(200, {}, {.store = true, .fold_idle = false});
    TraceReader a = folded.recorder.reader();
    TraceReader b = whole.recorder.reader();
    ClusterView left(a.names());
    ClusterView right(b.names());
    for (std::size_t i = 0; i < a.size(); ++i) left.apply(a.at(i));
    for (std::size_t i = 0; i < b.size(); ++i) right.apply(b.at(i));
    EXPECT_TRUE(difference(left, right).empty());
}

}  // namespace
}  // namespace brokerscope::sim
