#pragma once
// The rows of the table of changes. Internal to this module.

#include "sim/experiment/remedy/draft.h"

#include <array>
#include <span>
#include <string_view>

namespace brokerscope::sim::cause {

/// How likely a change is to cure each symptom, from 0 (not worth a rerun) to 9.
struct Relevance {
    int loss = 0;             ///< acknowledged records are missing from the log
    int skip = 0;             ///< a consumer never polled records
    int unprocessed = 0;      ///< a consumer polled records and never finished them
    int unheard = 0;          ///< an application missed that a send failed
    int ghost = 0;            ///< a database and a topic disagree
    int duplicate = 0;        ///< a log has a record twice
    int redelivery = 0;       ///< a consumer got a record twice
    int log_order = 0;        ///< a log has records out of order
    int key_order = 0;        ///< side effects are out of order
    int failure = 0;          ///< sends failed
    int slow_write = 0;       ///< producers or partitions waited
    int slow_read = 0;        ///< consumers waited, stopped or fell behind
    int repeated_effect = 0;  ///< a side effect happened twice
    int isolation = 0;        ///< a consumer read records of an open or aborted transaction
    int atomicity = 0;        ///< a transaction was torn, lost or left hanging
};

struct ChangeRow {
    std::string_view id;
    /// Adds the row's settings to a draft; none if the row does not apply.
    void (*write)(Draft&);
    Relevance cures;
};

/// Rows that often help only together.
struct ChangeCombination {
    std::array<std::string_view, 3> ids;
    Relevance cures;
};

/// `general_rows`, those about transactions, and `cluster_rows`.
std::span<const ChangeRow> change_rows();
std::span<const ChangeRow> general_rows();
std::span<const ChangeRow> cluster_rows();
std::span<const ChangeCombination> change_combinations();

}  // namespace brokerscope::sim::cause
