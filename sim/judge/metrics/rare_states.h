#pragma once
// States in which consensus and reassignment bugs tend to hide. A sweep counts the runs that reach
// each, because a pass says nothing about a state that no run was in.

#include "core/trace/events.h"

#include <array>
#include <set>
#include <string>
#include <string_view>

namespace brokerscope::sim {

class RareStates {
public:
    static constexpr std::string_view two_leaders = "two-quorum-leaders";
    static constexpr std::string_view metadata_in_flight = "election-with-metadata-in-flight";
    static constexpr std::string_view snapshot_fetched = "snapshot-fetched-by-voter";
    static constexpr std::string_view moving_leader = "leader-change-during-reassignment";
    static constexpr std::array all{two_leaders, metadata_in_flight, snapshot_fetched,
                                    moving_leader};

    void on_event(const core::trace::Event& event);
    const std::set<std::string>& reached() const { return reached_; }

private:
    void on(const core::trace::Event& event, const core::trace::NodeStopped&);
    void on(const core::trace::Event& event, const core::trace::NodeCrashed&);
    void on(const core::trace::Event& event, const core::trace::VoterChanged&);
    void on(const core::trace::Event& event, const core::trace::QuorumElected&);
    void on(const core::trace::Event& event, const core::trace::MetadataAppended& fact);
    void on(const core::trace::Event& event, const core::trace::MetadataCommitted& fact);
    void on(const core::trace::Event& event, const core::trace::SnapshotLoaded& fact);
    void on(const core::trace::Event& event, const core::trace::ReassignmentStarted& fact);
    void on(const core::trace::Event& event, const core::trace::ReassignmentEnded& fact);
    void on(const core::trace::Event& event, const core::trace::LeaderElected& fact);

    std::set<std::string> reached_;
    std::set<core::trace::Name> voters_;
    std::set<core::trace::Name> leaders_;  ///< in their own belief
    core::Offset appended_{-1};            ///< the last decision of the latest quorum leader
    core::Offset committed_{-1};
    std::set<core::trace::Partition> moving_;
};

}  // namespace brokerscope::sim
