// The files that release 7c202b3 wrote still open, and mean what they meant.

#include "sim/session/stored_run.h"
#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include <fstream>
#include <map>
#include <set>

namespace brokerscope::test {
namespace {

using nlohmann::json;

const std::string samples = source_path("tests/compat/7c202b3/");

Output run_on_samples(const std::string& arguments) { return run_brokerscope(arguments, samples); }

/// Every value in `released` is in `today`, at the same JSON pointer.
void expect_all_values_kept(const json& released, const json& today) {
    const json values = released.flatten();
    for (const auto& [path, value] : values.items()) {
        const json::json_pointer pointer(path);
        ASSERT_TRUE(today.contains(pointer)) << path;
        EXPECT_EQ(today[pointer], released[pointer]) << path;
    }
}

bool depends_on_timing(const std::string& path) {
    return path == "/trace_hash" ||
           (path.starts_with("/metrics/") && (path.ends_with("_ns") || path.ends_with("_per_s")));
}

bool depends_on_traffic(const std::string& path) {
    return path.ends_with("/event") || path == "/events" || path == "/metrics/requests.fetch";
}

class ReleasedRun : public testing::TestWithParam<std::string> {
protected:
    static json released_report() {
        json report = json::parse(std::ifstream(samples + GetParam() + ".json"));
        // The release did not count a repeat that comes after a newer record as out of order. It
        // also judged two groups separately that have the same side effect.
        const std::map<std::string, json> corrections{
            {"dup-lost-response",
             {{"order-key", {{"promised", false}}}, {"order-global", {{"promised", false}}}}},
            {"group-zombie-gc",
             {{"order-key", {{"promised", false}}},
              {"order-global", {{"promised", false}, {"found", 3}}}}},
            {"compaction-tombstone",
             {{"lost-effect", {{"found", 0}, {"holds", false}}},
              {"dup-effect", {{"found", 5}, {"holds", false}}},
              {"order-key", {{"found", 1}, {"promised", false}}},
              {"order-global", {{"found", 1}}}}}};
        for (json& check : report["checks"]) {
            const json changes =
                corrections.at(GetParam()).value(check["name"].get<std::string>(), json::object());
            check.update(changes);
            if (changes.contains("found")) check.erase("witnesses");
        }
        if (GetParam() == "compaction-tombstone") report["verdict"] = "not-as-expected";
        return report;
    }
};

TEST_P(ReleasedRun, the_scenario_gives_the_same_report) {
    const Output run = run_on_samples("run " + GetParam() + ".yaml --json");
    json released = released_report();
    ASSERT_EQ(run.exit, released["verdict"] == "as-expected" ? 0 : 1) << run.text;
    // The release did not enforce these checks for a topic with one replica, even if nothing
    // failed.
    for (json& check : released["checks"])
        for (const char* name :
             {"lost-acked", "inconsistent-offset", "nonmonotonic-poll", "poll-skip"})
            if (GetParam() == "compaction-tombstone" && check["name"] == name)
                check["promised"] = true;
    const json today = json::parse(run.text);
    // The consumer no longer fetches while it processes, so that run has other events. What it
    // counts and finds is the same.
    const json values = released.flatten();
    for (const auto& [path, value] : values.items())
        if (depends_on_timing(path) ||
            (GetParam() == "group-zombie-gc" && depends_on_traffic(path))) {
            const json::json_pointer pointer(path);
            ASSERT_TRUE(today.contains(pointer)) << path;
            released[pointer] = today[pointer];
        }
    expect_all_values_kept(released, today);
}

TEST_P(ReleasedRun, the_trace_has_its_hash_its_counts_and_its_verdict) {
    const json today = json::parse(
        sim::to_json(sim::judge(sim::open_run(samples + GetParam() + ".trace").value()), {}));
    const json released = released_report();
    for (const char* key : {"trace_hash", "events", "counts", "verdict", "virtual_time_ns"})
        expect_all_values_kept({{key, released.at(key)}}, today);
}

INSTANTIATE_TEST_SUITE_P(Samples, ReleasedRun,
                         testing::Values("compaction-tombstone", "dup-lost-response",
                                         "group-zombie-gc"));

TEST(ReleasedFiles, every_trace_and_recording_is_explained_and_exported) {
    const TemporaryFolder out;
    for (const std::string name : {"compaction-tombstone", "dup-lost-response", "group-zombie-gc",
                                   "kcat", "unclosed-quote"}) {
        const std::string trace = name + ".trace";
        EXPECT_EQ(run_on_samples("explain " + trace).exit, 0) << name;
        EXPECT_GT(run_on_samples("trace " + trace).lines.size(),
                  name == "unclosed-quote" ? 100U : 500U)
            << name;
        for (const char* format : {"jsonl", "html", "svg", "pcap", "sqlite"}) {
            const std::filesystem::path file = std::filesystem::path(out.path()) / name += format;
            const Output exported =
                run_on_samples("export " + trace + " --to " + format + " --out " + file.string());
            ASSERT_EQ(exported.exit, 0) << name << " " << format << ": " << exported.text;
            EXPECT_GT(std::filesystem::file_size(file), 1000u) << name << " " << format;
        }
    }
}

TEST(ReleasedFiles, a_sweep_file_merges_with_its_counts) {
    const Output merged = run_on_samples("merge sweep.json --json");
    ASSERT_EQ(merged.exit, 0) << merged.text;
    json released = json::parse(std::ifstream(std::string(samples) + "sweep.json"));
    released.erase("product");
    expect_all_values_kept(released, json::parse(merged.text));
}

TEST(ReleasedFiles, every_lesson_id_is_still_in_the_course) {
    std::set<std::string> today;
    for (const json& lesson : json::parse(run_on_samples("lesson list --json").text))
        today.insert(lesson["id"].get<std::string>());
    std::ifstream released(std::string(samples) + "lesson-ids.txt");
    std::size_t count = 0;
    for (std::string id; released >> id; ++count) EXPECT_TRUE(today.contains(id)) << id;
    EXPECT_GT(count, 50u);
}

}  // namespace
}  // namespace brokerscope::test
