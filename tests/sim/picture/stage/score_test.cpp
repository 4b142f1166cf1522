// The score on the stage is the account of the report, and has every finding of it.

#include "sim/picture/scene/sentences/harm_words.h"
#include "sim/picture/stage/stage.h"
#include "tests/sim/picture/scene/film.h"
#include "tests/support/long_runs.h"
#include "tests/support/pipeline_scenario.h"

#include <gmock/gmock.h>

#include <regex>

namespace brokerscope::sim::scene {
namespace {

using testing::HasSubstr;

std::string final_score(Film& film) {
    const DrawList list = stage::draw(film.at(film.end()), {light_theme(), "en", {1366, 468}});
    return list.find("mark:score")->description;
}

std::int64_t number_in(const std::string& score, const std::string& pattern) {
    std::smatch found;
    return std::regex_search(score, found, std::regex(pattern)) ? std::stoll(found[1]) : 0;
}

std::int64_t violations_of(const Report& report, Check check) {
    std::int64_t most = 0;
    for (const CheckRow& row : report.checks)
        if (row.name == check && row.is_asked) most = std::max(most, row.found);
    return most;
}

/// The business records with one of those ends for any effect, and with `in_processors` for any
/// processor.
std::int64_t records_with(const Report& report, std::initializer_list<RecordEnd> ends,
                          bool in_processors = false) {
    std::set<std::pair<std::string, std::int64_t>> records;
    for (const EffectEntry& effect : report.effects)
        for (const EffectEntry::Flaw& flaw : effect.flaws)
            if (flaw.kind == EffectEntry::Flaw::Kind::records &&
                std::ranges::count(ends, flaw.end) > 0 &&
                (in_processors || effect.role != EffectEntry::Role::processor))
                flaw.records.records.for_each([&](std::string_view client, std::int64_t number) {
                    records.emplace(client, number);
                });
    return std::ssize(records);
}

void expect_score_of_account(Film& film) {
    using enum RecordEnd;
    const Report& report = film.recording().report();
    const std::string score = final_score(film);
    SCOPED_TRACE(score);
    // A removed record is lost if its reader had a position before it.
    const std::int64_t overtaken =
        records_with(report, {compacted, tombstone_missed, expired, topic_deleted}) -
        number_in(score, R"((\d+) removed unread)");
    EXPECT_GE(overtaken, 0);
    // The score also has harm in a log that a second copy or an inbox has made up for.
    const auto expect = [&](const std::string& pattern, std::int64_t listed, Check in_log) {
        EXPECT_GE(number_in(score, pattern), listed) << pattern;
        EXPECT_LE(number_in(score, pattern), listed + violations_of(report, in_log)) << pattern;
        EXPECT_EQ(number_in(score, pattern) > 0, listed + violations_of(report, in_log) > 0);
    };
    expect(R"(lost (\d+))",
           records_with(report, {lost, skipped, dead_lettered, rejected, archived}) + overtaken,
           Check::lost_acked);
    expect(R"(duplicated (\d+))", records_with(report, {repeated}, true), Check::dup_log);
    EXPECT_EQ(number_in(score, R"((\d+) withdrawn)"),
              records_with(report, {done_but_aborted, done_but_rolled_back}));
    EXPECT_EQ(number_in(score, R"((\d+) dropped)"),
              records_with(report, {ignored, forgotten, unpublished, output_dropped}));
    EXPECT_EQ(number_in(score, R"((\d+) skipped on purpose)"), records_with(report, {bypassed}));
}

TEST(StageScore, equals_the_account_of_random_pipelines) {
    for (const std::uint64_t seed : test::property_seeds(40)) {
        const std::string text = test::PipelineScenario(seed, true).text();
        SCOPED_TRACE(text);
        Film film(Recording::make(scenario::load(text, "pipeline").value()));
        expect_score_of_account(film);
    }
}

TEST(StageScore, counts_more_records_than_a_report_has_examples) {
    const auto score_of = [](const std::string& name) {
        Film film(source_path("tests/verdicts/account/") + name + ".yaml");
        return final_score(film);
    };
    EXPECT_THAT(score_of("late-group"), HasSubstr("lost 90,"));
    EXPECT_THAT(score_of("reset-forward"), HasSubstr("lost 60,"));
    EXPECT_THAT(score_of("processor-repeats"), HasSubstr("duplicated 40,"));
    EXPECT_THAT(score_of("group-renamed"), HasSubstr("duplicated 20,"));
    EXPECT_THAT(score_of("retry-group-repairs"), HasSubstr("lost 0,"));
}

/// Whether the score has the harm that this check has found.
bool is_counted(const HarmCounts& counts, const Report& report, Check check) {
    switch (check) {
        case Check::lost_acked: return counts.lost > 0;
        case Check::lost_effect:
        case Check::lost_delivery:
        case Check::lost_silent:
            // A retry group can make up for these.
            return counts.lost + counts.dropped + counts.bypassed + counts.removed > 0 ||
                   (check != Check::lost_effect &&
                    std::ranges::any_of(report.effects, &EffectEntry::is_shared));
        case Check::dup_log:
        case Check::dup_effect: return counts.duplicated > 0;
        case Check::order_log:
        case Check::order_key:
        case Check::order_global: return counts.out_of_order > 0;
        default:
            return counts.findings.at(std::to_underlying(check)) == violations_of(report, check);
    }
}

TEST(StageScore, counts_and_marks_every_finding_in_the_library) {
    for (const std::string& file : library_files()) {
        if (test::measures_speed(file)) continue;
        Film film(file);
        const Recording& run = film.recording();
        SCOPED_TRACE(run.scenario().id);
        const HarmCounts counts = count_harm(run.harms(), film.at(film.end()).view.last_event());
        for (const CheckInfo& info : check_table)
            EXPECT_TRUE(violations_of(run.report(), info.check) == 0 ||
                        is_counted(counts, run.report(), info.check))
                << info.name;
        EXPECT_EQ(std::ranges::count(run.harms(), Harm::Kind::written_twice, &Harm::kind),
                  violations_of(run.report(), Check::dup_log));
        expect_score_of_account(film);
        const std::string score = final_score(film);
        for (const OtherHarm& other : other_harms(counts, "en"))
            EXPECT_THAT(score, HasSubstr(other.text));
    }
}

}  // namespace
}  // namespace brokerscope::sim::scene
