// A log as it lies on a disk: found in its files as core/log finds it, in memory until it is
// synced.

#include "sim/session/inspect/log_on_disk.h"

#include "core/base/random.h"
#include "tests/core/log/log_fixture.h"

#include <algorithm>

namespace brokerscope::tests {
namespace {

class LogOnDisk : public LogTest {
protected:
    sim::DiskView look(std::optional<sim::Sought> sought = {}) const {
        return sim::look_at(machine.disk, "orders-0", sought);
    }
    /// Some hundred batches, in segments and with indexes of any size.
    void draw_log(RandomStream& random) {
        options.config.segment_bytes = static_cast<std::int32_t>(2'000 + random.below(40'000));
        options.config.index_interval_bytes = static_cast<std::int32_t>(random.below(3'000));
        open();
        std::int64_t time = 1'000;
        for (std::uint64_t i = 50 + random.below(300); i > 0; --i) {
            time += static_cast<std::int64_t>(random.below(20)) - 5;
            append({.records = static_cast<int>(1 + random.below(5)),
                    .value_bytes = random.below(400),
                    .timestamp = time});
        }
        last_time_ = time;
    }
    std::int64_t last_time_ = 0;
};

TEST_F(LogOnDisk, every_offset_is_found_in_the_batch_that_holds_it) {
    RandomStream random(4711);
    for (int round = 0; round < 12; ++round) {
        machine.disk.wipe();
        machine.restart();
        draw_log(random);
        const std::int64_t interval = options.config.index_interval_bytes;
        for (int i = 0; i < 60; ++i) {
            const auto offset =
                static_cast<std::int64_t>(random.below(static_cast<std::uint64_t>(end())));
            const sim::DiskView view = look(sim::Sought{.offset = Offset{offset}, .time = {}});
            ASSERT_TRUE(view.lookup && view.lookup->found) << offset;
            const sim::LogLookup& lookup = *view.lookup;
            EXPECT_LE(lookup.found->first.value, offset);
            EXPECT_GE(lookup.found->last.value, offset);
            // As a reader is served by the log itself.
            EXPECT_EQ(read(offset, 10'000).front(), lookup.found->first.value);
            // It lies near where the index leads to, and half of the entries go with each look.
            EXPECT_LE(lookup.passed_bytes, interval + 5 * 500 + 200);
            EXPECT_LE(std::int64_t{1} << lookup.probes.size(),
                      4 * (view.segments[lookup.segment].entries + 1));
            EXPECT_NE(std::ranges::find(view.close_up.batches, *lookup.found),
                      view.close_up.batches.end());
        }
        log.reset();
    }
}

TEST_F(LogOnDisk, a_time_leads_to_the_first_batch_that_is_not_earlier) {
    RandomStream random(12);
    for (int round = 0; round < 12; ++round) {
        machine.disk.wipe();
        machine.restart();
        draw_log(random);
        for (int i = 0; i < 40; ++i) {
            const auto time = static_cast<std::int64_t>(
                random.below(static_cast<std::uint64_t>(last_time_ + 100)));
            const auto right = log->find_time(WallTime{time});
            ASSERT_TRUE(right);
            const sim::DiskView view = look(sim::Sought{.offset = {}, .time = WallTime{time}});
            ASSERT_TRUE(view.lookup);
            ASSERT_EQ(view.lookup->found.has_value(), right->has_value()) << time;
            if (!*right) continue;
            EXPECT_LE(view.lookup->found->first, (*right)->offset) << time;
            EXPECT_GE(view.lookup->found->last, (*right)->offset) << time;
        }
        log.reset();
    }
}

TEST_F(LogOnDisk, what_was_written_is_only_in_memory_until_it_is_synced) {
    open();
    append({.records = 2});
    sim::DiskView view = look();
    ASSERT_EQ(view.segments.size(), 1u);
    EXPECT_EQ(view.segments[0].synced, 0);
    EXPECT_EQ(view.close_up.batches.size(), 1u);
    ASSERT_TRUE(log->flush());
    view = look();
    EXPECT_EQ(view.segments[0].synced, view.segments[0].size);
    append({.records = 3});
    view = look();
    ASSERT_EQ(view.close_up.batches.size(), 2u);
    EXPECT_EQ(view.segments[0].synced, view.close_up.batches[1].position);
    lose_power();
    view = look();
    ASSERT_EQ(view.close_up.batches.size(), 1u) << "what was only in memory is gone";
    EXPECT_EQ(view.segments[0].synced, view.segments[0].size);
}

TEST_F(LogOnDisk, an_offset_that_is_not_there_is_not_found) {
    open();
    EXPECT_FALSE(look(sim::Sought{.offset = Offset{0}, .time = {}}).lookup->found);
    append({.records = 2});
    EXPECT_TRUE(look(sim::Sought{.offset = Offset{1}, .time = {}}).lookup->found);
    EXPECT_FALSE(look(sim::Sought{.offset = Offset{2}, .time = {}}).lookup->found);
    EXPECT_TRUE(sim::look_at(machine.disk, "other-0", sim::Sought{}).segments.empty());
}

}  // namespace
}  // namespace brokerscope::tests
