#pragma once
// Records that a client sends, as an entry of its `send` or as an action's.

#include "sim/scenario/expression.h"
#include "sim/scenario/values.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::scenario {

/// How a transactional producer divides the records of one entry into transactions.
struct Transactions {
    /// What happens after the entry's last record. With `next`, the following entry continues the
    /// same transaction.
    enum class End : std::uint8_t { commit, abort, never, next };
    std::int64_t records = 0;         ///< in each; 0: the whole entry
    std::vector<std::int64_t> abort;  ///< which of them the application aborts, from 1
    End end = End::commit;
    friend bool operator==(const Transactions&, const Transactions&) = default;
};

/// `send()` calls of one entry, or direct calls; n of its templates counts from 1.
struct Send {
    std::string topic;                      ///< empty: it calls services
    std::vector<std::string> calls;         ///< services, one after the other
    bool parallel = false;                  ///< all of `calls` at once
    std::optional<std::int32_t> partition;  ///< else the partitioner chooses
    std::int64_t count = 1;                 ///< INT64_MAX: as many as fit between from and to
    core::Duration start;                   ///< the first call, after time 0
    core::Duration every;              ///< between calls; 0: as fast as the producer takes them
    std::optional<core::Duration> to;  ///< no call at or after this instant
    std::optional<Template> key;       ///< none: a null key
    std::optional<Template> value;     ///< none: `size` bytes from the seed, or `{n}`
    bool is_tombstone = false;         ///< a null value
    std::optional<std::int64_t> size;
    std::int32_t ratio = 1;  ///< how many times smaller `size` bytes compress
    std::optional<Expression> number;
    bool wait = false;  ///< the next call comes after the answer
    /// The record's timestamp in milliseconds since 1970. Without it, the producer's clock is used.
    std::optional<Expression> timestamp;
    core::Duration timestamp_shift;  ///< added to the producer's clock if there is no `timestamp`
    Transactions transactions = {};  ///< only with a transactional.id
    friend bool operator==(const Send&, const Send&) = default;
};

}  // namespace brokerscope::sim::scenario
