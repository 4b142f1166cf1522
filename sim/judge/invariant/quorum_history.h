#pragma once
// I-vote, I-commit and I-meta: the safety of a quorum of several controllers, from its events.
//
// The first controller to commit a batch defines the committed history. Every other controller must
// commit exactly that history, and every later leader must have all of it when it is elected.

#include "core/trace/events.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace brokerscope::sim {

class QuorumHistory {
public:
    enum class Rule : std::uint8_t { one_leader, nothing_lost, logs_match };
    struct Violation {
        Rule rule;
        std::string what;
    };

    explicit QuorumHistory(const core::trace::NameTable& names) : names_(names) {}

    std::optional<Violation> on_event(const core::trace::Event& event);
    /// Whether `node` has been a voter of a quorum of several controllers.
    bool is_voter(core::trace::Name node) const { return voters_.contains(node); }

private:
    struct Voter {
        core::LeaderEpoch epoch{0};
        core::Offset applied{0};  ///< by its current process
    };
    struct Commit {
        core::trace::MetadataCommitted batch;
        core::LeaderEpoch committed_in;  ///< the epoch of the first voter that reported it
    };

    std::optional<Violation> on_elected(core::trace::Name node,
                                        const core::trace::QuorumElected& elected);
    std::optional<Violation> on_committed(core::trace::Name node,
                                          const core::trace::MetadataCommitted& batch);

    const core::trace::NameTable& names_;
    std::map<core::trace::Name, Voter> voters_;
    std::map<core::LeaderEpoch, core::trace::Name> leaders_;
    std::map<core::Offset, Commit> commits_;
};

}  // namespace brokerscope::sim
