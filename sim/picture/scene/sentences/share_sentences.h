#pragma once
// The sentences for the events of share groups.

#include "sim/picture/scene/sentences/sentence_writer.h"

#include <algorithm>

namespace brokerscope::sim::scene {

struct ShareSentences : SentenceWriter {
    std::string offsets(const auto& fact) const {
        const auto count = static_cast<std::int32_t>(std::min<std::int64_t>(fact.count, INT32_MAX));
        return say("offset {0} of {1}", span(fact.offset, count), in(fact.partition));
    }
    std::string cause(const auto& fact) const {
        constexpr Translatable words[] = {msg("{} released it"),
                                          msg("the lock of {} expired"),
                                          msg("the share session of {} ended"),
                                          msg("{} rejected it"),
                                          msg("there is no record"),
                                          msg("its transaction was aborted"),
                                          msg("it was deleted")};
        return say(words[static_cast<std::size_t>(fact.why)], name(fact.client));
    }

    std::string operator()(const trace::ShareLoaded& fact) const {
        return say(fact.policy == trace::Name{}
                       ? msg("{0} loads the state of share group {1} in {2}, which starts at "
                             "offset {3}")
                       : msg("{0} starts share group {1} at offset {3} of {2} ({4})"),
                   node(), name(fact.group), in(fact.partition), fact.start_offset.value,
                   name(fact.policy));
    }
    std::string operator()(const trace::ShareUnloaded& fact) const {
        return say("{} drops the locks of share group {} in {}", node(), name(fact.group),
                   in(fact.partition));
    }
    std::string operator()(const trace::ShareAcquired& fact) const {
        return say("{} locks {} for {} (delivery {} of at most {})", node(), offsets(fact),
                   name(fact.client), fact.deliveries, fact.limit);
    }
    std::string operator()(const trace::ShareRenewed& fact) const {
        return say("{} renews the lock of {} on {}", node(), name(fact.client), offsets(fact));
    }
    std::string operator()(const trace::ShareAccepted& fact) const {
        return say("{} has stored that {} accepted {}", node(), name(fact.client), offsets(fact));
    }
    std::string operator()(const trace::ShareReleased& fact) const {
        return say("{} makes {} available again: {}", node(), offsets(fact), cause(fact));
    }
    std::string operator()(const trace::ShareArchived& fact) const {
        return say(fact.is_at_limit() ? msg("{0} archives {1} at the limit of {3} deliveries: {2}")
                                      : msg("{0} archives {1}: {2}"),
                   node(), offsets(fact), cause(fact), fact.deliveries);
    }
    std::string operator()(const trace::ShareAdvanced& fact) const {
        return say("share group {} has finished {} below offset {}", name(fact.group),
                   in(fact.partition), fact.start_offset.value);
    }
    std::string operator()(const trace::ShareAckFailed& fact) const {
        return say("the acknowledgment of {} for {} fails with {}", name(fact.client),
                   offsets(fact), core::to_string(fact.error));
    }
    std::string operator()(const trace::ShareReset& fact) const {
        return say(fact.late ? msg("a late write to {0} undoes progress of share group {1} in {2}")
                             : msg("{0} resets share group {1} in {2} to offset {3}"),
                   node(), name(fact.group), in(fact.partition), fact.start_offset.value);
    }
};

}  // namespace brokerscope::sim::scene
