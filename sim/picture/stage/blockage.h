#pragma once
// Why a partition or a consumer group cannot make progress at this moment.

#include "sim/picture/stage/source.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::stage {

struct Blockage {
    enum class Cause : std::uint8_t {
        no_leader,
        leader_unavailable,    ///< and the controller has not noticed yet
        follower_unavailable,  ///< and still in the ISR, so the high watermark waits for it
        no_controller,         ///< to elect a leader or to shrink the ISR
        rejects_writes,        ///< the ISR is below min.insync.replicas, with acks=all
        holds_watermark,       ///< the same without acks=all: writes are not readable (KIP-966)
        stale_metadata,        ///< a producer still tries a former leader, which is unavailable
        no_consumers,
        member_unavailable,  ///< and its session has not timed out yet
        no_coordinator,
    };
    Cause cause = Cause::no_leader;
    std::string node = {};  ///< whose return would help; empty: none
    int in_sync = 0;        ///< if that is below min.insync.replicas
    int min_in_sync = 0;
    friend bool operator==(const Blockage&, const Blockage&) = default;
};

class BlockageFinder {
public:
    explicit BlockageFinder(const Source& source);

    std::optional<Blockage> of(trace::Partition partition, const Cast::Topic& topic) const;
    std::optional<Blockage> of(const Cast::Reader& group) const;

private:
    using Cause = Blockage::Cause;

    bool is_unavailable(const std::string& name) const;
    std::optional<Blockage> small_isr(const PartitionView& state, const Cast::Topic& topic,
                                      bool is_uncommitted) const;
    std::optional<Blockage> stale_producer(trace::Partition partition) const;
    std::string missing_replica(trace::Partition partition) const;

    const Source& source_;
    const ClusterView& view_;
    std::vector<const NodeView*> brokers_;
    std::vector<const NodeView*> unavailable_;  // among the brokers
    std::optional<Blockage> no_controller_;
};

struct BlockageText {
    std::string effect;
    std::string colon;
    std::string reason;
    std::string outlook;  ///< a sentence on what happens next
    std::string sentence() const { return effect + colon + reason; }
};

BlockageText text_of(const Blockage& blockage, const Source& source);

}  // namespace brokerscope::sim::stage
