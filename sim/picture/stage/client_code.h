#pragma once
// A client's loop as a few lines of pseudocode, generated from its scenario, and where the client
// is in it.

#include "sim/picture/stage/pad.h"

namespace brokerscope::sim::stage {

struct Code {
    /// The widths of the boxes that hold the usual lines.
    static constexpr double consumer_width = 268;
    static constexpr double producer_width = 204;

    std::vector<std::string> lines;
    std::optional<std::size_t> current = {};
    bool is_past_current = false;  ///< that line is done, and the next one has not started
    bool has_stopped = false;      ///< the process ended there
    std::string node = {};
    std::string status = {};  ///< empty: there is no line for it
    bool may_swap = false;

    double height() const;
};

/// Nothing for a share consumer, and for one that only polls.
std::optional<Code> consumer_code(const Source& source, const std::string& node);
/// Nothing for a real application.
std::optional<Code> producer_code(const Source& source, const std::string& node);
/// `acks=1`, for each setting that the scenario states and that decides what becomes of a send.
std::vector<std::string> producer_settings(const Source& source, const std::string& node);

/// Entities: `mark:code:NODE`, and `button:swap:NODE` if the work and the commit may be swapped.
void draw_code(Pad& pad, const Code& code, Rect area);

bool polls_one_record(const scenario::ConsumerSpec& spec);

}  // namespace brokerscope::sim::stage
