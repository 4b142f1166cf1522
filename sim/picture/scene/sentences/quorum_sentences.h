#pragma once
// Sentences for core/trace/quorum_events.h.

#include "sim/picture/scene/sentences/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct QuorumSentences : SentenceWriter {
    /// The node.id of controller-N is 3000 + N.
    static std::string voter(core::BrokerId id) {
        return fmt::format("controller-{}", id.value - 3000);
    }
    std::string operator()(const trace::VoterChanged& fact) const {
        const auto tell = [&](Translatable words) {
            return say(words, node(), fact.epoch.value, voter(fact.leader));
        };
        switch (fact.state) {
            case trace::VoterState::unattached:
                return tell(msg("{0} knows no quorum leader in epoch {1}"));
            case trace::VoterState::prospective:
                return tell(msg("{0} has no contact with a quorum leader and asks for pre-votes"));
            case trace::VoterState::candidate:
                return tell(msg("{0} runs for quorum leader in epoch {1}"));
            case trace::VoterState::follower: return tell(msg("{0} follows {2} in epoch {1}"));
            case trace::VoterState::leader: return tell(msg("{0} leads the quorum in epoch {1}"));
            case trace::VoterState::resigned: break;
        }
        return tell(msg("{0} resigns as the quorum leader of epoch {1}"));
    }
    std::string operator()(const trace::VoteCast& fact) const {
        const std::string kind = fact.pre_vote ? say("pre-vote") : say("vote");
        if (fact.granted)
            return say("{0} grants {1} its {2} in epoch {3}", node(), voter(fact.candidate), kind,
                       fact.epoch.value);
        return say("{0} denies {1} its {2} in epoch {3}", node(), voter(fact.candidate), kind,
                   fact.epoch.value);
    }
    std::string operator()(const trace::QuorumElected& fact) const {
        return say("{0} is elected quorum leader in epoch {1} with {2} votes", node(),
                   fact.epoch.value, fact.voters.view().size());
    }
    std::string operator()(const trace::ControllerActivated& fact) const {
        return say("{} becomes the active controller in epoch {}", node(), fact.epoch.value);
    }
    std::string operator()(const trace::MetadataAppended& fact) const {
        return with_count(
            say,
            msgs("{node} appends metadata at offset {span} and waits for a majority",
                 "{node} appends metadata at offsets {span} and waits for a majority"),
            fact.count, {{"node", node()}, {"span", span(fact.base_offset, fact.count)}});
    }
    std::string operator()(const trace::MetadataCommitted& fact) const {
        return with_count(say,
                          msgs("{node} applies the committed metadata at offset {span}",
                               "{node} applies the committed metadata at offsets {span}"),
                          fact.count,
                          {{"node", node()}, {"span", span(fact.base_offset, fact.count)}});
    }
    std::string operator()(const trace::SnapshotWritten& fact) const {
        return say("{} writes a snapshot of the metadata before offset {}", node(),
                   fact.end_offset.value);
    }
    std::string operator()(const trace::SnapshotLoaded& fact) const {
        if (fact.fetched)
            return say("{} fetches the leader's snapshot of the metadata before offset {}", node(),
                       fact.end_offset.value);
        return say("{} loads its snapshot of the metadata before offset {}", node(),
                   fact.end_offset.value);
    }
};

}  // namespace brokerscope::sim::scene
