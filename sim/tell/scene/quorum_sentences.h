#pragma once
// Sentences for core/trace/quorum_events.h.

#include "sim/tell/scene/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct QuorumSentences : SentenceWriter {
    /// The node.id of controller-N is 3000 + N.
    static std::string voter(core::BrokerId id) {
        return fmt::format("controller-{}", id.value - 3000);
    }
    std::string operator()(const trace::VoterChanged& fact) const {
        const auto tell = [&](Bilingual words) {
            return say(words, node(), fact.epoch.value, voter(fact.leader));
        };
        switch (fact.state) {
            case trace::VoterState::unattached:
                return tell({"{0} knows no quorum leader in epoch {1}",
                             "{0} 在 epoch {1} 中不知道 leader 是谁"});
            case trace::VoterState::prospective:
                return tell({"{0} has no contact with a quorum leader and asks for pre-votes",
                             "{0} 联系不上 leader，发起预投票"});
            case trace::VoterState::candidate:
                return tell(
                    {"{0} runs for quorum leader in epoch {1}", "{0} 参加 epoch {1} 的选举"});
            case trace::VoterState::follower:
                return tell({"{0} follows {2} in epoch {1}", "{0} 在 epoch {1} 中跟随 {2}"});
            case trace::VoterState::leader:
                return tell({"{0} leads the quorum in epoch {1}", "{0} 是 epoch {1} 的 leader"});
            case trace::VoterState::resigned: break;
        }
        return tell(
            {"{0} resigns as the quorum leader of epoch {1}", "{0} 辞去 epoch {1} 的 leader"});
    }
    std::string operator()(const trace::VoteCast& fact) const {
        const std::string kind =
            fact.pre_vote ? say({"pre-vote", "预投票"}) : say({"vote", "投票"});
        if (fact.granted)
            return say(
                {"{0} grants {1} its {2} in epoch {3}", "{0} 同意 {1} 在 epoch {3} 的{2}请求"},
                node(), voter(fact.candidate), kind, fact.epoch.value);
        return say({"{0} denies {1} its {2} in epoch {3}", "{0} 拒绝 {1} 在 epoch {3} 的{2}请求"},
                   node(), voter(fact.candidate), kind, fact.epoch.value);
    }
    std::string operator()(const trace::QuorumElected& fact) const {
        return say({"{0} is elected quorum leader in epoch {1} with {2} votes",
                    "{0} 以 {2} 票当选 epoch {1} 的 leader"},
                   node(), fact.epoch.value, fact.voters.view().size());
    }
    std::string operator()(const trace::ControllerActivated& fact) const {
        return say(
            {"{} becomes the active controller in epoch {}", "{} 成为当前控制器（epoch {}）"},
            node(), fact.epoch.value);
    }
    std::string operator()(const trace::MetadataAppended& fact) const {
        return say({"{0} appends metadata at offset{2} {1} and waits for a majority",
                    "{0} 在 offset {1} 写入元数据，等待多数派确认"},
                   node(), span(fact.base_offset, fact.count), plural(fact.count));
    }
    std::string operator()(const trace::MetadataCommitted& fact) const {
        return say({"{0} applies the committed metadata at offset{2} {1}",
                    "{0} 应用 offset {1} 处已提交的元数据"},
                   node(), span(fact.base_offset, fact.count), plural(fact.count));
    }
    std::string operator()(const trace::SnapshotWritten& fact) const {
        return say({"{} writes a snapshot of the metadata before offset {}",
                    "{} 为 offset {} 之前的元数据写入快照"},
                   node(), fact.end_offset.value);
    }
    std::string operator()(const trace::SnapshotLoaded& fact) const {
        if (fact.fetched)
            return say({"{} fetches the leader's snapshot of the metadata before offset {}",
                        "{} 从 leader 拉取 offset {} 之前的元数据快照"},
                       node(), fact.end_offset.value);
        return say({"{} loads its snapshot of the metadata before offset {}",
                    "{} 加载 offset {} 之前的元数据快照"},
                   node(), fact.end_offset.value);
    }
};

}  // namespace brokerscope::sim::scene
