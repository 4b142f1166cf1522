#pragma once
// The table of exceptions: events that no setting rules out, and after which Kafka allows certain
// violations. docs/reference/guarantee-exceptions.md has a section for each row, generated in part.

#include "sim/judge/guarantee/check_set.h"

#include <array>
#include <cstdint>
#include <span>
#include <string_view>

namespace brokerscope::sim {

enum class IncidentKind : std::uint8_t {
    records_lost,
    leader_corrupted,
    replica_corrupted,
    metadata_lost,
    database_lost,
    topic_deleted,
    offsets_expired,
    reset_back,
    reset_forward,
    former_leader,
    commit_overtaken,
    closing_commit,
    first_batch_overtaken,
    retry_forgotten,
    epoch_bumped,
    producer_expired,
    producer_deleted,
    poll_overdue,
    member_departed,
    partitions_missed,
    downgrade_forgotten,
    // These are found in the history of the violation itself, and are in no `IncidentIndex`.
    deleted_unread,
    producer_crashed,
    late_write,
    response_replaced,
    failed_commit_stored,
    sequences_reused,
    late_request,
    open_transaction,
    delivery_limit,
    share_state_lost,
    unfinished,
};

struct GuaranteeException {
    /// What an incident of this kind must name. It allows nothing outside of that.
    static constexpr unsigned cluster = 0, topic = 1, partition = 2, client = 4, group = 8,
                              offsets = 16, record = 32, transaction = 64;

    IncidentKind kind;
    std::string_view title;
    unsigned scope;
    std::string_view time;
    CheckSet checks;  ///< no other check is excused, directly or further along a pipeline
    std::array<std::string_view, 9> reasons;  ///< how a report words it; constants of because.h
    std::string_view source;                  ///< in Kafka
};

/// In the order of `IncidentKind`.
std::span<const GuaranteeException> guarantee_exceptions();

/// False if `reason` belongs to exceptions, and none of them lists the check.
bool may_allow(std::string_view reason, Check check);

}  // namespace brokerscope::sim
