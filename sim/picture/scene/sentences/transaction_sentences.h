#pragma once
// Sentences for core/trace/transaction_events.h.

#include "sim/picture/scene/sentences/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct TransactionSentences : SentenceWriter {
    std::string marker(bool commit) const { return commit ? say("commit") : say("abort"); }
    std::string operator()(const trace::TxnBegun& fact) const {
        return say("{} begins transaction {} as {} with epoch {}", node(), fact.transaction,
                   name(fact.transactional_id), fact.producer_epoch.value);
    }
    std::string operator()(const trace::TxnOffsetSent& fact) const {
        return say("{} adds offset {} of {} to transaction {}", node(), fact.offset.value,
                   in(fact.partition), fact.transaction);
    }
    std::string operator()(const trace::TxnEnding& fact) const {
        return say("{} asks to {} transaction {}", node(), marker(fact.commit), fact.transaction);
    }
    std::string operator()(const trace::TxnEnded& fact) const {
        if (fact.commit)
            return say("{} learns that transaction {} is committed", node(), fact.transaction);
        return say("{} learns that transaction {} is aborted", node(), fact.transaction);
    }
    std::string operator()(const trace::TxnFailed& fact) const {
        if (fact.fatal)
            return say("{} can no longer use its producer: {}", node(),
                       core::to_string(fact.error));
        return say("{} has to abort transaction {}: {}", node(), fact.transaction,
                   core::to_string(fact.error));
    }
    std::string operator()(const trace::TxnChanged& fact) const {
        const auto tell = [&](Translatable words) {
            return say(words, node(), name(fact.transactional_id), name_of(fact.state),
                       fact.producer_epoch.value, name(fact.client));
        };
        if (fact.cause == trace::TxnCause::fenced)
            return tell(
                msg("{0} fences the previous producer of {1} for {4} and aborts its transaction"));
        if (fact.cause == trace::TxnCause::timeout)
            return tell(msg("{0} aborts the transaction of {1} after transaction.timeout.ms"));
        if (fact.cause == trace::TxnCause::loaded)
            return tell(msg("{0} becomes the coordinator of {1}, which is in state {2}"));
        if (fact.state == trace::TxnState::empty)
            return tell(msg("{0} gives {1} to {4} with epoch {3}"));
        return tell(msg("{0} stores state {2} for {1}, with epoch {3}"));
    }
    std::string operator()(const trace::TxnPartitionAdded& fact) const {
        return say("{} adds {} to the transaction of {}", node(), in(fact.partition),
                   name(fact.transactional_id));
    }
    std::string operator()(const trace::TxnRejected& fact) const {
        return say("{} rejects {} from {}: {} (its epoch is {}, the current one is {})", node(),
                   core::to_string(fact.api), name(fact.client), core::to_string(fact.error),
                   fact.producer_epoch.value, fact.current_epoch.value);
    }
    std::string operator()(const trace::TxnOpened& fact) const {
        return say("{} has an open transaction of producer {} from offset {} of {}", node(),
                   fact.producer_id.value, fact.first_offset.value, in(fact.partition));
    }
    std::string operator()(const trace::TxnOffsetStored& fact) const {
        return say("{} stores offset {} of {} for group {} until the transaction ends", node(),
                   fact.offset.value, in(fact.partition), name(fact.group));
    }
    std::string operator()(const trace::MarkerAppended& fact) const {
        if (fact.first_offset < core::Offset{0})
            return say("{} appends a marker ({}) at offset {} of {}, where nothing is open", node(),
                       marker(fact.commit), fact.offset.value, in(fact.partition));
        return say(
            "{} appends a marker at offset {} of {}: {} producer {}'s records from offset {}",
            node(), fact.offset.value, in(fact.partition), marker(fact.commit),
            fact.producer_id.value, fact.first_offset.value);
    }
    std::string operator()(const trace::MarkerRejected& fact) const {
        return say("{} rejects a marker ({}) for {}: {}", node(), marker(fact.commit),
                   in(fact.partition), core::to_string(fact.error));
    }
    std::string operator()(const trace::LsoChanged& fact) const {
        if (fact.lso == fact.hw)
            return say("{} lets read_committed consumers read {} up to offset {}", node(),
                       in(fact.partition), fact.lso.value);
        return say("{} holds the last stable offset of {} at {}", node(), in(fact.partition),
                   fact.lso.value);
    }
    std::string operator()(const trace::TxnSkipped& fact) const {
        return with_count(
            say,
            msgs("{node} skips offset {span} of {partition}: markers or aborted records",
                 "{node} skips offsets {span} of {partition}: markers or aborted records"),
            fact.to - fact.from,
            {{"node", node()},
             {"span", span(fact.from, fact.to - fact.from)},
             {"partition", in(fact.partition)}});
    }
};

}  // namespace brokerscope::sim::scene
