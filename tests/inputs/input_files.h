#pragma once
// The sample files of these tests.

#include "tests/support/paths.h"

#include <string>

namespace brokerscope::test {

inline std::string input_file(const std::string& name) {
    return source_path("tests/inputs/files/") + name;
}

}  // namespace brokerscope::test
