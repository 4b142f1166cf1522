#pragma once
// Places in what a user wrote, and what is wrong there.

#include <compare>
#include <cstdint>
#include <string>

namespace brokerscope::sim::scenario {

/// Lines and columns count characters from 1. `source` 0 is the file, and n is the n-th `--set` of
/// the command line.
struct Place {
    std::int32_t line = 0;
    std::int32_t column = 0;
    std::int32_t source = 0;
    friend auto operator<=>(const Place&, const Place&) = default;
};

struct Diagnostic {
    Place place;
    std::string message;
    friend auto operator<=>(const Diagnostic&, const Diagnostic&) = default;
};

}  // namespace brokerscope::sim::scenario
