#pragma once
// The sample files of these tests.

#include <string>

namespace brokerscope::test {

inline std::string input_file(const std::string& name) {
    return BROKERSCOPE_SOURCE_DIR "/tests/inputs/files/" + name;
}

}  // namespace brokerscope::test
