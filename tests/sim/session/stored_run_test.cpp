// What a trace file says of its run is what the run said of itself.

#include "sim/session/stored_run.h"
#include "sim/run/run.h"
#include "sim/session/library.h"
#include "sim/session/recording.h"
#include "sim/session/replay.h"
#include "sim/session/version.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

#include <fstream>
#include <iterator>

namespace brokerscope::sim {
namespace {

using testing::HasSubstr;

/// Runs a scenario of the library, up to a time if one is given, and reads its trace back.
StoredRun stored(const std::string& id, core::Instant until, std::string* report = nullptr,
                 std::uint64_t told_seed = 1) {
    const std::string path = *find_scenario(id);
    std::ifstream in(path);
    TraceHeader header = this_product();
    header.scenario.assign(std::istreambuf_iterator<char>(in), {});
    header.seed = told_seed;
    Run run(*scenario::load_file(path, {.variant = "", .sets = {}, .seed = 1}));
    if (until == core::Instant::never())
        run.finish();
    else
        run.run_until(until);
    run.recorder().finish();
    add_findings(run, header);
    if (report != nullptr) *report = to_json(run.report(), {}, 1);
    core::Bytes file;
    EXPECT_TRUE(write_trace(header, run.recorder().store(), [&](core::BytesView part) {
        file.insert(file.end(), part.begin(), part.end());
        return true;
    }));
    auto trace = read_trace(file);
    auto scenario = scenario_of(trace->header, path);
    return {std::move(*trace), std::move(*scenario)};
}

TEST(StoredRun, has_the_report_of_its_run) {
    for (const LibraryEntry& entry : list_library(library_folder())) {
        std::string report;
        const StoredRun run = stored(entry.id, core::Instant::never(), &report);
        EXPECT_EQ(to_json(judge(run), {}, 1), report) << entry.id;
    }
    std::string report;
    const StoredRun begun = stored("group-basics", core::Instant{3'000'000'000}, &report);
    EXPECT_FALSE(begun.has_ended());
    EXPECT_EQ(to_json(judge(begun), {}, 1), report);
}

TEST(StoredRun, has_the_report_of_a_run_with_endless_faults_or_unreadable_partitions) {
    const std::string folder = source_path("tests/sim/session/endings/");
    for (const char* name : {"unreadable-partition", "consumer-isolated", "flipped-bit"}) {
        std::string report;
        const StoredRun run = stored(folder + name + ".yaml", core::Instant::never(), &report);
        EXPECT_EQ(to_json(judge(run), {}, 1), report) << name;
    }
}

TEST(StoredRun, comes_out_the_same_again) {
    const auto whole = replay(stored("dup-lost-response", core::Instant::never()));
    ASSERT_TRUE(whole.has_value());
    EXPECT_TRUE(whole->is_exact && !whole->is_partial && !whole->difference);
    EXPECT_EQ(whole->hash,
              Recording::make(*scenario::load_file(*find_scenario("dup-lost-response")))->hash());
}

TEST(StoredRun, that_was_stopped_comes_out_the_same_as_far_as_it_went) {
    for (const std::int64_t ms : {-9'000, 1, 100, 250, 600}) {
        const StoredRun run = stored("dup-lost-response", core::Instant{ms * 1'000'000});
        const auto again = replay(run);
        ASSERT_TRUE(again.has_value());
        EXPECT_TRUE(again->is_partial);
        EXPECT_TRUE(again->is_exact);
        EXPECT_FALSE(again->difference.has_value()) << ms << ": " << again->difference->recorded;
        EXPECT_EQ(again->compared, run.trace.store->hash().events);
    }
}

TEST(StoredRun, that_comes_out_another_way_shows_where) {
    const StoredRun other = stored("dup-lost-response", core::Instant::never(), nullptr, 2);
    const auto again = replay(other);
    ASSERT_TRUE(again->difference.has_value());
    EXPECT_NE(again->difference->recorded, again->difference->now);
}

TEST(StoredRun, an_act_in_it_says_if_it_is_another_run_by_then) {
    const core::Instant moment{300'000'000};
    const scenario::Action crash{scenario::Crash{{{.name = "billing"}}}};
    const auto same = Recording::of(stored("dup-lost-response", core::Instant::never()));
    EXPECT_EQ(Recording::act(*same, moment, crash)->notice(), "");
    const auto other =
        Recording::of(stored("dup-lost-response", core::Instant::never(), nullptr, 2));
    EXPECT_THAT(Recording::act(*other, moment, crash)->notice(),
                HasSubstr("differs from the recorded run"));
}

}  // namespace
}  // namespace brokerscope::sim
