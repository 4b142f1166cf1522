#pragma once
// The protocol steps of a fault search, for a reader who does not have the manual's table at hand.

#include "sim/language/catalog.h"

#include <array>
#include <utility>

namespace brokerscope::sim {

inline constexpr auto protocol_step_words =
    std::to_array<std::pair<std::string_view, Translatable>>({
        {"row-written", msg("a database row is written")},
        {"buffered-not-sent", msg("a record is in the buffer")},
        {"processing", msg("processing has started")},
        {"effect-done", msg("the side effect is done")},
        {"call-made", msg("a service is called")},
        {"record-parked", msg("a record is set aside")},
        {"send-failed", msg("a send has failed")},
        {"produce-in-flight", msg("a Produce request is in flight")},
        {"response-in-flight", msg("a Produce response is in flight")},
        {"acknowledged", msg("just acknowledged")},
        {"retrying", msg("the producer retries")},
        {"appended-not-replicated", msg("appended, not replicated")},
        {"replication-in-flight", msg("on the way to a follower")},
        {"appended-by-follower", msg("a follower has appended it")},
        {"acknowledged-not-replicated", msg("acknowledged, not fully replicated")},
        {"acknowledged-on-leader-only", msg("acknowledged, only on the leader")},
        {"fetch-in-flight", msg("a Fetch response is in flight")},
        {"polled-not-processed", msg("polled, not processed")},
        {"processed-not-committed", msg("processed, not committed")},
        {"commit-in-flight", msg("a commit is in flight")},
        {"commit-response-in-flight", msg("a commit's response is in flight")},
        {"commit-confirmed", msg("a commit is confirmed")},
        {"committing-not-processed", msg("committing before processing")},
        {"committed-not-processed", msg("committed, not processed")},
        {"rebalance", msg("during a rebalance")},
        {"assigned-not-committed", msg("assigned, with no committed offset")},
        {"partition-revoked", msg("a partition is revoked")},
        {"transaction-begun", msg("a transaction has started")},
        {"transaction-open", msg("a transaction is open")},
        {"transaction-request-in-flight", msg("a transaction's request is in flight")},
        {"offsets-added", msg("offsets are in the transaction")},
        {"transaction-ending", msg("a transaction is about to end")},
        {"end-in-flight", msg("an EndTxn request is in flight")},
        {"decided-without-markers", msg("decided, with no marker yet")},
        {"marker-in-flight", msg("a marker is in flight")},
        {"end-response-in-flight", msg("an EndTxn response is in flight")},
        {"transaction-ended", msg("a transaction has ended")},
        {"isr-shrunk", msg("the ISR has shrunk")},
        {"leader-elected", msg("a leader is elected")},
        {"log-recovered", msg("a log is recovered")},
        {"log-truncated", msg("a log is truncated")},
        {"isr-restored", msg("the ISR is full again")},
        {"metadata-in-flight", msg("metadata is in flight")},
        {"request-in-flight", msg("another request is in flight")},
        {"heartbeat", msg("while idle")},
    });

}  // namespace brokerscope::sim
