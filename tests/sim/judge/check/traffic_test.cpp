// How much goes through, and how fast, told by hand.

#include "sim/judge/metrics/traffic.h"

#include <gmock/gmock.h>

#include <array>

namespace brokerscope::sim {
namespace {

using testing::ElementsAre;

class TrafficFigures : public ::testing::Test {
protected:
    void at(std::int64_t ms, std::string_view node, const trace::Payload& payload) {
        traffic_.on_event({trace::EventId{next_++}, core::Instant{0} + core::milliseconds(ms),
                           names_.intern(node), trace::no_event, payload});
    }
    trace::Partition orders() { return {names_.intern("orders"), 0}; }
    /// The shop sends `count` records in a batch of `bytes`, and is told of its success.
    void batch(std::int64_t number, std::int64_t sent_ms, std::int64_t acked_ms, std::int32_t count,
               std::int32_t bytes) {
        const trace::BatchNumber name{number};
        at(sent_ms, "shop",
           trace::RecordSent{.partition = orders(), .count = count, .batch = name});
        at(sent_ms, "shop",
           trace::BatchSent{.partition = orders(), .batch = name, .count = count, .bytes = bytes});
        at(acked_ms, "shop", trace::BatchAcknowledged{.batch = name, .count = count});
    }
    void appended(std::int64_t offset, std::int32_t count, std::int32_t bytes) {
        at(0, "broker-1",
           trace::BatchAppended{.partition = orders(),
                                .base_offset = core::Offset{offset},
                                .count = count,
                                .bytes = bytes});
    }
    void polled(std::int64_t ms, std::int64_t batch, std::int32_t index, std::int32_t count) {
        at(ms, "billing",
           trace::RecordPolled{.partition = orders(),
                               .offset = core::Offset{batch + index},
                               .count = count,
                               .batch_offset = core::Offset{batch},
                               .index = index});
    }
    trace::Message produce(trace::Kind kind, std::int32_t correlation_id) {
        return {.connection = trace::LinkId{1},
                .api = core::ApiKey::produce,
                .kind = kind,
                .correlation_id = correlation_id};
    }
    MetricValues values() {
        MetricValues values;
        traffic_.put(values);
        return values;
    }

    trace::NameTable names_;
    Traffic traffic_{names_};
    std::uint64_t next_ = 0;
};

TEST_F(TrafficFigures, throughput_is_from_the_first_send_to_the_last_answer) {
    batch(1, 1'000, 1'010, 30, 3'000);
    batch(2, 1'400, 1'500, 70, 7'000);
    EXPECT_EQ(values()["produce.throughput_per_s"], 200);
    EXPECT_EQ(values()["produce.throughput.bytes_per_s"], 20'000);
    EXPECT_EQ(values()["batch.size.p50_bytes"], 3'000);
    EXPECT_EQ(values()["batch.records.p50"], 30);
}

TEST_F(TrafficFigures, a_batch_that_was_split_counts_by_its_parts) {
    at(0, "shop", trace::RecordSent{.count = 2, .batch = trace::BatchNumber{1}});
    at(50, "shop", trace::RecordSent{.count = 1, .batch = trace::BatchNumber{1}, .index = 2});
    at(60, "shop",
       trace::BatchSplit{
           .batch = trace::BatchNumber{1}, .index = 0, .count = 1, .into = trace::BatchNumber{2}});
    at(60, "shop",
       trace::BatchSplit{
           .batch = trace::BatchNumber{1}, .index = 1, .count = 2, .into = trace::BatchNumber{3}});
    at(70, "shop", trace::BatchAcknowledged{.batch = trace::BatchNumber{2}, .count = 1});
    at(100, "shop", trace::BatchAcknowledged{.batch = trace::BatchNumber{3}, .count = 2});
    EXPECT_EQ(values()["produce.throughput_per_s"], 30);
    EXPECT_EQ(values()["produce.latency.p50_ns"], 70'000'000);
    EXPECT_EQ(values()["produce.latency.max_ns"], 100'000'000);
}

TEST_F(TrafficFigures, a_reader_is_timed_from_where_there_is_something_to_read) {
    at(0, "billing", trace::PositionReset{.partition = orders()});
    batch(1, 1'000, 1'005, 3, 100);
    appended(0, 3, 100);
    polled(1'100, 0, 0, 1);
    polled(1'500, 0, 1, 2);
    EXPECT_EQ(values()["consume.throughput_per_s"], 6);
    EXPECT_EQ(values()["consume.throughput.bytes_per_s"], 200) << "the shares make up the batch";
    EXPECT_EQ(values()["consume.latency.p50_ns"], 1'500'000'000) << "since the leader had it";
}

TEST_F(TrafficFigures, what_stands_in_the_place_of_a_cut_batch_counts_for_it) {
    batch(1, 0, 1, 1, 100);
    appended(0, 4, 400);
    appended(4, 4, 400);
    appended(4, 1, 900);
    polled(1'000, 4, 0, 1);
    EXPECT_EQ(values()["consume.throughput.bytes_per_s"], 900);
}

TEST_F(TrafficFigures, a_leader_is_at_a_request_until_it_answers) {
    at(0, "broker-1", trace::MessageDelivered{produce(trace::Kind::request, 1)});
    at(2, "broker-1", trace::MessageDelivered{produce(trace::Kind::request, 2)});
    at(7, "broker-1", trace::MessageSent{produce(trace::Kind::response, 2)});
    EXPECT_EQ(values()["append.latency.max_ns"], 5'000'000) << "the first one had acks=0";
    at(8, "broker-1", trace::MessageDelivered{produce(trace::Kind::request, 3)});
    at(9, "broker-1", trace::ConnectionClosed{.connection = trace::LinkId{1}});
    at(99, "broker-1", trace::MessageSent{produce(trace::Kind::response, 3)});
    EXPECT_EQ(values()["append.latency.max_ns"], 5'000'000);
}

TEST_F(TrafficFigures, are_none_where_nothing_goes_through) { EXPECT_TRUE(values().empty()); }

TEST(Distribution, has_values_that_were_seen) {
    Distribution seen;
    seen.add(7, 98);
    seen.add(900);
    seen.add(1);
    EXPECT_THAT(seen.at(std::array{1, 2, 50, 99, 100}), ElementsAre(1, 7, 7, 7, 900));
}

}  // namespace
}  // namespace brokerscope::sim
