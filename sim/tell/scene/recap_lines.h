#pragma once
// The words of a recap's lines. Only recap.cpp uses them.

#include "sim/tell/scene/recap.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace brokerscope::sim::scene {

/// Events that share a line.
struct RecapLine {
    const trace::Event& last;
    std::int64_t events = 1;
    std::string records;  ///< that they are about, in words
    /// Of a poll, the partition's leader; of an event about a fault, the fault's action.
    std::string_view other{};
    const trace::Event* first = nullptr;  ///< null: the same as `last`
};

std::string line_of(const RecapLine& line, const RecapRun& run, std::string_view language);
std::string line_of(Harm::Kind harm, const std::string& records, std::string_view language);

/// Does the line leave out the earlier ones of its events, because they differ?
bool tells_only_last(const RecapLine& line, const RecapRun& run);

/// Is the firing of this action told by itself, and not by the events that it causes?
bool has_own_line(std::string_view action);

}  // namespace brokerscope::sim::scene
