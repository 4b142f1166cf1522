// The sentences of explanations: all are there in every language, and tell the same facts.

#include "sim/tell/explain/phrases.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/scenario/load.h"
#include "sim/session/library.h"
#include "sim/tell/report/report_text.h"

#include <gtest/gtest.h>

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
