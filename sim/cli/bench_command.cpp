// bench: the product's own benchmarks as a table. Ratios are of runs in one process, a slice of
// each in turn; each figure is the median of several.

#include "sim/cli/bench/growth.h"
#include "sim/cli/bench/log_bench.h"
#include "sim/cli/bench/phold.h"
#include "sim/cli/bench/view_bench.h"
#include "sim/cli/command.h"
#include "sim/platform/crew.h"
#include "sim/platform/files.h"
#include "sim/platform/system.h"
#include "sim/run/ending/disk_audit.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/session/library.h"
#include "sim/tell/report/report_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <memory>

namespace brokerscope::sim::cli {

namespace {

constexpr std::string_view batched_scenario = R"(
scenario: bench-batched
title: One producer at full speed
group: performance
duration: 60s
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {partitions: 1, replication.factor: 3}}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 1000000, size: 100B, start: 1s}
  billing: {consumer: {auto.offset.reset: earliest}, assign: [orders/0]}
expect: {acked: 1000000, polled: 1000000, lost-acked: 0}
)";

constexpr std::string_view unbatched_scenario = R"(
scenario: bench-unbatched
title: One record at a time
group: performance
duration: 5min
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {partitions: 1, replication.factor: 3}}
clients:
  shop:
    producer: {acks: all, linger.ms: 0}
    send: {topic: orders, rate: 100/s, size: 100B, from: 1s, to: 61s}
  billing: {consumer: {auto.offset.reset: earliest}, assign: [orders/0]}
expect: {acked: 6000, polled: 6000, lost-acked: 0}
)";

constexpr std::string_view group_scenario = R"(
scenario: bench-group
title: Three members share a topic and commit what they have processed
group: performance
duration: 60s
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {partitions: 3, replication.factor: 3}}
clients:
  shop:
    producer: {acks: all}
    send: {topic: orders, count: 1000000, size: 100B, start: 1s}
  billing:
    instances: 3
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders]
    process: {commit: after}
expect: {acked: 1000000, polled: 1000000, lost-acked: 0, commit-ahead: 0}
)";

/// As a person writes it: nothing is said of settings, and every check is on.
constexpr std::string_view plain_scenario = R"(
scenario: bench-plain
title: One million records
cluster: {brokers: 3, topics: {orders: {partitions: 1, replication.factor: 3}}}
clients:
  shop:
    producer: {}
    send: {topic: orders, count: 1000000, size: 100B}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: [orders]
    process: {}
expect: {acked: 1000000, processed: 1000000}
)";

scenario::Scenario load_bench(std::string_view text) {
    auto loaded = scenario::load(text, "bench");
    ASSERT(loaded.has_value(), loaded ? "" : loaded.error().lines().front());
    return std::move(*loaded);
}

/// Takes one row of the results.
using AddRow =
    std::function<void(std::string_view name, std::string_view result, std::string_view target)>;

std::int64_t median(std::vector<std::int64_t> values) {
    std::ranges::sort(values);
    return values[values.size() / 2];
}

std::string millions(std::uint64_t per_second) {
    return fmt::format("{:.2f} M/s", static_cast<double>(per_second) / 1e6);
}

void bench_kernel(const AddRow& row) {
    for (const std::uint64_t pending : {std::uint64_t{10'000}, std::uint64_t{1'000'000}}) {
        std::vector<std::int64_t> kernel, radix, heap, ratio;
        for (int round = 0; round < 5; ++round) {
            const PholdOptions options{.pending = pending, .events = 2'000'000};
            const auto speed = [&](PholdSet set) {
                return static_cast<std::int64_t>(
                    run_phold(set, options, platform::cpu_ns).events_per_second());
            };
            kernel.push_back(speed(PholdSet::kernel));
            radix.push_back(speed(PholdSet::radix_heap));
            heap.push_back(speed(PholdSet::binary_heap));
            ratio.push_back(kernel.back() * 1000 / std::max<std::int64_t>(radix.back(), 1));
        }
        const auto speed_of = [](const std::vector<std::int64_t>& values) {
            return millions(static_cast<std::uint64_t>(median(values)));
        };
        row(fmt::format("kernel, PHOLD, {} pending", pending), speed_of(kernel), "");
        row("  bare radix heap", speed_of(radix), "");
        row("  std::priority_queue", speed_of(heap), "");
        row("  kernel / bare radix heap",
            fmt::format("{:.2f}", static_cast<double>(median(ratio)) / 1000), "at least 0.70");
    }
}

void bench_batched(const AddRow& row) {
    const scenario::Scenario scenario = load_bench(batched_scenario);
    std::vector<std::int64_t> speeds;
    std::vector<std::int64_t> audits;  // thousandths of the run
    for (int round = 0; round < 3; ++round) {
        const std::int64_t began = platform::cpu_ns();
        Run run(scenario);
        run.finish([] { return !was_interrupted(); });
        const std::int64_t ns = platform::cpu_ns() - began;
        const Report report = run.report();
        ASSERT(was_interrupted() || report.verdict == RunVerdict::as_expected,
               "the benchmark's own scenario does not hold");
        speeds.push_back(report.counts.polled * 1'000'000 / (ns / 1000));
        // A second time, alone: the run's own end did it once.
        const std::int64_t audit_began = platform::cpu_ns();
        (void)audit_disks(run.world(), scenario, run.invariants());
        audits.push_back((platform::cpu_ns() - audit_began) * 1000 / ns);
    }
    row("cluster, batched, records",
        fmt::format("{:.0f} k/s", static_cast<double>(median(speeds)) / 1000), "at least 600 k/s");
    row("  final disk audit", fmt::format("{:.1f} %", static_cast<double>(median(audits)) / 10),
        "of the run");
}

void bench_group(const AddRow& row) {
    const scenario::Scenario scenario = load_bench(group_scenario);
    std::vector<std::int64_t> times;
    for (int round = 0; round < 3; ++round) {
        const std::int64_t began = platform::cpu_ns();
        Run run(scenario);
        run.finish([] { return !was_interrupted(); });
        times.push_back(platform::cpu_ns() - began);
        ASSERT(was_interrupted() || run.report().verdict == RunVerdict::as_expected,
               "the benchmark's own scenario does not hold");
    }
    row("3-member group, 1 M records",
        fmt::format("{:.2f} s", static_cast<double>(median(times)) / 1e9), "under 2.5 s");
}

/// All that `brokerscope run` does, from the text to the report: its time, and its memory at the
/// peak. In a process of its own, which has no memory of other benchmarks.
void bench_plain(const AddRow& row) {
    const auto work = [](std::uint64_t) {
        const std::int64_t began = platform::cpu_ns();
        Run run(load_bench(plain_scenario));
        run.finish();
        const Report report = run.report();
        const std::string text = to_text(report, "en", false, false);
        ASSERT(report.verdict == RunVerdict::as_expected && !text.empty(),
               "the benchmark's own scenario does not hold");

        return fmt::format("{} {}", platform::cpu_ns() - began, platform::peak_memory() / 1024);
    };
    std::vector<std::int64_t> times, peaks;
    do_apart(3, 1, work, [&](const PieceDone* done) {
        if (done == nullptr) return !was_interrupted();
        ASSERT(!done->died, done->text);
        const std::size_t space = done->text.find(' ');
        times.push_back(std::stoll(done->text));
        peaks.push_back(std::stoll(done->text.substr(space)));
        return !was_interrupted();
    });
    if (was_interrupted()) return;
    row("run and report, 1 M records",
        fmt::format("{:.2f} s, {} MB", static_cast<double>(median(times)) / 1e9,
                    median(peaks) * 1024 / 1'000'000),
        "under 1.5 s and 300 MB");
}

void bench_unbatched(const AddRow& row) {
    const scenario::Scenario scenario = load_bench(unbatched_scenario);
    std::vector<std::int64_t> factors;
    for (int round = 0; round < 5; ++round) {
        const core::Duration time = core::seconds(61);
        const std::int64_t began = platform::cpu_ns();
        Run run(scenario);
        run.run_until(core::Instant{0} + time);
        factors.push_back((time + core::seconds(10)).ns / (platform::cpu_ns() - began));
    }
    row("cluster, unbatched, virtual / real", fmt::format("{} x", median(factors)),
        "at least 100 x");
}

/// One story that runs in three modes side by side, and the processor time of each.
struct SideBySide {
    std::unique_ptr<Run> bare, recorded, checked;
    std::int64_t bare_ns = 0;
    std::int64_t recorded_ns = 0;
    std::int64_t checked_ns = 0;
};

/// Each mode goes a slice in turn: what else the machine does meanwhile slows all alike. All do the
/// same work in the world, up to the same instant.
SideBySide run_side_by_side(const scenario::Scenario& scenario, core::Duration time) {
    constexpr std::int64_t slices = 16;
    SideBySide runs{
        .bare = std::make_unique<Run>(scenario, RunOptions{.record = false, .run_checks = false}),
        .recorded = std::make_unique<Run>(scenario, RunOptions{.run_checks = false}),
        .checked = std::make_unique<Run>(scenario)};
    const auto run_slice = [](Run& run, core::Instant until) {
        const std::int64_t began = platform::cpu_ns();
        run.run_until(until);
        return platform::cpu_ns() - began;
    };
    for (std::int64_t slice = 1; slice <= slices; ++slice) {
        const core::Instant until{time.ns * slice / slices};
        runs.bare_ns += run_slice(*runs.bare, until);
        runs.recorded_ns += run_slice(*runs.recorded, until);
        runs.checked_ns += run_slice(*runs.checked, until);
    }
    return runs;
}

void bench_recording(const AddRow& row) {
    struct Load {
        std::string_view name;
        scenario::Scenario scenario;
        core::Duration time;
        int rounds;
    };
    const Load loads[] = {{"batched", load_bench(batched_scenario), core::seconds(20), 5},
                          {"unbatched", load_bench(unbatched_scenario), core::seconds(61), 25}};
    for (const Load& load : loads) {
        std::vector<std::int64_t> recording, all, bytes;
        for (int round = 0; round < load.rounds && !was_interrupted(); ++round) {
            const SideBySide runs = run_side_by_side(load.scenario, load.time);
            recording.push_back((runs.recorded_ns - runs.bare_ns) * 1000 / runs.recorded_ns);
            all.push_back((runs.checked_ns - runs.bare_ns) * 1000 / runs.checked_ns);
            const Recorder& recorder = runs.checked->recorder();
            bytes.push_back(
                static_cast<std::int64_t>(recorder.store().bytes() * 10 / recorder.event_count()));
        }
        if (was_interrupted()) return;
        const auto tenths = [](const std::vector<std::int64_t>& values) {
            return static_cast<double>(median(values)) / 10;
        };
        row(fmt::format("recording and hash, {}", load.name),
            fmt::format("{:.1f} %", tenths(recording)), "at most 15 % of a run");
        row("  with all checks and invariants", fmt::format("{:.1f} %", tenths(all)),
            "at most 35 %");
        row("  trace size, bytes per event", fmt::format("{:.1f}", tenths(bytes)), "at most 64");
    }
}

void bench_view(const AddRow& row) {
    Run run(load_bench(unbatched_scenario));
    run.run_until(core::Instant{0} + core::seconds(61));
    run.recorder().finish();
    std::vector<std::int64_t> speeds;
    for (int round = 0; round < 7; ++round) {
        const std::int64_t began = platform::cpu_ns();
        const std::uint64_t events = bench_fold(run.recorder().store());
        speeds.push_back(static_cast<std::int64_t>(events) * 1'000'000 /
                         std::max<std::int64_t>((platform::cpu_ns() - began) / 1000, 1));
    }
    row("cluster view, events applied", millions(static_cast<std::uint64_t>(median(speeds))),
        "at least 5 M/s");
}

/// The fastest of three runs, with its report.
struct GrowthCost final : trace::EventSink {
    explicit GrowthCost(const GrowthSize& size) {
        const scenario::Scenario scenario = load_bench(growth_scenario(size));
        for (int round = 0; round < 3 && !was_interrupted(); ++round) {
            messages = 0;
            const std::int64_t began = platform::cpu_ns();
            Run run(scenario, {.store_trace = false, .listener = this});
            run.finish();
            const Report report = run.report();
            ASSERT(report.verdict == RunVerdict::as_expected);
            ms = std::min(ms, static_cast<double>(platform::cpu_ns() - began) / 1e6);
            events = report.events;
        }
    }
    void on_event(const trace::Event& event) override {
        if (std::holds_alternative<trace::MessageSent>(event.payload)) ++messages;
    }

    double ms = 1e9;
    std::uint64_t messages = 0, events = 0;
};

void bench_growth(const AddRow& row) {
    for (const GrowthCase& one : growth_cases) {
        const GrowthCost small(one.small), large(one.large);
        if (was_interrupted()) return;
        row(fmt::format("10 x {}", one.name),
            fmt::format("{:.0f} to {:.0f} ms, {:.1f} x", small.ms, large.ms, large.ms / small.ms),
            "at most 12 x");
        row("  messages", fmt::format("{} to {}", small.messages, large.messages), "");
        row("  events", fmt::format("{} to {}", small.events, large.events), "");
    }
}

void bench_library(const AddRow& row) {
    const std::int64_t began = platform::cpu_ns();
    int runs = 0;
    for (const LibraryEntry& entry : list_library(library_folder())) {
        if (was_interrupted()) return;
        const auto story = scenario::load_file(entry.path);
        if (!story) continue;
        std::vector<std::string> variants{""};
        for (const scenario::VariantInfo& variant : story->variants)
            variants.push_back(variant.name);
        for (const std::string& variant : variants) {
            auto loaded = scenario::load_file(entry.path, {.variant = variant});
            Run run(std::move(*loaded));
            run.finish();
            (void)run.report();
            ++runs;
        }
    }
    row(fmt::format("scenario library, {} runs", runs),
        fmt::format("{:.2f} s", static_cast<double>(platform::cpu_ns() - began) / 1e9),
        "under 2 s");
}

/// Makes real files, in the folder for what is temporary.
void bench_real_log(const AddRow& row) {
    const std::string folder =
        platform::create_unique_folder(platform::temporary_folder() + "/brokerscope-");
    if (folder.empty()) {
        report_problem("cannot create a directory in " + platform::temporary_folder());
        return;
    }
    std::vector<std::int64_t> follower, leader, tail;  // thousandths of the plain system call
    const auto share = [](std::int64_t plain, std::int64_t ours) { return plain * 1000 / ours; };
    for (int round = 0; round < 7 && (round == 0 || !was_interrupted()); ++round) {
        const LogBenchResult times = bench_log(folder, platform::thread_cpu_ns);
        follower.push_back(share(times.raw_write_ns, times.follower_ns));
        leader.push_back(share(times.raw_write_ns, times.leader_ns));
        tail.push_back(share(times.raw_read_ns, times.tail_read_ns));
    }
    const auto ratio = [](const std::vector<std::int64_t>& values) {
        return fmt::format("{:.2f}", static_cast<double>(median(values)) / 1000);
    };
    row("log append / raw write", "", "");
    row("  follower, 64 KiB batches", ratio(follower), "at least 0.80");
    row("  leader, with validation", ratio(leader), "at least 0.65");
    row("log tail read / raw read", ratio(tail), "at least 0.90");
    for (const std::size_t bytes : {std::size_t{100}, std::size_t{1024}}) {
        std::vector<std::int64_t> log, leveldb;
        for (int round = 0; round < 3 && (round == 0 || !was_interrupted()); ++round) {
            const WriterBenchResult times = bench_writers(folder, bytes, platform::thread_cpu_ns);
            log.push_back(times.records * 1'000'000 / (times.log_ns / 1000));
            if (times.leveldb_ns)
                leveldb.push_back(times.records * 1'000'000 / (*times.leveldb_ns / 1000));
        }
        row(fmt::format("  {}-byte records, 100 per batch", bytes),
            millions(static_cast<std::uint64_t>(median(log))), "more than LevelDB");
        if (!leveldb.empty())
            row("  LevelDB", millions(static_cast<std::uint64_t>(median(leveldb))), "");
    }
    std::filesystem::remove_all(folder);
}

struct Benchmark {
    std::string_view name;
    void (*run)(const AddRow&);
};
constexpr Benchmark benchmarks[] = {{"plain", bench_plain},         {"kernel", bench_kernel},
                                    {"batched", bench_batched},     {"group", bench_group},
                                    {"unbatched", bench_unbatched}, {"recording", bench_recording},
                                    {"view", bench_view},           {"library", bench_library},
                                    {"log", bench_real_log},        {"growth", bench_growth}};

void run_benchmarks(const Common& common, const std::string& only) {
    auto rows = nlohmann::ordered_json::array();
    for (const Benchmark& benchmark : benchmarks) {
        if ((!only.empty() && only != benchmark.name) || was_interrupted()) continue;
        benchmark.run([&](std::string_view name, std::string_view result, std::string_view target) {
            if (!common.json) {
                print(fmt::format("{:<34} {:>28}   {}\n", name, result, target));
                (void)flush_output();
            } else if (!result.empty()) {
                rows.push_back({{"benchmark", benchmark.name},
                                {"name", name.substr(name.find_first_not_of(' '))},
                                {"result", result},
                                {"target", target}});
            }
        });
    }
    if (common.json) print_document({{"interrupted", was_interrupted()}, {"results", rows}});
}

}  // namespace

void add_bench(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("bench", "Benchmark Brokerscope itself");
    auto name = std::make_shared<std::string>();
    std::vector<std::string> names;
    for (const Benchmark& benchmark : benchmarks) names.emplace_back(benchmark.name);
    command->add_option("NAME", *name, "Run only this benchmark")->check(CLI::IsMember(names));
    command->callback([&common, &exit, name] {
        const std::string why = *name == "library" || name->empty() ? why_no_library() : "";
        if (!why.empty()) {
            report_problem(why);
            exit = exit_bad_input;
            return;
        }
        exit = exit_ok;
        run_benchmarks(common, *name);
    });
}

}  // namespace brokerscope::sim::cli
