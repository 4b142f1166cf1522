#pragma once
// A group's latest rebalance at one moment: who waits for whom, and what happens to each partition.
// It is the same for eager, cooperative and KIP-848 groups, which differ in what they revoke.

#include "sim/picture/stage/source.h"

namespace brokerscope::sim::stage {

struct GroupRebalance {
    /// A partition that has been revoked, or is about to be.
    struct Handover {
        trace::Partition partition;
        std::string from;  ///< empty: nobody had it before
        std::string to;    ///< empty: that is not decided yet
        enum class Stage : std::uint8_t { held, paused, done } stage = Stage::held;
        core::Duration pause = {};  ///< without an owner, so far

        bool has_moved() const { return !to.empty() && to != from; }
    };

    std::string cause;      ///< `consumer-2 joined`
    core::Instant changed;  ///< when it last made progress
    bool is_over = false;
    bool is_first = false;                  ///< no partition had an owner before
    std::vector<std::string> waiting = {};  ///< members
    std::vector<std::string> awaited = {};  ///< those who have to rejoin, or to revoke a partition
    bool awaits_revocation = false;
    std::vector<Handover> handovers = {};

    /// Null if the partition is not affected.
    const Handover* of(trace::Partition partition) const;
    /// `waits for consumer-1`, `has to rejoin`; empty if the member takes no part now.
    std::string role_of(const std::string& member, const Source& source) const;
    std::string headline(const Source& source) const;
    /// What moves where, and how long partitions have stood still.
    std::string detail(const Source& source) const;
};

/// Nothing before the first, and for a share group, whose members own no partitions.
std::optional<GroupRebalance> rebalance_of(const Source& source, const Cast::Reader& group);

/// Among all groups on the stage: one that is under way, or else the latest. The forming of a group
/// does not count.
std::optional<GroupRebalance> latest_rebalance(const Source& source);

}  // namespace brokerscope::sim::stage
