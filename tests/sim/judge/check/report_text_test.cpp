// Reports and explanations as text, for values that an ordinary run does not have.

#include "core/base/printable.h"
#include "sim/explain/explanation.h"
#include "sim/judge/trace/event_text.h"
#include "sim/tell/report/side_by_side.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <string>

namespace brokerscope::sim {
namespace {

using testing::HasSubstr;

constexpr const char* hostile = "\x1b[2J\nverdict: forged\xe4";

/// A report that has `text` in every place that can hold users' text.
Report report_with(const std::string& text) {
    Report report{.scenario = text, .variant = text};
    report.checks.push_back(
        {.name = "dup-effect",
         .scope = text,
         .found = 1,
         .holds = false,
         .witnesses = {{.records = {text}, .partition = text, .offsets = {1}}}});
    report.figures.push_back({.name = text, .scope = text, .holds = false});
    report.beside.push_back({.figure = text, .variant = text});
    report.invariants.push_back({.name = "I-group", .broken = 1, .first = Break{.what = text}});
    report.outside = OutsideRow{.node = text};
    report.clients.push_back({.name = text});
    report.faults.push_back({.id = text});
    report.metrics[text] = 1;
    return report;
}

void expect_printable(const std::string& text, const std::string& harmless) {
    EXPECT_EQ(text, core::printable_lines(text));
    EXPECT_EQ(std::ranges::count(text, '\n'), std::ranges::count(harmless, '\n')) << text;
}

TEST(ReportText, users_text_adds_no_escape_and_no_line) {
    for (const char* language : {"en", "zh"}) {
        expect_printable(to_text(report_with(hostile), language, false, true),
                         to_text(report_with("a"), language, false, true));
        expect_printable(to_line(report_with(hostile), language), "");
    }
}

TEST(ReportText, a_comparison_escapes_names_and_settings) {
    const auto table = [](const std::string& text) {
        const SideRun run{text, report_with(text), {{text, text, text}}};
        return to_text(SideRuns{{run, run}, {}}, "en", false, false);
    };
    expect_printable(table(hostile), table("a"));
}

TEST(ReportText, a_long_setting_is_not_cut_inside_a_character) {
    const SideRun run{"a", {}, {{"title", "x", "订单订单订单订单订单订单订单"}}};
    EXPECT_THAT(to_text(SideRuns{{run, run}, {}}, "en", false, false),
                HasSubstr("  订单订单订单订单订...\n"));
}

TEST(ReportText, color_does_not_let_users_escapes_through) {
    const std::string text = to_text(report_with(hostile), "en", true, true);
    EXPECT_THAT(text, HasSubstr("verdict: \x1b[32mas-expected\x1b[0m\n"));
    EXPECT_THAT(text, testing::Not(HasSubstr("\x1b[2J")));
}

TEST(ReportText, json_is_valid_for_any_bytes) {
    EXPECT_THAT(to_json(report_with(hostile), {}), HasSubstr("forged\xef\xbf\xbd"));
    EXPECT_EQ(json_string("a\xff\xe4\"é\x7f\xc2\x9b\n"), R"("a\ufffd\ufffd\"é\u007f\u009b\u000a")");
}

TEST(ReportText, a_time_during_startup_has_one_minus_sign) {
    const auto text_at = [](std::int64_t ns) {
        return to_text(Report{.virtual_time_ns = ns}, "en", false, true);
    };
    EXPECT_THAT(text_at(-9'788'000'000), HasSubstr(", -9.788 s of virtual time"));
    EXPECT_THAT(text_at(-250'000'000), HasSubstr(", -0.250 s of virtual time"));
    Explanation explanation;
    explanation.story = {{.time = core::Instant{-9'788'000'000}, .text = "first"},
                         {.time = core::Instant{-1'500'000}, .text = "second"}};
    EXPECT_THAT(to_text(explanation, "en", false),
                HasSubstr(" -9.788 s  first\n    -1.500 ms  second\n"));
}

TEST(ExplanationText, users_text_adds_no_escape_and_no_line) {
    const auto page = [](const std::string& text) {
        Explanation explanation{
            .scenario = text, .variant = text, .title = text, .answer = {.headline = text}};
        explanation.story = explanation.why = explanation.prevention = {{.text = text}};
        explanation.logs = {{.text = text}};
        explanation.metrics = {{.node = text, .mbean = text}};
        return to_text(explanation, "en", false);
    };
    expect_printable(page(hostile), page("a"));
}

}  // namespace
}  // namespace brokerscope::sim
