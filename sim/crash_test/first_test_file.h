#pragma once
// The commented test file that `crash-test --init` writes.

#include <string>

namespace brokerscope::sim::crash_test {

inline constexpr const char* default_test_file = "brokerscope.crash.yaml";

/// With the start command and the address variable, if the files in `folder` show them. It runs
/// nothing, and copies no value from those files.
std::string first_test_file(const std::string& folder);

}  // namespace brokerscope::sim::crash_test
