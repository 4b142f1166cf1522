#pragma once
// Tables of the manual that are generated from the code. BROKERSCOPE_REWRITE=1 updates them.

#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>
#include <string_view>

namespace brokerscope {

/// `header` is the table's first two lines. `rows_for` gets the rows that the page has now.
inline void expect_generated_table(const char* page_name, std::string_view header,
                                   const auto& rows_for) {
    const std::string path = source_path(page_name);
    std::ostringstream content;
    content << std::ifstream(path).rdbuf();
    std::string page = content.str();
    const std::size_t found = page.find(header);
    ASSERT_NE(found, std::string::npos);
    const std::size_t start = found + header.size();
    const std::size_t length = (page + '\n').find("\n\n", start - 1) + 1 - start;
    const std::string rows = rows_for(page.substr(start, length));
    if (std::getenv("BROKERSCOPE_REWRITE") != nullptr)
        std::ofstream(path) << page.replace(start, length, rows);
    else
        EXPECT_EQ(page.substr(start, length), rows);
}

}  // namespace brokerscope
