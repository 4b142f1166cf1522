#pragma once
// Runs `explain` in the folder of its sample scenarios.

#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>
#include <regex>
#include <string>

namespace brokerscope::test {

inline Output among_samples(const std::string& arguments) {
    return run_brokerscope(arguments + " 2>/dev/null", source_path("tests/inputs/files/explain"));
}

inline std::string explained(const std::string& arguments) {
    const Output output = among_samples("explain " + arguments);
    EXPECT_EQ(output.exit, 0) << arguments;
    return output.text;
}

inline nlohmann::json explained_as_json(const std::string& arguments) {
    return nlohmann::json::parse(explained("--json " + arguments));
}

inline std::string on_one_line(const std::string& text) {
    return std::regex_replace(text, std::regex(R"(\s+)"), " ");
}

}  // namespace brokerscope::test
