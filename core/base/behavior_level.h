#pragma once
// Which of Brokerscope's own behaviors a run has.
//
// Some stored files hold only the inputs of a run, and are opened by running them again. Each of
// them states its level. So a change that would alter the events of an existing run adds a level,
// and keeps the old behavior below it: `if (fixes.has(BehaviorLevel::release_0_3))`.

#include <cstdint>
#include <optional>

namespace brokerscope::core {

/// Each is named after the release that introduced it. The numbers are stored in files.
enum class BehaviorLevel : std::int32_t {
    release_0_1 = 1,
    /// Kafka's client timing and topic defaults, librdkafka's partitioner, and transactions.
    release_0_2 = 2,
    /// Settings that fail on Kafka fail here too. Real clients get SASL, ACLs and users.
    release_0_3 = 3,
    /// The final read waits until the replicas have heard of the last election.
    release_0_4 = 4,
};

inline constexpr BehaviorLevel current_behavior_level = BehaviorLevel::release_0_4;

constexpr std::int32_t number_of(BehaviorLevel level) { return static_cast<std::int32_t>(level); }

/// Nothing if this release cannot run it.
constexpr std::optional<BehaviorLevel> behavior_level_from(std::int64_t number) {
    if (number < 1 || number > number_of(current_behavior_level)) return std::nullopt;
    return static_cast<BehaviorLevel>(number);
}

}  // namespace brokerscope::core
