#include "sim/judge/check/record_counts.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/search/generate/ordinary_scenario.h"
#include "sim/session/library.h"

#include <gtest/gtest.h>

namespace brokerscope::sim {

namespace {

TEST(RecordCounts, AgreeWithTheFullChecksWhereTheyAreExact) {
    struct Listener final : trace::EventSink {
        explicit Listener(const trace::NameTable& names) : counts(names) {}
        void on_event(const trace::Event& event) override { counts.on_event(event); }
        RecordCounts counts;
    };
    int compared = 0;
    int violated = 0;
    std::vector<scenario::Scenario> scenarios;
    for (const LibraryEntry& entry : list_library(library_folder()))
        if (auto one = scenario::load_file(entry.path).value(); !one.faults.empty())
            scenarios.push_back(std::move(one));
    // In these, a single replica loses power and stays down.
    std::vector<std::uint64_t> seeds{545, 1088, 1482, 1926, 2480};
    for (std::uint64_t seed = 1; seed <= 100; ++seed) seeds.push_back(seed);
    for (const std::uint64_t seed : seeds)
        scenarios.push_back(
            scenario::load(ordinary_scenario(seed), "random", {.seed = seed}).value());
    for (const scenario::Scenario& scenario : scenarios) {
        sim::Run run(scenario, {.record = false});
        Listener listener(run.world().names());
        run.world().subscribe(listener);
        run.finish();
        run.world().unsubscribe(listener);
        const Report report = run.report();
        const RecordCounts::Findings findings = listener.counts.findings();

        for (const CheckRow& row : report.checks) {
            if (row.name != Check::lost_acked && row.name != Check::dup_log) continue;
            const auto finding =
                row.name == Check::lost_acked ? findings.lost : findings.duplicated;
            if (row.scope || row.status == Status::not_judged || !finding.is_exact) continue;
            EXPECT_EQ(finding.count, row.found)
                << scenario.id << " " << scenario.seed << " " << row.name;
            ++compared;
            violated += row.found > 0 ? 1 : 0;
        }
    }
    EXPECT_GT(compared, 280);
    EXPECT_GT(violated, 15);
}

}  // namespace

}  // namespace brokerscope::sim
