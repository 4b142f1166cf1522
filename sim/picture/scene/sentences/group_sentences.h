#pragma once
// Sentences for core/trace/group_events.h: consumer groups and offset commits.

#include "sim/picture/scene/sentences/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct GroupSentences : SentenceWriter {
    std::string operator()(const trace::MemberJoined& fact) const {
        return say("{} joins group {}", name(fact.client), name(fact.group));
    }
    std::string operator()(const trace::MemberLeft& fact) const {
        const Translatable pattern = fact.departure == trace::Departure::left
                                         ? msg("{} leaves group {}")
                                         : msg("{} is removed from group {}");
        return say(pattern, name(fact.client), name(fact.group));
    }
    std::string operator()(const trace::GroupRebalancing& fact) const {
        if (name(fact.client).empty()) return say("group {} starts a rebalance", name(fact.group));
        return say("group {} starts a rebalance, triggered by {}", name(fact.group),
                   name(fact.client));
    }
    std::string operator()(const trace::GroupRebalanced& fact) const {
        return with_count(
            say,
            msgs("group {group} completes a rebalance: generation {generation}, {n} member",
                 "group {group} completes a rebalance: generation {generation}, {n} members"),
            fact.members,
            {{"group", name(fact.group)}, {"generation", fmt::to_string(fact.generation)}});
    }
    std::string operator()(const trace::PartitionAssigned& fact) const {
        return say("{} is assigned to {}", in(fact.partition), name(fact.client));
    }
    std::string operator()(const trace::PartitionAcquired& fact) const {
        return say("{} takes ownership of {}", node(), in(fact.partition));
    }
    std::string operator()(const trace::PartitionRevoked& fact) const {
        return say("{} gives up ownership of {}", node(), in(fact.partition));
    }
    std::string operator()(const trace::CommitSent& fact) const {
        return say("{} sends a commit for offset {} of {}", node(), fact.offset.value,
                   in(fact.partition));
    }
    std::string operator()(const trace::OffsetsCommitted& fact) const {
        return say("{} stores committed offset {} of {} for group {}", node(), fact.offset.value,
                   in(fact.partition), name(fact.group));
    }
    std::string operator()(const trace::CommitRejected& fact) const {
        return say("{} rejects an offset commit from {}: {}", node(), name(fact.client),
                   core::to_string(fact.error));
    }
    std::string operator()(const trace::CoordinatorStarted& fact) const {
        return say("{} becomes the group coordinator for {}", node(), in(fact.partition));
    }
    std::string operator()(const trace::CoordinatorStopped& fact) const {
        return say("{} resigns as the group coordinator for {}", node(), in(fact.partition));
    }
    std::string operator()(const trace::OffsetsExpired& fact) const {
        return say("{0} expires committed offset {3} of {2} for group {1}", node(),
                   name(fact.group), in(fact.partition), fact.offset.value);
    }
    std::string operator()(const trace::PollOverdue& fact) const {
        return say("{} leaves group {}: the application has not called poll() for {} ms", node(),
                   name(fact.group), fact.interval_ms);
    }
    std::string operator()(const trace::CommitAnswered& fact) const {
        if (fact.error != core::ErrorCode::none)
            return say("{} fails to commit offset {} of {}: {}", node(), fact.offset.value,
                       in(fact.partition), core::to_string(fact.error));
        return say("{} receives confirmation that offset {} of {} is committed", node(),
                   fact.offset.value, in(fact.partition));
    }
};

}  // namespace brokerscope::sim::scene
