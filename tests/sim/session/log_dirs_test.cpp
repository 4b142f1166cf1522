// Brokers with several log directories, each on a disk of its own, of which one fails.

#include "sim/judge/verdict/report.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/tell/report/report_text.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <memory>

namespace brokerscope::sim {
namespace {

class Failures final : public trace::EventSink {
public:
    explicit Failures(World& world) : world_(world) { world.subscribe(*this); }
    ~Failures() override { world_.unsubscribe(*this); }
    void on_event(const trace::Event& event) override {
        if (const auto* failed = std::get_if<trace::LogDirFailed>(&event.payload))
            directories.push_back(*failed);
        offline += std::holds_alternative<trace::ReplicaOffline>(event.payload) ? 1 : 0;
    }

    std::vector<trace::LogDirFailed> directories;
    int offline = 0;

private:
    World& world_;
};

/// Six partitions with three copies each, so that every directory of every broker has some.
scenario::Scenario with_disks(std::string_view settings, std::string_view fault) {
    auto loaded = scenario::load(fmt::format(R"(scenario: disks
title: One of several disks fails
cluster:
  brokers: 3
  config: {{min.insync.replicas: 2, {}}}
  topics: {{orders: {{partitions: 6, replication.factor: 3, config: {{flush.messages: 1}}}}}}
clients:
  shop: {{producer: {{acks: all}}, send: {{topic: orders, key: "c-{{n % 20}}", count: 200, every: 10ms}}}}
  billing: {{consumer: {{group.id: billing}}, subscribe: orders, process: {{}}}}
faults: [{}]
expect: {{guarantee: none, lost-acked: 0}}
)",
                                             settings, fault),
                                 "disks.yaml");
    EXPECT_TRUE(loaded.has_value()) << loaded.error().lines().front();
    return std::move(*loaded);
}
constexpr std::string_view three = "log.dirs: \"/data/1,/data/2,/data/3\"";

TEST(LogDirectories, one_disk_fails_and_the_broker_goes_on) {
    for (const char* fault : {"disk.error: {node: broker-1, log.dir: /data/2, operation: write}",
                              "disk.error: {node: broker-1, log.dir: /data/2, operation: sync}",
                              "disk.full: {node: broker-1, log.dir: /data/2}"}) {
        sim::Run run(with_disks(three, fmt::format("{{at: 500ms, do: {{{}}}, for: 3s}}", fault)));
        const Failures failures(run.world());
        run.run_until(core::Instant{} + core::seconds(2));
        ASSERT_EQ(failures.directories.size(), 1u) << fault;
        EXPECT_EQ(run.world().names().text(failures.directories.front().directory), "data/2");
        EXPECT_FALSE(failures.directories.front().halts);
        EXPECT_EQ(run.world().incarnation(run.world().node("broker-1")), 1) << "it lives";
        EXPECT_GE(failures.offline, 2);
        run.finish();
        const Report report = run.report();
        EXPECT_EQ(report.verdict, RunVerdict::as_expected) << to_text(report, "en", false, false);
        EXPECT_EQ(report.counts.acked, 200);
        EXPECT_EQ(run.world().incarnation(run.world().node("broker-1")), 2)
            << "with a good disk it is started again, to use it";
    }
}

TEST(LogDirectories, without_the_disk_of_the_metadata_a_broker_halts) {
    const std::string_view fault =
        "{at: 500ms, do: {disk.error: {node: broker-1, log.dir: /data/1}}, for: 3s}";
    for (const bool is_elsewhere : {false, true}) {
        const std::string settings =
            std::string(three) + (is_elsewhere ? ", metadata.log.dir: /data/3" : "");
        sim::Run run(with_disks(settings, fault));
        const Failures failures(run.world());
        run.finish();
        ASSERT_EQ(failures.directories.size(), 1u);
        EXPECT_EQ(failures.directories.front().halts, !is_elsewhere);
        EXPECT_EQ(run.report().verdict, RunVerdict::as_expected);
    }
}

TEST(LogDirectories, all_disks_of_a_machine_are_hit_where_none_is_named) {
    sim::Run run(with_disks(three,
                            "{at: 500ms, do: {power-loss: {node: broker-1, keep: none}}, for: 1s},"
                            "{at: 3s, do: {disk.error: broker-2}, for: 1s}"));
    const Failures failures(run.world());
    run.finish();
    EXPECT_EQ(run.report().verdict, RunVerdict::as_expected)
        << to_text(run.report(), "en", false, false);
    ASSERT_FALSE(failures.directories.empty());
    EXPECT_TRUE(failures.directories.back().halts);
}

}  // namespace
}  // namespace brokerscope::sim
