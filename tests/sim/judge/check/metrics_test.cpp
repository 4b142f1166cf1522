// How long applications wait, told by hand.

#include "sim/judge/metrics/metrics.h"

#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

class CallLatency : public ::testing::Test {
protected:
    void at(std::int64_t ms, const trace::Payload& payload) {
        metrics_.on_event({trace::EventId{next_++}, core::Instant{0} + core::milliseconds(ms),
                           names_.intern("shop"), trace::no_event, payload});
    }
    trace::CallMade call(std::string_view service, std::int64_t record) {
        return {.service = names_.intern(service), .record = trace::RecordNumber{record}};
    }
    trace::CallAnswered answer(std::string_view service, std::int64_t record,
                               core::ErrorCode error = core::ErrorCode::none) {
        return {names_.intern(service), trace::RecordNumber{record}, error};
    }
    MetricValues values() { return metrics_.values(core::Instant{0}); }

    trace::NameTable names_;
    Metrics metrics_{names_};
    std::uint64_t next_ = 0;
};

TEST_F(CallLatency, is_from_the_first_call_to_the_last_answer) {
    at(0, call("stock", 1));
    at(50, answer("stock", 1));
    at(50, call("mail", 1));
    at(110, answer("mail", 1));
    EXPECT_EQ(values()["call.latency.max_ns"], 110'000'000);
}

TEST_F(CallLatency, leaves_out_what_failed_or_is_open) {
    at(0, call("stock", 1));
    at(10, answer("stock", 1));
    at(20, call("stock", 2));
    at(90, answer("stock", 2, core::ErrorCode::request_timed_out));
    at(95, call("stock", 3));
    EXPECT_EQ(values()["call.latency.p99_ns"], 10'000'000);
}

/// A topic that is made later, and deleted again, has nobody who waits for it before and after.
TEST(Unavailable, counts_from_the_first_leader_until_the_topic_is_deleted) {
    trace::NameTable names;
    Metrics metrics(names);
    const trace::Partition later{names.intern("later"), 0};
    std::uint64_t next = 0;
    const auto at = [&](std::int64_t second, std::string_view node, const trace::Payload& payload) {
        metrics.on_event({trace::EventId{next++}, core::Instant{0} + core::seconds(second),
                          names.intern(node), trace::no_event, payload});
    };
    at(10, "controller", trace::LeaderElected{.partition = later});
    at(11, "broker-1", trace::LeaderStarted{.partition = later});
    at(20, "broker-1", trace::NodeCrashed{});
    at(23, "controller", trace::LeaderElected{.partition = later});
    at(24, "broker-2", trace::LeaderStarted{.partition = later});
    at(30, "controller", trace::TopicDeleted{later.topic});
    at(31, "broker-2", trace::NodeCrashed{});
    const MetricValues values = metrics.values(core::Instant{0} + core::seconds(40));
    EXPECT_EQ(values.at("unavailable.later/0_ns"), 5'000'000'000);
}

TEST_F(CallLatency, is_none_where_nobody_calls) { EXPECT_TRUE(values().empty()); }

}  // namespace
}  // namespace brokerscope::sim
