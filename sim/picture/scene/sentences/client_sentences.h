#pragma once
// Sentences for core/trace/client_events.h: producers and consumers.

#include "sim/picture/scene/sentences/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct ClientSentences : SentenceWriter {
    std::string operator()(const trace::RecordMade& fact) const {
        return say("{} creates record {}", node(), own(fact.record, 1));
    }
    std::string operator()(const trace::RecordSent& fact) const {
        return say("{} calls send() for {} (partition {}, batch {})", node(),
                   own(fact.record, fact.count), in(fact.partition), fact.batch.value);
    }
    std::string operator()(const trace::RecordRefused& fact) const {
        return say("send() fails for {}: {}", own(fact.record, fact.count),
                   core::to_string(fact.error));
    }
    std::string operator()(const trace::BatchSent& fact) const {
        return say("{} sends {} to {} (batch {}, attempt {})", node(), records(0, fact.count),
                   name(fact.to), fact.batch.value, fact.attempt);
    }
    std::string operator()(const trace::BatchRetried& fact) const {
        return say("{} will retry batch {} after attempt {} failed: {}", node(), fact.batch.value,
                   fact.attempt, core::to_string(fact.error));
    }
    std::string operator()(const trace::BatchAcknowledged& fact) const {
        if (fact.base_offset.value < 0)
            return say("{} reports batch {} as sent; its offset is unknown", node(),
                       fact.batch.value);
        return say("{} reports batch {} as acknowledged at offset {} of {}", node(),
                   fact.batch.value, span(fact.base_offset, fact.count), in(fact.partition));
    }
    std::string operator()(const trace::BatchFailed& fact) const {
        return say("{} gives up on batch {} (outcome: {}): {}", node(), fact.batch.value,
                   trace::name_of(fact.outcome), core::to_string(fact.error));
    }
    std::string operator()(const trace::LeaderLearned& fact) const {
        return say("{} learns that {} leads {}", node(), broker(fact.leader), in(fact.partition));
    }
    std::string operator()(const trace::AlarmRaised& fact) const {
        return say("{} raises an alarm for {}", node(), own(fact.record, fact.count));
    }
    std::string operator()(const trace::RecordPolled& fact) const {
        return say("{} polls {} at offset {} of {}", node(), records(fact.index, fact.count),
                   span(fact.offset, fact.count), in(fact.partition));
    }
    std::string operator()(const trace::PositionReset& fact) const {
        return say("{} sets its position in {} to {} ({})", node(), in(fact.partition),
                   fact.to.value, name(fact.policy));
    }
    std::string operator()(const trace::RecordTaken& fact) const {
        return say("{} starts processing offset {} of {} on worker {}", node(), fact.offset.value,
                   in(fact.partition), fact.worker);
    }
    std::string operator()(const trace::RecordProcessed& fact) const {
        const Translatable pattern = fact.failed ? msg("{} fails to process offset {} of {}")
                                                 : msg("{} finishes processing offset {} of {}");
        return say(pattern, node(), fact.offset.value, in(fact.partition));
    }
    std::string operator()(const trace::RecordEffect& fact) const {
        return say("{} performs side effect {} for offset {} of {}", node(), name(fact.effect),
                   fact.offset.value, in(fact.partition));
    }
    std::string operator()(const trace::TombstoneMade& fact) const {
        return say("{} is a tombstone: its null value deletes its key", own(fact.record, 1));
    }
    std::string operator()(const trace::AuditRead& fact) const {
        return say("the final audit reads offset {} of {}", span(fact.base_offset, fact.count),
                   in(fact.partition));
    }
    std::string operator()(const trace::AuditEnded& fact) const {
        if (fact.leader == core::no_broker)
            return say("the final audit could not read {}", in(fact.partition));
        return say("the final audit of {} ends: log start offset {}, high watermark {}",
                   in(fact.partition), fact.log_start_offset.value, fact.hw.value);
    }
    std::string operator()(const trace::BatchSplit& fact) const {
        return say("{} splits batch {} and moves {} of its records to batch {}", node(),
                   fact.batch.value, fact.count, fact.into.value);
    }
    std::string operator()(const trace::ProducerIdentified& fact) const {
        return say("{} gets producer ID {} with epoch {}", node(), fact.producer_id.value,
                   fact.producer_epoch.value);
    }
    std::string operator()(const trace::ApplicationStopped& fact) const {
        if (fact.error == core::ErrorCode::none)
            return say("{} stops because it cannot process a record", node());
        return say("{} stops with an error: {}", node(), core::to_string(fact.error));
    }
};

}  // namespace brokerscope::sim::scene
