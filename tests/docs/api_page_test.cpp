// The table in docs/reference/apis.md is generated from core/base/kafka_apis.h.
// BROKERSCOPE_REWRITE=1 updates the page.

#include "core/protocol/api.h"
#include "tests/support/paths.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <sstream>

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
    const std::string path = source_path("docs/reference/apis.md");
    std::ostringstream content;
    content << std::ifstream(path).rdbuf();
    std::string page = content.str();
    const std::size_t header = page.find(table_header);
    ASSERT_NE(header, std::string::npos);
    const std::size_t start = header + table_header.size();
    const std::size_t length = page.find("\n\n", start - 1) + 1 - start;
    if (std::getenv("BROKERSCOPE_REWRITE") != nullptr) {
        std::ofstream(path) << page.replace(start, length, table_rows());
        return;
    }
    EXPECT_EQ(page.substr(start, length), table_rows());
}

}  // namespace
}  // namespace brokerscope::core
