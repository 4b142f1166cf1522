// Scenarios of this folder, each the smallest of its kind that once got a false verdict. A first
// line `# vacuous` names another verdict than as-expected, `# seeds 1..20` more than the file's
// own. Those that harm records on purpose have `guarantee: none`, so that each check is judged by
// what the settings guarantee.

#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/tell/report/report_text.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

namespace brokerscope::sim {
namespace {

namespace fs = std::filesystem;

struct Judged {
    std::string text;
    std::string verdict = "as-expected";
    std::uint64_t seeds = 0;  ///< 1 to this; 0: the file's own
};

Judged read(const fs::path& path) {
    std::ifstream in(path, std::ios::binary);
    Judged judged{.text{std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()}};
    if (!judged.text.starts_with("# ")) return judged;
    const std::string word = judged.text.substr(2, judged.text.find('\n') - 2);
    constexpr std::string_view range = "seeds 1..";
    if (word.starts_with(range))
        std::from_chars(word.data() + range.size(), word.data() + word.size(), judged.seeds);
    else
        judged.verdict = word;
    return judged;
}

void expect_verdict(const Judged& judged, const std::string& name,
                    std::optional<std::uint64_t> seed) {
    auto loaded = scenario::load(judged.text, name, {.seed = seed});
    ASSERT_TRUE(loaded) << loaded.error().lines().front();
    Run run(std::move(*loaded), {.record = false});
    run.finish();
    const Report report = run.report();
    EXPECT_EQ(to_string(report.verdict), judged.verdict)
        << name << " with seed " << report.seed << "\n"
        << to_text(report, "en", false, true);
}

TEST(Verdicts, of_scenarios_that_once_got_a_false_one) {
    std::vector<fs::path> paths;
    for (const auto& entry : fs::directory_iterator(source_path("tests/verdicts")))
        if (entry.path().extension() == ".yaml") paths.push_back(entry.path());
    std::ranges::sort(paths);
    EXPECT_GE(paths.size(), 10u);
    for (const fs::path& path : paths) {
        const Judged judged = read(path);
        if (judged.seeds == 0) expect_verdict(judged, path.stem().string(), std::nullopt);
        for (std::uint64_t seed = 1; seed <= judged.seeds; ++seed)
            expect_verdict(judged, path.stem().string(), seed);
    }
}

}  // namespace
}  // namespace brokerscope::sim
