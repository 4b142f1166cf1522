// A broker's disk at moments of a recorded run.

#include "sim/session/inspect/disk_look.h"

#include "core/base/random.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/session/inspect/log_on_disk.h"
#include "sim/session/library.h"

#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

using core::milliseconds;

scenario::Scenario power_cut(const std::string& variant) {
    return *scenario::load_file(*find_scenario("disk-power-all"),
                                {.variant = variant, .sets = {}, .seed = {}});
}

/// Looks at the first broker's disk at any time of a run.
class Looker {
public:
    explicit Looker(const std::shared_ptr<const Recording>& recording)
        : look_(recording), reader_(recording->store()) {}

    DiskView at(core::Instant time) {
        const std::size_t behind = reader_.lower_bound(time + core::nanoseconds(1));
        const auto view = look_.at({"broker-1", {"orders", 0}}, reader_.at(behind - 1).id, time);
        EXPECT_TRUE(view);
        return *view;
    }

private:
    DiskLook look_;
    TraceReader reader_;
};

core::Instant instant(std::int64_t ms) { return core::Instant{} + milliseconds(ms); }

TEST(DiskLook, ten_orders_are_in_memory_and_five_on_the_disk_when_the_power_fails) {
    const auto recording = Recording::make(power_cut("power"));
    Looker disk(recording);
    const DiskView written = disk.at(instant(500));
    ASSERT_EQ(written.close_up.batches.size(), 5u);
    EXPECT_EQ(written.segments.back().synced, 0);
    const DiskView flushed = disk.at(instant(950));
    EXPECT_EQ(flushed.segments.back().synced, flushed.segments.back().size);
    const DiskView before = disk.at(instant(1'900));
    ASSERT_EQ(before.close_up.batches.size(), 10u);
    EXPECT_EQ(before.segments.back().synced, flushed.segments.back().size);
    const DiskView after = disk.at(instant(2'500));
    ASSERT_EQ(after.close_up.batches.size(), 5u);
    EXPECT_FALSE(after.close_up.batches.front().in_memory) << "the machine has no power";

    Looker killed(Recording::make(power_cut("killed")));
    EXPECT_EQ(killed.at(instant(2'500)).close_up.batches.size(), 10u);
}

TEST(DiskLook, whoever_goes_to_and_fro_sees_what_is_there) {
    const auto recording = Recording::make(power_cut("power"));
    Looker wanders(recording);
    core::RandomStream random(3);
    for (int i = 0; i < 25; ++i) {
        const core::Instant time{static_cast<std::int64_t>(
            random.below(static_cast<std::uint64_t>(recording->end().ns)))};
        EXPECT_EQ(wanders.at(time), Looker(recording).at(time)) << time.ns;
    }
}

TEST(DiskLook, its_charts_go_on_behind_an_act) {
    const auto base = Recording::make(power_cut("power"));
    const auto acted = Recording::act(*base, instant(777), {scenario::Heal{}});
    EXPECT_GT(Looker(acted).at(instant(1'900)).samples.back().time, instant(1'800));
    EXPECT_EQ(Looker(acted).at(instant(776)).time, instant(776));
}

TEST(DiskLook, each_event_of_one_input_has_its_own_state) {
    // A record is written and synced in one input: between the two it is only in memory.
    const auto recording = Recording::make(power_cut("flushed"));
    TraceReader reader(recording->store());
    DiskLook look(recording);
    const DiskPlace place{"broker-1", {"orders", 0}};
    int appended = 0;
    for (std::size_t i = reader.lower_bound(core::Instant{}); i < reader.size(); ++i) {
        const trace::Event event = reader.at(i);
        if (!std::holds_alternative<trace::BatchAppended>(event.payload)) continue;
        if (reader.names().text(event.node) != "broker-1") continue;
        if (++appended > 3) break;
        const auto view = look.at(place, event.id, event.time);
        ASSERT_TRUE(view);
        if (view->segments.empty()) continue;
        EXPECT_LT(view->segments.back().synced, view->segments.back().size);
    }
    EXPECT_GT(appended, 3);
}

TEST(DiskLook, a_run_that_is_looked_at_stays_the_same) {
    const auto hash_of = [](bool looks) {
        sim::Run run(power_cut("power"), {.store_trace = false, .run_checks = false, .edits = {}});
        while (run.step())
            if (looks && run.inputs() % 7 == 0)
                (void)look_at(run.world().disk(run.world().node("broker-1"), "orders-0"),
                              "orders-0", Sought{.offset = core::Offset{3}, .time = {}});
        return run.recorder().hash();
    };
    EXPECT_EQ(hash_of(true), hash_of(false));
}

TEST(DiskLook, an_offset_and_a_time_are_told_apart) {
    const core::WallTime time_zero{1'000'000};
    EXPECT_EQ(parse_sought("4711", time_zero)->offset, core::Offset{4711});
    EXPECT_EQ(parse_sought("3.2s", time_zero)->time, core::WallTime{1'003'200});
    for (const char* wrong : {"", "soon", "-1", "3.2"})
        EXPECT_FALSE(parse_sought(wrong, time_zero)) << wrong;
}

}  // namespace
}  // namespace brokerscope::sim
