// The table in docs/reference/apis.md is generated from core/base/kafka_apis.h.
// BROKERSCOPE_REWRITE=1 updates the page.

#include "core/protocol/api.h"
#include "tests/support/generated_table.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace brokerscope::core {
namespace {

constexpr std::string_view table_header =
    "| Key | API | Versions | Flexible from | Served by |\n| --: | --- | --- | --- | --- |\n";

std::string_view served_by(const Api& api) {
    if (!api.is_served_by_controllers()) return "broker";
    return api.is_served_by_brokers() ? "broker, controller" : "controller";
}

std::string table_rows() {
    std::string rows;
    for (const Api& api : api_table()) {
        std::string versions = std::to_string(api.version_min);
        if (api.version_max > api.version_min) versions += fmt::format("-{}", api.version_max);
        const std::string flexible =
            api.first_flexible == Api::never ? "never" : std::to_string(api.first_flexible);
        rows += fmt::format("| {} | {} | {} | {} | {} |\n", static_cast<int>(api.key),
                            to_string(api.key), versions, flexible, served_by(api));
    }
    return rows;
}

TEST(Docs, the_api_page_lists_the_api_table) {
    expect_generated_table("docs/reference/apis.md", table_header,
                           [](const std::string&) { return table_rows(); });
}

}  // namespace
}  // namespace brokerscope::core
