// The figures of runs, as an engineer knows them: what batches, disks, caches and copies do to
// them.

#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/session/inspect/figure_series.h"
#include "sim/tell/report/report_text.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <map>

namespace brokerscope::sim {
namespace {

scenario::Scenario load(const std::string& text, const std::vector<std::string>& sets = {}) {
    auto loaded = scenario::load(text, "f", {.variant = "", .sets = sets, .seed = {}});
    if (!loaded)
        for (const std::string& line : loaded.error().lines()) ADD_FAILURE() << line;
    return loaded ? std::move(*loaded) : scenario::Scenario{};
}

Report report(const std::string& text, const std::vector<std::string>& sets = {}) {
    sim::Run run(load(text, sets), {.record = false});
    run.finish();
    EXPECT_EQ(run.error(), "");
    return run.report();
}

std::int64_t figure(const Report& report, std::string_view name) {
    const auto found = find_metric(report.metrics, name);
    EXPECT_TRUE(found.has_value()) << name;
    return found.value_or(-1);
}

/// A second of 1000 records, and a consumer that keeps up.
const std::string steady = R"(scenario: steady
title: Steady
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients:
  shop: {producer: {linger.ms: 10}, send: {topic: orders, count: 1000, every: 1ms, size: 1000B}}
  billing: {consumer: {auto.offset.reset: earliest}, assign: [orders/0]}
expect: {}
)";
const std::string no_linger = "clients.shop.producer.\"linger.ms\"=0";

TEST(Figures, with_linger_there_are_fewer_requests_than_records) {
    const Report batched = report(steady);
    EXPECT_LT(figure(batched, "requests.produce"), 200);
    EXPECT_GE(figure(batched, "batch.records.p50"), 5);
    const Report single = report(steady, {no_linger});
    EXPECT_GT(figure(single, "requests.produce"), 3 * figure(batched, "requests.produce"));
    EXPECT_LT(figure(single, "produce.latency.p50"), figure(batched, "produce.latency.p50"));
    for (const Report& one : {batched, single}) {
        EXPECT_NEAR(static_cast<double>(figure(one, "produce.throughput")), 1'000, 20);
        EXPECT_NEAR(static_cast<double>(figure(one, "consume.throughput")), 1'000, 20);
    }
}

TEST(Figures, who_keeps_up_reads_from_memory) {
    const Report report = sim::report(steady);
    EXPECT_GT(figure(report, "page.cache.hits"), 200);
    EXPECT_EQ(figure(report, "page.cache.misses"), 0);
    EXPECT_EQ(figure(report, "device.reads"), 0);
}

/// A frame of the producer, into the page cache, out of it, and a frame for who reads.
TEST(Figures, copies_are_those_that_the_bytes_of_a_record_take) {
    EXPECT_EQ(figure(report(steady), "copies"), 4);
    EXPECT_EQ(figure(report(steady, {"clients.billing=null"}), "copies"), 2);
    EXPECT_EQ(figure(report(steady, {"cluster.cpu.copies=four"}), "copies"), 10)
        << "each frame counts four";
    EXPECT_EQ(figure(report(steady, {"cluster.brokers=3",
                                     "cluster.topics.orders.\"replication.factor\"=3"}),
                     "copies"),
              10)
        << "two followers read, and write";
}

/// 8 MB that lie on a disk alone, because the memory of the machine holds only one.
std::string read_late(int partitions) {
    return fmt::format(R"(scenario: late
title: Late
cluster:
  brokers: 1
  disk: {{profile: {{like: hdd, page.cache: 1MiB}}}}
  topics: {{orders: {{partitions: {0}}}}}
clients:
  shop: {{send: {{topic: orders, count: 8000, every: 100us, size: 1000B, key: "{{n}}"}}}}
  billing:
    start: 60s
    consumer: {{auto.offset.reset: earliest, max.partition.fetch.bytes: 64KiB}}
    assign: [{1}]
expect: {{}}
)",
                       partitions, [&] {
                           std::string all;
                           for (int i = 0; i < partitions; ++i)
                               all += fmt::format("{}orders/{}", i == 0 ? "" : ", ", i);
                           return all;
                       }());
}

TEST(Figures, a_disk_seeks_between_partitions_and_not_along_one) {
    const Report along = report(read_late(1));
    const Report between = report(read_late(20));
    EXPECT_GT(figure(along, "device.reads"), 50);
    EXPECT_GT(figure(along, "device.reads.bytes"), 7'000'000);
    EXPECT_GT(figure(between, "disk.seeks"), 4 * figure(along, "disk.seeks"));
    EXPECT_LT(4 * figure(between, "consume.throughput"), 3 * figure(along, "consume.throughput"));
}

TEST(Figures, who_samples_them_changes_nothing) {
    const scenario::Scenario scenario = load(steady);
    sim::Run plain(scenario);
    plain.finish();
    sim::Run sampled(scenario);
    std::map<std::pair<std::string, std::string>, std::int64_t> last;
    std::int64_t told = 0;
    core::Instant before{INT64_MIN};
    FigureSeries series(sampled, [&](const Sample& sample) {
        EXPECT_GE(sample.time, before);
        before = sample.time;
        ++told;
        last[{std::string(sample.node), std::string(sample.name)}] = sample.value;
    });
    series.finish(core::milliseconds(10), [] { return true; });
    EXPECT_EQ(sampled.recorder().hash(), plain.recorder().hash());
    EXPECT_GT(told, 100);
    EXPECT_EQ((last[{"shop", "acked"}]), 1'000);
    const Report report = plain.report();
    for (const auto& [name, value] : report.metrics) EXPECT_EQ((last[{"", name}]), value) << name;
}

const std::string compared = steady.substr(0, steady.find("expect:")) + R"(expect:
  compare: [{metric: requests.produce, variant: no-linger, at.most: 0.5x}]
variants:
  - {name: no-linger, set: {'clients.shop.producer."linger.ms"': 0}}
)";

TEST(Comparison, holds_a_figure_against_that_of_a_variant) {
    const Report holds = report(compared);
    EXPECT_EQ(holds.verdict, RunVerdict::as_expected);
    ASSERT_EQ(holds.figures.size(), 1u);
    EXPECT_EQ(holds.figures[0].scope, "0.5x no-linger");
    ASSERT_EQ(holds.beside.size(), 1u);
    EXPECT_EQ(holds.beside[0].here, holds.figures[0].found);
    EXPECT_EQ(holds.beside[0].there / 2, holds.figures[0].expected.value);
    EXPECT_THAT(to_text(holds, "en", false, true),
                testing::HasSubstr("no-linger  Produce requests"));
    const Report fails = report(compared, {no_linger});
    EXPECT_EQ(fails.verdict, RunVerdict::not_as_expected) << "now both have none";
    EXPECT_EQ(fails.figures[0].expected.value, fails.figures[0].found / 2);
}

/// A variant without expectations of its own has those of the story.
TEST(Comparison, of_a_variant_with_itself_is_left_out) {
    const auto variant =
        scenario::load(compared, "f", {.variant = "no-linger", .sets = {}, .seed = {}});
    ASSERT_TRUE(variant.has_value());
    EXPECT_TRUE(variant->expect.compare.empty());
}

}  // namespace
}  // namespace brokerscope::sim
