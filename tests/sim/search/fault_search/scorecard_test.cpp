// The table of published anomalies in docs/verification.md. `ctest -L sweep` runs the whole search
// on each fixed version.

#include "sim/scenario/fault_models.h"
#include "sim/scenario/load.h"
#include "sim/search/fault_search/search_space.h"
#include "sim/search/sweep/sweep.h"
#include "tests/support/paths.h"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <regex>

namespace brokerscope::sim {
namespace {

const std::string anomalies_folder = source_path("tests/sim/search/fault_search/anomalies");

struct ScorecardRow {
    std::string scenario, check;
    std::uint64_t seed = 0;  ///< 0: it is missed
};

std::vector<ScorecardRow> scorecard() {
    const std::regex form(
        R"(\| `([a-z0-9-]+)` \|[^|]+\|[^|]+\| `([A-Za-z-]+)` \| (\d+|missed) \|.*)");
    std::ifstream page(source_path("docs/verification.md"));
    std::vector<ScorecardRow> rows;
    std::smatch match;
    for (std::string line; std::getline(page, line);)
        if (std::regex_match(line, match, form))
            rows.push_back({match[1], match[2], match[3] == "missed" ? 0 : std::stoull(match[3])});
    return rows;
}

SearchSpace search_of(const ScorecardRow& row, const std::string& variant) {
    const scenario::Scenario plain =
        scenario::load_file(anomalies_folder + "/" + row.scenario + ".yaml", {.variant = variant})
            .value();
    EXPECT_TRUE(plain.faults.empty());
    const auto models =
        scenario::parse_fault_models("one-broker,network,clients,operations,errors");
    return SearchSpace::survey(plain, models.value(), 1, {}).value();
}

TEST(Scorecard, lists_every_anomaly) {
    std::vector<std::string> listed, files;
    for (const ScorecardRow& row : scorecard()) listed.push_back(row.scenario);
    for (const auto& entry : std::filesystem::directory_iterator(anomalies_folder))
        files.push_back(entry.path().stem().string());
    EXPECT_THAT(listed, testing::UnorderedElementsAreArray(files));
}

TEST(Scorecard, a_default_seed_finds_each_anomaly_and_passes_its_fixed_version) {
    for (const ScorecardRow& row : scorecard()) {
        if (row.seed == 0) continue;
        SCOPED_TRACE(row.scenario);
        const SearchSpace space = search_of(row, "");
        EXPECT_LE(row.seed, space.plans().default_seeds());
        EXPECT_THAT(outcome_of(*space.run(row.seed).run).what, testing::HasSubstr(row.check));
        EXPECT_FALSE(is_failure(outcome_of(*search_of(row, "fixed").run(row.seed).run).fate));
    }
}

}  // namespace
}  // namespace brokerscope::sim
