// Fetch sessions (KIP-227) as a program from outside meets them: our own clients ask for none.

#include "core/protocol/admin/alter_client_quotas.h"
#include "core/protocol/partitions/fetch.h"
#include "tests/sim/serve/played.h"

#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

using core::ErrorCode;
using Partitions = std::vector<std::int32_t>;
using Positions = std::map<std::int32_t, std::int64_t>;

class FetchSession : public testing::Test {
protected:
    FetchSession() { played_.open(1); }

    void write(std::int32_t partition, std::size_t bytes = 10) {
        core::ProduceRequest request =
            test::order(std::to_string(++written_) + std::string(bytes, '.'));
        request.topic_data[0].partition_data[0].index = partition;
        played_.ask(1, 7, request);
    }
    core::FetchResponse fetch(core::FetchRequest request, const Positions& positions = {}) {
        for (const auto& [partition, offset] : positions)
            request.topics.push_back({.topic = "orders",
                                      .partitions = {{.partition = partition,
                                                      .fetch_offset = offset,
                                                      .partition_max_bytes = 1 << 20}}});
        return played_.ask(1, 12, request);
    }
    std::int32_t open(const Positions& positions = {{0, 0}, {1, 0}, {2, 0}}) {
        return fetch({.session_epoch = 0}, positions).session_id;
    }
    static Partitions named(const core::FetchResponse& answer) {
        EXPECT_EQ(answer.error_code, ErrorCode::none);
        Partitions all;
        for (const auto& topic : answer.responses)
            for (const auto& data : topic.partitions) all.push_back(data.partition_index);
        return all;
    }

    Played played_{cluster({"cluster.topics.orders={partitions: 3, replicas: [[1], [1], [1]]}",
                            "cluster.config={max.incremental.fetch.session.cache.slots: 2}"})};
    int written_ = 0;
};

TEST_F(FetchSession, answers_name_only_what_is_new) {
    const std::int32_t id = open();
    ASSERT_NE(id, 0);
    EXPECT_EQ(named(fetch({.session_id = id, .session_epoch = 1})), Partitions{});
    write(1);
    EXPECT_EQ(named(fetch({.session_id = id, .session_epoch = 2})), Partitions{1});
    EXPECT_EQ(named(fetch({.session_id = id, .session_epoch = 3}, {{1, 1}})), Partitions{});
    write(2);
    EXPECT_EQ(named(fetch({.session_id = id,
                           .session_epoch = 4,
                           .forgotten_topics_data = {{.topic = "orders", .partitions = {2}}}})),
              Partitions{});
    EXPECT_EQ(named(fetch({.session_id = id, .session_epoch = 5}, {{0, 99}})), Partitions{0});
    EXPECT_EQ(named(fetch({.session_id = id, .session_epoch = 6}, {{0, 0}})), Partitions{0})
        << "that an error is over is news";
}

TEST_F(FetchSession, a_long_poll_waits_for_partitions_that_it_does_not_name) {
    const std::int32_t id = open();
    played_.open(2);
    played_.send(
        2, test::frame(
               12, 1,
               core::FetchRequest{
                   .max_wait_ms = 5000, .min_bytes = 1, .session_id = id, .session_epoch = 1}));
    const auto& told = played_.answers[GuestLink{2}];
    EXPECT_TRUE(told.empty());
    write(2);
    ASSERT_EQ(told.size(), 1u);
    EXPECT_EQ(named(core::decode_response<core::FetchResponse>(told[0], 12)->body), Partitions{2});
}

TEST_F(FetchSession, partitions_take_turns_where_an_answer_holds_one_batch) {
    for (const std::int32_t partition : {0, 1, 2}) write(partition);
    const std::int32_t id = open();
    for (std::int32_t turn = 0; turn < 6; ++turn)
        EXPECT_EQ(named(fetch({.max_bytes = 1, .session_id = id, .session_epoch = turn + 1})),
                  Partitions{turn % 3});
}

TEST_F(FetchSession, a_client_that_is_out_of_step_is_told_how) {
    EXPECT_EQ(fetch({}, {{0, 0}}).session_id, 0);
    const std::int32_t id = open();
    EXPECT_EQ(fetch({.session_id = id, .session_epoch = 2}).error_code,
              ErrorCode::invalid_fetch_session_epoch);
    EXPECT_EQ(
        played_.ask(1, 13, core::FetchRequest{.session_id = id, .session_epoch = 1}).error_code,
        ErrorCode::fetch_session_topic_id_error);
    EXPECT_EQ(named(fetch({.session_id = id, .session_epoch = -1}, {{0, 0}})), Partitions{0});
    EXPECT_EQ(fetch({.session_id = id, .session_epoch = 1}).error_code,
              ErrorCode::fetch_session_id_not_found);
}

TEST_F(FetchSession, a_slot_is_taken_from_the_unused_and_from_the_smaller_after_two_minutes) {
    const std::int32_t unused = open();
    const std::int32_t small = open({{0, 0}});
    EXPECT_EQ(open(), 0);
    played_.wait(core::seconds(121));
    fetch({.session_id = small, .session_epoch = 1});
    EXPECT_NE(open(), 0);
    EXPECT_EQ(fetch({.session_id = unused, .session_epoch = 1}).error_code,
              ErrorCode::fetch_session_id_not_found);
    EXPECT_EQ(open({{1, 0}}), 0);
    EXPECT_NE(open(), 0);
    EXPECT_EQ(fetch({.session_id = small, .session_epoch = 2}).error_code,
              ErrorCode::fetch_session_id_not_found);
}

TEST_F(FetchSession, a_client_over_its_quota_keeps_its_session_and_misses_no_news) {
    const std::int32_t id = open();
    core::AlterClientQuotasRequest quota;
    auto& entry = quota.entries.emplace_back();
    entry.entity.push_back({"client-id", "my-app"});
    entry.ops.push_back({"consumer_byte_rate", 1000, false});
    played_.ask(1, 0, quota);
    write(0, 12'000);
    const core::FetchResponse throttled = fetch({.session_id = id, .session_epoch = 1});
    EXPECT_GT(throttled.throttle_time_ms, 0);
    EXPECT_EQ(throttled.session_id, id);
    EXPECT_EQ(named(throttled), Partitions{});
    played_.wait(core::seconds(20));
    EXPECT_EQ(named(fetch({.session_id = id, .session_epoch = 2}, {{0, 1}})), Partitions{0})
        << "its high watermark was never told";
}

/// As Java's consumer does when it seeks back to where it was.
TEST_F(FetchSession, who_asks_again_without_a_word_breaks_no_check) {
    write(0);
    const std::int32_t id = open();
    EXPECT_EQ(named(fetch({.session_id = id, .session_epoch = 1})), Partitions{0});
    played_.end();
    const Report report = played_.run->report();
    EXPECT_EQ(report.counts.polled, 2);
    EXPECT_EQ(report.verdict, RunVerdict::as_expected);
}

}  // namespace
}  // namespace brokerscope::sim
