#include "sim/world/app/consumers/database_sink.h"
#include "tests/support/disk_env.h"

#include <gtest/gtest.h>

#include <array>

namespace brokerscope::sim {
namespace {

namespace trace = core::trace;

const core::TopicPartition orders_0{"orders", 0};

/// Record n of the shop, at offset n - 1.
WorkItem order(std::int64_t n) { return {{"shop", n}, orders_0, core::Offset{n - 1}}; }

/// A machine on which `billing` writes its charges to a database.
struct Billing {
    DatabaseSink start(InboxRule inbox) {
        return {*machine.env,
                {.database = {.table = "payments", .consumer = "billing", .ttl = {}},
                 .inbox = inbox,
                 .effect = "charge"},
                reported};
    }
    std::size_t rows() const { return machine.env->trace.all<trace::RowWritten>().size(); }

    tests::Machine machine;
    ReportedRows reported;
};

TEST(DatabaseSink, insert_first_recognises_a_record_that_comes_again) {
    Billing billing;
    DatabaseSink sink = billing.start(InboxRule::insert_first);
    EXPECT_EQ(sink.begin(order(1)), SinkAnswer::fresh);
    EXPECT_EQ(sink.finish(order(1), {}), SinkAnswer::fresh);
    WorkItem again = order(1);
    again.offset = core::Offset{7};  // sent twice, it lies at two offsets
    EXPECT_EQ(sink.begin(again), SinkAnswer::fresh);
    EXPECT_EQ(sink.finish(again, {}), SinkAnswer::known);
    EXPECT_EQ(billing.rows(), 1u);
}

TEST(DatabaseSink, check_first_lets_two_through_that_look_at_the_same_time) {
    Billing billing;
    DatabaseSink one = billing.start(InboxRule::check_first);
    DatabaseSink other = billing.start(InboxRule::check_first);
    EXPECT_EQ(one.begin(order(1)), SinkAnswer::fresh);
    EXPECT_EQ(other.begin(order(1)), SinkAnswer::fresh);
    EXPECT_EQ(other.finish(order(1), {}), SinkAnswer::fresh);
    EXPECT_EQ(one.finish(order(1), {}), SinkAnswer::fresh);
    EXPECT_EQ(billing.rows(), 2u);
    EXPECT_EQ(one.begin(order(1)), SinkAnswer::known);
}

TEST(DatabaseSink, offsets_stored_with_the_output_say_where_to_go_on) {
    Billing billing;
    {
        DatabaseSink sink = billing.start(InboxRule::none);
        EXPECT_EQ(sink.position(orders_0), std::nullopt);
        EXPECT_EQ(sink.finish(order(1), core::Offset{1}), SinkAnswer::fresh);
    }
    billing.machine.lose_power(Keep::none);
    EXPECT_EQ(billing.start(InboxRule::none).position(orders_0), core::Offset{1});
}

TEST(DatabaseSink, stored_work_is_left_until_it_is_finished) {
    Billing billing;
    {
        DatabaseSink sink = billing.start(InboxRule::none);
        EXPECT_TRUE(sink.store(std::array{order(1), order(2), order(3)}));
        EXPECT_EQ(sink.finish(order(2), {}), SinkAnswer::fresh);
    }
    billing.machine.restart();
    const std::vector<WorkItem> left = billing.start(InboxRule::none).left();
    ASSERT_EQ(left.size(), 2u);
    EXPECT_EQ(left[0].record.number, 1);
    EXPECT_EQ(left[1].offset, core::Offset{2});
}

TEST(DatabaseSink, a_full_disk_is_told_and_passes) {
    Billing billing;
    DatabaseSink sink = billing.start(InboxRule::insert_first);
    billing.machine.disk.set_capacity(billing.machine.disk.used_bytes());
    EXPECT_EQ(sink.finish(order(1), {}), SinkAnswer::failed);
    EXPECT_FALSE(sink.store(std::array{order(1)}));
    billing.machine.disk.set_capacity(INT64_MAX);
    EXPECT_EQ(sink.finish(order(1), {}), SinkAnswer::fresh);
    EXPECT_EQ(billing.rows(), 1u);
}

TEST(DatabaseSink, an_effect_is_told_once_wherever_its_process_dies) {
    int told_later = 0;
    for (std::uint64_t n = 1; n < 100; ++n) {
        SCOPED_TRACE("operation " + std::to_string(n));
        Billing billing;
        SinkAnswer answer = SinkAnswer::failed;
        {
            DatabaseSink sink = billing.start(InboxRule::insert_first);
            DiskStorage& files = billing.machine.env->files;
            files.kill_at(files.operations() + n, Applied::whole);
            answer = sink.finish(order(1), {});
        }
        billing.machine.restart();
        DatabaseSink sink = billing.start(InboxRule::insert_first);
        const std::size_t later = billing.machine.env->trace.all<trace::RecordEffect>().size();
        const bool is_known = sink.finish(order(1), {}) == SinkAnswer::known;
        EXPECT_EQ(later, is_known && answer == SinkAnswer::failed ? 1u : 0u);
        told_later += static_cast<int>(later);
        if (answer == SinkAnswer::fresh || HasFailure()) break;
    }
    EXPECT_GE(told_later, 1);
}

}  // namespace
}  // namespace brokerscope::sim
