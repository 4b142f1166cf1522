// The released interface of explanations, and its phrases.

#include "sim/compat/phrases.h"
#include "sim/compat/explanation_parts.h"
#include "sim/compat/story_teller.h"
#include "sim/experiment/rerun/trial.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/scenario/load.h"
#include "sim/session/library.h"
#include "sim/tell/report/report_text.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <set>
#include <string>

namespace brokerscope::tests {
namespace {

using sim::Phrase;

/// The `{names}` of a pattern.
std::set<std::string_view> names_in(std::string_view pattern) {
    std::set<std::string_view> names;
    for (std::size_t at = pattern.find('{'); at != std::string_view::npos;
         at = pattern.find('{', at + 1))
        names.insert(pattern.substr(at, pattern.find('}', at) - at));
    return names;
}

TEST(ReleasedExplain, phrases_take_their_released_placeholders) {
    EXPECT_EQ(say(Phrase::sent, "en",
                  {{"client", "shop"}, {"record", "shop/3"}, {"partition", "orders/0"}}),
              "shop sends shop/3 to orders/0.");
    EXPECT_EQ(say(Phrase::sent, "en", {{"node", "shop"}, {"record", "a"}, {"partition", "b"}}),
              "shop sends a to b.")
        << "the name in release 0.2.0";
    EXPECT_EQ(sim::english_phrases().size(), static_cast<std::size_t>(Phrase::count_));
    EXPECT_EQ(sim::chinese_phrases().size(), static_cast<std::size_t>(Phrase::count_));
}

TEST(ReleasedExplain, works_with_the_settings_callback_or_with_none) {
    using testing::HasSubstr;
    const auto library = sim::list_library(sim::library_folder());
    const auto entry = std::ranges::find(library, "dup-lost-response", &sim::LibraryEntry::id);
    ASSERT_NE(entry, library.end());
    const auto scenario = sim::scenario::load_file(entry->path);
    ASSERT_TRUE(scenario.has_value());
    const auto run = sim::Recording::make(*scenario);
    sim::TraceReader reader(run->store());
    const std::vector<sim::scenario::Scenario> variants;
    sim::Explainable what{reader, run->graph(), run->report(), run->scenario(), variants};

    const auto plain = sim::explain(what, {});
    ASSERT_TRUE(plain.has_value());
    EXPECT_THAT(plain->summary, HasSubstr("without idempotence"));
    EXPECT_TRUE(plain->prevention.empty() && plain->faults.empty());

    what.try_out = [&](const auto& settings) { return sim::try_settings(*run, settings); };
    const auto tried = sim::explain(what, {});
    ASSERT_TRUE(tried.has_value());
    EXPECT_THAT(tried->summary, HasSubstr("enable.idempotence=true"));

    const auto record = sim::parse_record("shop/3", reader.names());
    ASSERT_TRUE(record.has_value());
    const sim::RecordStory story =
        sim::StoryTeller(what, {record.value_or(sim::RecordId{})}, "en").tell();
    EXPECT_EQ(story.records.front().attempts.size(), 2u);
    EXPECT_EQ(story.records.front().writes().size(), 2u);
    EXPECT_EQ(story.records.front().holders_at(story.until).size(), 3u);
    const sim::Wording words{reader.names(), run->scenario(), "en"};
    const sim::CheckRow row{.name = "dup-log"};
    const sim::CheckRow::Seen witness;
    EXPECT_FALSE(reasons({row, witness, story}, words).empty());
    EXPECT_FALSE(try_remedies(what, {row, witness, story}, words).good.empty());
    EXPECT_FALSE(kafka_log_lines(what, story, words).empty());
    EXPECT_TRUE(failed_sends(reader).empty());
}

TEST(Phrases, every_language_tells_the_same_facts) {
    for (unsigned i = 0; i < static_cast<unsigned>(Phrase::count_); ++i) {
        const std::string_view english = pattern_of(static_cast<Phrase>(i), "en");
        const std::string_view chinese = pattern_of(static_cast<Phrase>(i), "zh");
        ASSERT_NE(english, "?") << i;
        ASSERT_NE(chinese, "?") << english;
        EXPECT_EQ(names_in(chinese), names_in(english)) << english;
    }
}

void expect_translated(const sim::Promises& promises) {
    for (const auto& [check, promise] : promises) {
        const bool is_words = promise.because.find(' ') != std::string::npos &&
                              !promise.because.starts_with("acks=all");
        EXPECT_TRUE(!is_words || in_words(promise, "zh") != promise.because) << promise.because;
    }
}

TEST(Phrases, reasons_of_promises_are_translated) {
    using sim::Circumstances;
    constexpr bool Circumstances::* all[] = {
        &Circumstances::logs_replaced,      &Circumstances::first_batch_overtaken,
        &Circumstances::retry_forgotten,    &Circumstances::retry_renumbered,
        &Circumstances::poll_overdue,       &Circumstances::commit_overtaken,
        &Circumstances::old_life_came_late, &Circumstances::reader_overtaken,
        &Circumstances::cut_off_at_work};
    for (const sim::LibraryEntry& entry : sim::list_library(sim::library_folder())) {
        const auto scenario = sim::scenario::load_file(entry.path);
        ASSERT_TRUE(scenario.has_value()) << entry.path;
        expect_translated(sim::promises_of(*scenario));
        for (bool Circumstances::* one : all) {
            Circumstances circumstances;
            circumstances.*one = true;
            sim::Promises promises = sim::promises_of(*scenario);
            sim::take_back(promises, circumstances);
            expect_translated(promises);
        }
    }
}

}  // namespace
}  // namespace brokerscope::tests
