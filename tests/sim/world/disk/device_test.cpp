// What operations cost. The devices have round figures, so that a reader can add them up.

#include "sim/world/disk/device.h"

#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

using core::Duration;
using core::Instant;
using core::microseconds;
using core::milliseconds;
using core::seconds;

constexpr std::int64_t kib = 1024;
constexpr std::int64_t mib = 1024 * kib;

/// 6 ms to a place and 4 ms until it comes round, then 1 ms a MiB. Memory costs nothing.
DiskProfile arm() {
    DiskProfile profile;
    profile.seek = milliseconds(6);
    profile.rotation = milliseconds(8);
    profile.throughput = 1000 * mib;
    return profile;
}

/// A device with one file of 16 MiB, none of which is in memory.
struct Shelf {
    explicit Shelf(const DiskProfile& profile) : device(profile) {
        device.write(1, 0, 16 * mib);
        device.power_loss();
    }
    /// What a read costs; the next one begins when it is done.
    Duration read(std::int64_t position, std::int64_t count) {
        const Duration cost = device.read(now, 1, position, count);
        now = now + cost;
        return cost;
    }
    RequestQueue::Counters requests() const { return device.counters().requests; }

    Device device;
    Instant now;
};

TEST(Device, a_first_read_pays_seek_half_a_turn_and_transfer) {
    Shelf shelf(arm());
    EXPECT_EQ(shelf.read(8 * mib, 1 * mib), milliseconds(6 + 4 + 1));
}

TEST(Device, a_read_that_goes_on_pays_only_the_transfer) {
    Shelf shelf(arm());
    shelf.read(0, 1 * mib);
    EXPECT_EQ(shelf.read(1 * mib, 1 * mib), milliseconds(1));
    EXPECT_EQ(shelf.read(8 * mib, 1 * mib), milliseconds(11));
    EXPECT_EQ(shelf.requests().seeks, 2);
}

TEST(Device, each_part_of_the_cost_can_be_switched_off) {
    const auto cost = [](auto&& change) {
        DiskProfile profile = arm();
        profile.latency = milliseconds(2);
        profile.read_ahead = 1 * mib;
        change(profile);
        return Shelf(profile).read(8 * mib, 1 * mib);
    };
    EXPECT_EQ(cost([](DiskProfile&) {}), milliseconds(2 + 6 + 4 + 1));
    EXPECT_EQ(cost([](DiskProfile& p) { p.latency = {}; }), milliseconds(6 + 4 + 1));
    EXPECT_EQ(cost([](DiskProfile& p) { p.seek = {}; }), milliseconds(2 + 4 + 1));
    EXPECT_EQ(cost([](DiskProfile& p) { p.rotation = {}; }), milliseconds(2 + 6 + 1));
    EXPECT_EQ(cost([](DiskProfile& p) { p.throughput = 0; }), milliseconds(2 + 6 + 4));
}

TEST(Device, a_disk_with_an_arm_reads_in_order_far_faster_than_here_and_there) {
    DiskProfile profile = *disk_profile("hdd");
    Shelf in_order(profile);
    Shelf here_and_there(profile);
    Duration quick;
    Duration slow;
    for (std::int64_t i = 0; i < 256; ++i) {
        quick += in_order.read(i * 4 * kib, 4 * kib);
        slow += here_and_there.read((i * 97 % 256) * 64 * kib + 4 * kib, 4 * kib);
    }
    EXPECT_LT(quick, milliseconds(25));
    EXPECT_GT(slow, seconds(3));
}

TEST(Device, reads_ahead_twice_as_far_each_time_and_only_what_is_asked_elsewhere) {
    DiskProfile profile = arm();
    profile.read_ahead = 128 * kib;
    Shelf shelf(profile);
    std::vector<std::int64_t> fetched;
    for (std::int64_t page = 0; page < 60; ++page) {
        const std::int64_t before = shelf.requests().read_bytes;
        shelf.read(page * 4 * kib, 4 * kib);
        const std::int64_t more = shelf.requests().read_bytes - before;
        if (more > 0) fetched.push_back(more / kib);
    }
    EXPECT_EQ(fetched, (std::vector<std::int64_t>{16, 32, 64, 128, 128}));
    const std::int64_t before = shelf.requests().read_bytes;
    shelf.read(8 * mib, 4 * kib);
    EXPECT_EQ(shelf.requests().read_bytes - before, 4 * kib);
}

TEST(Device, without_read_ahead_every_page_is_a_request) {
    DiskProfile profile = arm();
    profile.latency = milliseconds(2);
    Shelf shelf(profile);
    for (std::int64_t page = 0; page < 64; ++page) shelf.read(page * 4 * kib, 4 * kib);
    EXPECT_EQ(shelf.requests().reads, 64);
    EXPECT_EQ(shelf.device.counters().pages_missed, 64);
    shelf.read(8 * mib, 1 * mib);
    EXPECT_EQ(shelf.requests().reads, 64 + 256);
}

TEST(Device, a_file_in_pieces_costs_a_seek_for_each_of_them) {
    DiskProfile profile = arm();
    profile.read_ahead = 128 * kib;
    Shelf whole(profile);
    profile.piece = 4 * kib;
    Shelf pieces(profile);
    whole.read(4 * kib, 64 * kib);
    pieces.read(4 * kib, 64 * kib);
    EXPECT_EQ(whole.requests().seeks, 1);
    EXPECT_EQ(pieces.requests().seeks, pieces.requests().reads);
    EXPECT_GE(pieces.requests().seeks, 16);
}

TEST(Device, a_window_is_fetched_while_the_reader_works) {
    DiskProfile profile = arm();
    profile.read_ahead = 128 * kib;
    Shelf shelf(profile);
    shelf.read(0, 4 * kib);
    shelf.read(4 * kib, 4 * kib);  // the mark: the next window is on its way
    shelf.now = shelf.now + seconds(1);
    EXPECT_EQ(shelf.read(16 * kib, 4 * kib), Duration{});
}

TEST(Device, nothing_is_read_ahead_behind_the_end_of_a_file) {
    Device device(*disk_profile("hdd"));
    device.write(1, 0, 100);
    device.power_loss();
    device.read(Instant{}, 1, 0, 100);
    EXPECT_EQ(device.counters().requests.read_bytes, 4 * kib);
}

TEST(Device, content_leaves_the_cache_by_age_and_by_power_loss) {
    DiskProfile profile = *disk_profile("ssd");
    profile.page_cache = 2 * Device::extent_bytes;
    Device device(profile);
    const Instant start;
    device.write(1, 0, 3 * Device::extent_bytes);
    EXPECT_GT(device.read(start, 1, 0, 10), microseconds(100));
    EXPECT_LT(device.read(start + seconds(1), 1, 0, 10), microseconds(2));
    device.power_loss();
    EXPECT_GT(device.read(start + seconds(1), 1, 0, 10), microseconds(100));
}

TEST(Device, without_a_page_cache_every_read_goes_to_the_device) {
    DiskProfile profile = arm();
    profile.page_cache = 0;
    Shelf shelf(profile);
    shelf.read(0, 4 * kib);
    shelf.read(0, 4 * kib);
    EXPECT_EQ(shelf.requests().reads, 2);
}

TEST(Device, serves_one_sync_after_the_other) {
    Device device(arm());
    EXPECT_EQ(device.sync(Instant{}, 1 * mib), milliseconds(11));
    EXPECT_EQ(device.sync(Instant{}, 1 * mib), milliseconds(22));
    EXPECT_EQ(device.counters().syncs, 2);
    EXPECT_EQ(device.counters().sync_time, milliseconds(33));
}

TEST(Device, counts_what_it_did) {
    Shelf shelf(arm());
    shelf.read(0, 8 * kib);
    shelf.read(0, 8 * kib);
    shelf.device.sync(shelf.now, 4 * kib);
    const DeviceCounters counters = shelf.device.counters();
    EXPECT_EQ(counters.requests.reads, 1);
    EXPECT_EQ(counters.requests.read_bytes, 8 * kib);
    EXPECT_EQ(counters.requests.writes, 1);
    EXPECT_EQ(counters.requests.written_bytes, 4 * kib);
    EXPECT_EQ(counters.pages_hit, 2);
    EXPECT_EQ(counters.pages_missed, 2);
}

TEST(Device, the_slowest_device_slowed_down_a_million_times_ends_in_the_future) {
    DiskProfile profile = arm();
    profile.throughput = 1;
    Device device(profile);
    device.set_slowdown(Instant{}, 1'000'000);
    Duration wait;
    for (int i = 0; i < 1'000; ++i) wait = device.sync(Instant{}, 1'000 * mib);
    EXPECT_GT(wait, seconds(86'400));
}

}  // namespace
}  // namespace brokerscope::sim
