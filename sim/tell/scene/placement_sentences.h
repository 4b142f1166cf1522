#pragma once
// Sentences for core/trace/placement_events.h.

#include "sim/tell/scene/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct PlacementSentences : SentenceWriter {
    std::string operator()(const trace::ReassignmentStarted& fact) const {
        trace::BrokerList target;
        for (const std::int32_t id : fact.replicas.view())
            if (!fact.removing.contains(core::BrokerId{id})) target.push_back(core::BrokerId{id});
        return say({"{} begins to move {} to the brokers {}", "{} 开始把 {} 迁移到 broker {}"},
                   node(), in(fact.partition), brokers(target));
    }
    std::string operator()(const trace::ReassignmentEnded& fact) const {
        return say(fact.canceled ? Bilingual{"{} cancels the move of {}: its replicas are {}",
                                             "{} 取消 {} 的迁移，副本为 {}"}
                                 : Bilingual{"{} completes the move of {}: its replicas are {}",
                                             "{} 完成 {} 的迁移，副本为 {}"},
                   node(), in(fact.partition), brokers(fact.replicas));
    }
    std::string operator()(const trace::ReadReplicaChanged& fact) const {
        if (fact.replica == core::no_broker)
            return say({"{} fetches {} from the leader again", "{} 改回从 leader 拉取 {}"}, node(),
                       in(fact.partition));
        return say({"the leader of {1} sends {0} to the follower {2}",
                    "{1} 的 leader 让 {0} 改从 follower {2} 拉取"},
                   node(), in(fact.partition), broker(fact.replica));
    }
};

}  // namespace brokerscope::sim::scene
