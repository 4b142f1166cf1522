// The manual's lists of requirements and exceptions are generated from the tables that the verdict
// uses. With BROKERSCOPE_REWRITE set, these tests write them.

#include "sim/judge/guarantee/exceptions.h"
#include "sim/judge/guarantee/requirements.h"
#include "sim/judge/verdict/record_rules.h"
#include "sim/scenario/guarantees.h"
#include "tests/support/paths.h"

#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <sstream>

namespace brokerscope::sim {
namespace {

std::string read_page(const std::string& path) {
    std::ostringstream content;
    content << std::ifstream(path).rdbuf();
    return content.str();
}

void expect_page(const std::string& path, const std::string& wanted) {
    if (std::getenv("BROKERSCOPE_REWRITE") != nullptr) std::ofstream(path) << wanted;
    EXPECT_EQ(read_page(path), wanted);
}

TEST(RulePages, list_the_requirements_of_each_check_and_guarantee) {
    using Needs = GuaranteeRequirement::Needs;
    const std::string path = source_path("docs/reference/guarantee-requirements.md");
    std::string page = read_page(path);
    page.erase(page.find("\n## "));
    const auto add = [&](std::string_view name, const std::vector<Check>& checks,
                         bool is_guarantee) {
        std::string lines;
        for (const GuaranteeRequirement& row : guarantee_requirements())
            if ((row.needs == Needs::account) == is_guarantee &&
                std::ranges::any_of(checks, [&](Check one) { return row.checks.contains(one); }))
                lines +=
                    fmt::format("- {}{}\n", row.text, row.needs == Needs::incident ? " †" : "");
        page += fmt::format("\n## `{}`\n\n{}{}", name,
                            is_guarantee ? "Those of its checks, and:\n\n" : "",
                            lines.empty() ? "It is guaranteed in any configuration.\n" : lines);
    };
    for (const CheckInfo& info : check_table) add(info.name, {info.check}, false);
    using enum scenario::Guarantee;
    for (const scenario::Guarantee one : {at_least_once, at_most_once, key_order})
        add(to_string(one), checks_of(one), true);
    expect_page(path, page);
}

TEST(RulePages, have_the_table_of_the_verdict_on_records) {
    using enum scenario::Guarantee;
    const std::string path = source_path("docs/reference/checks.md");
    std::string page = read_page(path);
    std::string table = "| The record was | Ruled out by | Accepted by |\n| --- | --- | --- |\n";
    const std::size_t start = page.find(table);
    ASSERT_NE(start, std::string::npos);
    for (const RecordRule& rule : record_rules()) {
        std::vector<std::string> asking, accepting;
        for (const auto one : {at_least_once, at_most_once, effectively_once, exactly_once,
                               latest_value, key_order, total_order})
            if (is_asked_by(rule, one)) asking.push_back(fmt::format("`{}`", to_string(one)));
        if (asking.size() == 7) asking = {"all but `none`"};
        accepting.reserve(rule.accepted_by.size());
        for (const std::string_view key : rule.accepted_by)
            accepting.push_back(fmt::format("`{}`", key));
        table += fmt::format("| {} | {} | {} |\n", rule.what, fmt::join(asking, ", "),
                             fmt::join(accepting, ", "));
    }
    expect_page(path, page.replace(start, page.find("\n\n", start) + 1 - start, table));
}

std::string facts_of(const GuaranteeException& row) {
    constexpr std::array parts{"topic",      "partition",        "client",
                               "group",      "range of offsets", "record or commit",
                               "transaction"};
    std::vector<std::string> scope, allowed, others;
    for (std::size_t bit = 0; bit < parts.size(); ++bit)
        if ((row.scope >> bit & 1U) != 0) scope.push_back(fmt::format("one {}", parts[bit]));
    if (scope.empty()) scope.emplace_back("the cluster");
    constexpr CheckSet never_guaranteed{Check::lost_silent, Check::dup_delivery,
                                        Check::write_cycle};
    for (const CheckInfo& info : check_table)
        if (!never_guaranteed.contains(info.check))
            (row.checks.contains(info.check) ? allowed : others)
                .push_back(fmt::format("`{}`", info.name));
    const bool is_most = allowed.size() > 3 * others.size();
    return fmt::format("- Scope: {}; {}.\n- Can allow: {}{}.\n- Source: {}.\n",
                       fmt::join(scope, ", "), row.time, is_most ? "every check except " : "",
                       fmt::join(is_most ? others : allowed, ", "), row.source);
}

/// The paragraphs after each generated list are written by hand.
TEST(RulePages, list_every_exception_with_its_scope_and_source) {
    const std::string path = source_path("docs/reference/guarantee-exceptions.md");
    const std::string old = read_page(path);
    std::string page = old.substr(0, old.find("\n## "));
    for (const GuaranteeException& row : guarantee_exceptions()) {
        const std::string heading = fmt::format("\n## {}\n\n", row.title);
        const std::size_t start = old.find(heading);
        ASSERT_NE(start, std::string::npos) << "describe it:" << heading;
        const std::size_t prose = old.find("\n\n", start + heading.size()) + 1;
        page += heading + facts_of(row) + old.substr(prose, old.find("\n## ", prose) - prose);
    }
    expect_page(path, page);
}

}  // namespace
}  // namespace brokerscope::sim
