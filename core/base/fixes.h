#pragma once
// Which of Kafka's fixes a run does without ("without: [KAFKA-15583]" of a scenario).
//
// Each fix is one named strategy in one place of the core: the code asks `fixes.has(Fix::…)`
// exactly there. The default has them all, which is Kafka 4.1.

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace brokerscope::core {

enum class Fix : std::uint8_t {
    kafka_3968,   ///< a log that is flushed syncs the names of its segments, too
    kafka_5211,   ///< a consumer stops at a damaged batch
    kafka_12257,  ///< a client believes the leader epochs of a topic that was made anew
    kafka_14196,  ///< a consumer that gives its partitions up reads on no more while it commits
    kafka_15583,  ///< min.insync.replicas has a cap; below it the high watermark stands still
    kafka_19012,  ///< memory that a request may still be written from is not used again
    kip_211,      ///< offsets of a group that has members do not grow old
    kip_320,      ///< consumers notice that their position was truncated away
    kip_794,      ///< records without a key leave a partition by bytes, not by batches
    kip_841,      ///< a fenced replica may not enter the ISR
    kip_903,      ///< a replica enters the ISR only under the broker epoch it is registered with
    kip_966,      ///< eligible leader replicas
};
inline constexpr std::size_t fix_count = 12;

constexpr std::string_view to_string(Fix fix) {
    constexpr std::array<std::string_view, fix_count> names = {
        "KAFKA-3968", "KAFKA-5211", "KAFKA-12257", "KAFKA-14196", "KAFKA-15583", "KAFKA-19012",
        "KIP-211",    "KIP-320",    "KIP-794",     "KIP-841",     "KIP-903",     "KIP-966"};
    return names[static_cast<std::size_t>(fix)];
}

constexpr std::optional<Fix> fix_from(std::string_view name) {
    for (std::size_t i = 0; i < fix_count; ++i)
        if (to_string(static_cast<Fix>(i)) == name) return static_cast<Fix>(i);
    return std::nullopt;
}

/// The fixes that are in force: all but those taken out.
class Fixes {
public:
    constexpr bool has(Fix fix) const { return (taken_out_ & bit(fix)) == 0; }
    constexpr Fixes without(Fix fix) const {
        Fixes other = *this;
        other.taken_out_ |= bit(fix);
        return other;
    }
    friend constexpr bool operator==(Fixes, Fixes) = default;

private:
    static constexpr std::uint32_t bit(Fix fix) {
        return std::uint32_t{1} << static_cast<std::uint32_t>(fix);
    }
    std::uint32_t taken_out_ = 0;
};

}  // namespace brokerscope::core
