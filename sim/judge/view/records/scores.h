#pragma once
// The numbers of the scoreboard. They count business records, each once.

#include <array>
#include <cstdint>
#include <string_view>
#include <utility>

namespace brokerscope::sim {

/// `sent` is the sum of the six after it.
enum class Score : std::uint8_t {
    sent,
    processed,  ///< by every group of its topic
    waiting,
    failed,  ///< or dropped by a producer that crashed
    lost,    ///< or skipped by a group because of a fault
    removed,
    skipped,  ///< on purpose, such as by a group that starts at the end of the log
    duplicated,
    out_of_order,
    acked,
};

inline constexpr auto score_ids =
    std::to_array<std::string_view>({"sent", "processed", "waiting", "failed", "lost", "removed",
                                     "skipped", "duplicated", "out-of-order", "acked"});
static_assert(score_ids.size() == std::to_underlying(Score::acked) + 1);

struct Scores {
    std::array<std::int64_t, score_ids.size()> counts{};
    bool has_readers = true;  ///< else a record counts as processed once it is in the log

    std::int64_t operator[](Score score) const { return counts[std::to_underlying(score)]; }
    std::int64_t& operator[](Score score) { return counts[std::to_underlying(score)]; }
    friend bool operator==(const Scores&, const Scores&) = default;
};

}  // namespace brokerscope::sim
