#pragma once
// Sentences for core/trace/placement_events.h.

#include "sim/picture/scene/sentences/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct PlacementSentences : SentenceWriter {
    std::string operator()(const trace::ReassignmentStarted& fact) const {
        trace::BrokerList target;
        for (const std::int32_t id : fact.replicas.view())
            if (!fact.removing.contains(core::BrokerId{id})) target.push_back(core::BrokerId{id});
        return say("{} begins to move {} to the brokers {}", node(), in(fact.partition),
                   brokers(target));
    }
    std::string operator()(const trace::ReassignmentEnded& fact) const {
        return say(fact.canceled ? msg("{} cancels the move of {}: its replicas are {}")
                                 : msg("{} completes the move of {}: its replicas are {}"),
                   node(), in(fact.partition), brokers(fact.replicas));
    }
    std::string operator()(const trace::ReadReplicaChanged& fact) const {
        if (fact.replica == core::no_broker)
            return say("{} fetches {} from the leader again", node(), in(fact.partition));
        return say("the leader of {1} sends {0} to the follower {2}", node(), in(fact.partition),
                   broker(fact.replica));
    }
};

}  // namespace brokerscope::sim::scene
