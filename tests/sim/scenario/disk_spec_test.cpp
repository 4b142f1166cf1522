#include "sim/scenario/disk_spec.h"

#include "sim/scenario/format/schema.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "tests/sim/scenario/files.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::scenario {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using Part = Disk::Part;

std::expected<Scenario, Diagnostics> load_disk(const std::string& disk,
                                               const LoadOptions& options = {}) {
    return load(with("cluster:\n", "cluster:\n  disk: " + disk + "\n"), "f", options);
}

Disk disk_of(const std::string& text, const LoadOptions& options = {}) {
    const auto loaded = load_disk(text, options);
    if (!loaded) {
        ADD_FAILURE() << loaded.error().lines().front();
        return {};
    }
    // What is written reads back the same.
    const auto again = load(to_yaml(*loaded), "f");
    EXPECT_TRUE(again && again->cluster == loaded->cluster) << to_yaml(*loaded);
    return loaded->cluster.disk;
}

std::string refusal(const std::string& text) {
    const auto loaded = load_disk(text);
    return loaded ? "none" : loaded.error().lines().front();
}

TEST(DiskSpec, a_word_is_a_profile) {
    EXPECT_EQ(disk_of("hdd"), Disk{.profile = Disk::Profile::hdd});
    EXPECT_EQ(disk_of("{profile: nvme}"), Disk{.profile = Disk::Profile::nvme});
    EXPECT_EQ(disk_of("{profile: {like: hdd}}"), Disk{.profile = Disk::Profile::hdd});
}

TEST(DiskSpec, a_map_has_the_parts_that_differ) {
    const Disk disk = disk_of(
        "{profile: {seek: 4ms, throughput: 150MB/s, page.cache: 1GiB, read.ahead: 128KiB, "
        "writeback: 5s}}");
    EXPECT_EQ(disk.profile, Disk::Profile::ssd);
    EXPECT_THAT(
        disk.changed,
        ElementsAre(std::pair{Part::seek, 4'000'000}, std::pair{Part::throughput, 150'000'000},
                    std::pair{Part::page_cache, 1 << 30}, std::pair{Part::read_ahead, 128 * 1024},
                    std::pair{Part::writeback, 5'000'000'000}));
}

TEST(DiskSpec, each_part_can_be_switched_off) {
    const Disk disk = disk_of(
        "{profile: {like: hdd, latency: off, seek: off, rotation: 0, throughput: off, pieces: off, "
        "page.cache: off, read.ahead: 0, writeback: off, dirty.background: off, dirty.limit: 0%}}");
    EXPECT_EQ(disk.changed.size(), 10u);
    for (const auto& [part, value] : disk.changed) EXPECT_EQ(value, 0);
}

TEST(DiskSpec, a_path_sets_one_part_whatever_the_file_has) {
    const Disk wanted{.profile = Disk::Profile::hdd, .changed = {{Part::seek, 0}}};
    const LoadOptions options{.sets = {"cluster.disk.profile.seek=off"}};
    EXPECT_EQ(disk_of("hdd", options), wanted);
    EXPECT_EQ(disk_of("{profile: hdd}", options), wanted);
    EXPECT_EQ(disk_of("{profile: {like: hdd, seek: 1ms}}", options), wanted);
}

TEST(DiskSpec, a_broker_may_have_its_own) {
    const auto loaded = load(with("brokers: 3",
                                  "brokers: [{id: broker-1, disk: {profile: {seek: "
                                  "1ms}}}, {id: broker-2}, {id: broker-3}]"),
                             "f");
    ASSERT_TRUE(loaded) << loaded.error().lines().front();
    EXPECT_EQ(loaded->cluster.brokers[0].disk.changed.at(Part::seek), 1'000'000);
    EXPECT_EQ(loaded->cluster.brokers[1].disk, Disk{});
    EXPECT_EQ(load(to_yaml(*loaded), "f")->cluster, loaded->cluster);
}

TEST(DiskSpec, what_cannot_work_is_refused_with_its_place_and_a_way_out) {
    EXPECT_EQ(refusal("{profile: {throughput: 0}}"),
              "f:4:32: \"0\" is not a bandwidth such as 10MB/s; write \"off\" to disable it");
    EXPECT_EQ(refusal("{profile: {pieces: 5000B}}"),
              "f:4:28: pieces: must be a multiple of 4KiB, or off");
    EXPECT_EQ(refusal("{profile: {page.cache: 64KiB, read.ahead: 128KiB}}"),
              "f:4:51: read.ahead: 128KiB does not fit in a page cache of 64KiB; decrease "
              "read.ahead or increase page.cache");
    EXPECT_THAT(refusal("{profile: {page.cache: 4KiB}}"), HasSubstr("at least 64KiB, or off"));
    EXPECT_THAT(refusal("{profile: {seek: 2d}}"), HasSubstr("seek: must be at most 1d, found 2d"));
    EXPECT_THAT(refusal("{profile: {dirty.background: 30%, dirty.limit: 20%}}"),
                HasSubstr("must be less than dirty.limit"));
    EXPECT_THAT(refusal("{profile: {sek: 4ms}}"), HasSubstr("did you mean \"seek\""));
    EXPECT_THAT(refusal("{profile: {like: floppy}}"), HasSubstr("hdd, ssd, nvme, memory, none"));
}

TEST(DiskSpec, the_schema_has_its_parts) {
    EXPECT_THAT(json_schema(), HasSubstr("\"dirty.background\""));
}

}  // namespace
}  // namespace brokerscope::sim::scenario
