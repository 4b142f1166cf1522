#pragma once
// Configuration files for the tests of the audit, from their text.

#include "sim/audit/findings.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::audit {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

/// Each pair is a file's name and its content.
inline std::vector<config_files::ConfigFile> files_of(
    const std::vector<std::pair<std::string, std::string>>& texts) {
    std::vector<config_files::ConfigFile> files;
    for (const auto& [path, text] : texts) {
        auto file = config_files::parse_config_file(path, text);
        EXPECT_TRUE(file.has_value()) << file.error();
        if (file) files.push_back(std::move(*file));
    }
    return files;
}

}  // namespace brokerscope::sim::audit
