// docs/reference/events.md against the code: its table of events has each kind with its fields, in
// order.

#include "sim/judge/trace/causes/trace_index.h"
#include "sim/judge/trace/packed_event.h"
#include "tests/support/generated_table.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <regex>
#include <string>
#include <vector>

namespace brokerscope::sim {
namespace {

std::vector<std::string> lines_of_the_page() {
    std::ifstream page(source_path("docs/reference/events.md"));
    std::vector<std::string> lines;
    for (std::string line; std::getline(page, line);) lines.push_back(line);
    return lines;
}

/// Only the last column is written by hand.
std::string event_rows(const std::string& before) {
    auto kinds = trace::kind_names;
    std::ranges::sort(kinds);
    std::string rows;
    for (const std::string_view kind : kinds) {
        std::string fields;
        for (const FieldSchema& field : schema(trace::kind_index(kind).value_or(0)).fields)
            fields += fmt::format("{}`{}`", fields.empty() ? "" : ", ", field.name);
        std::smatch row;
        const std::regex pattern(fmt::format(R"(\| `{}` \| [^|]* \| (.+) \|)", kind));
        EXPECT_TRUE(std::regex_search(before, row, pattern)) << kind << " has no meaning yet";
        rows += fmt::format("| `{}` | {} | {} |\n", kind, fields.empty() ? "none" : fields,
                            row.empty() ? "" : row[1].str());
    }
    return rows;
}

TEST(TraceDoc, has_every_kind_with_its_fields_in_alphabetical_order) {
    expect_generated_table("docs/reference/events.md",
                           "| Kind | Fields | Meaning |\n| --- | --- | --- |\n", event_rows);
}

TEST(TraceDoc, names_every_join) {
    std::string page;
    for (const std::string& line : lines_of_the_page()) page += line + '\n';
    for (int kind = 0; kind <= static_cast<int>(JoinKind::audited); ++kind)
        EXPECT_NE(page.find(fmt::format("| {} |", name_of(static_cast<JoinKind>(kind)))),
                  std::string::npos)
            << name_of(static_cast<JoinKind>(kind));
}

}  // namespace
}  // namespace brokerscope::sim
