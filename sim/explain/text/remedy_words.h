#pragma once
// The remedies that are no setting of Kafka, as an engineer would ask for them.

#include "sim/language/catalog.h"

#include <array>
#include <utility>

namespace brokerscope::sim::narrative {

/// By `Remedy::id`. `{who}` names the clients or topics to change.
inline constexpr auto remedy_words = std::to_array<std::pair<std::string_view, Translatable>>({
    {"current-client", msg("Upgrade the client library of {who}")},
    {"renew-locks", msg("Make {who} renew its locks while it works")},
    {"finish-before-poll", msg("Make {who} finish its records before it polls again")},
    {"no-quota", msg("Remove the quota of {who}")},
    {"close-timeout", msg("Make {who} wait for its sends when it closes")},
    {"add-key", msg("Give the records of {who} a key")},
    {"any-partition", msg("Let the key choose the partition in {who}")},
    {"outbox", msg("Make {who} write each record to an outbox, together with its row")},
    {"resend-failures", msg("Make {who} send failed records again")},
    {"resend-on-restart", msg("Make {who} send unacknowledged records again after a restart")},
    {"no-resend", msg("Make {who} report failed records instead of sending them again")},
    {"no-resend-on-restart", msg("Stop {who} from sending records again after a restart")},
    {"in-transaction", msg("Make {who} commit its offsets and its results in one transaction")},
    {"rewind", msg("Make {who} go back to its committed offset after an abort")},
    {"end-transactions", msg("Make {who} commit its transactions")},
    {"no-seek", msg("Stop {who} from setting its own position")},
    {"rescan", msg("Make {who} process its stored records after a restart")},
    {"commit-contiguous", msg("Make {who} commit only up to its first unfinished record")},
    {"commit-next", msg("Make {who} commit the offset after its last record")},
    {"commit-epoch", msg("Make {who} commit the leader epoch with each offset")},
    {"commit-on-revoke", msg("Make {who} commit when it gives up a partition")},
    {"commit-after", msg("Make {who} commit only after processing")},
    {"retry-commit", msg("Make {who} retry a rejected commit")},
    {"commit-in-order", msg("Make {who} commit synchronously")},
    {"retry-errors", msg("Make {who} retry a failing record before it continues")},
    {"park-key", msg("Make {who} hold back only the key of a failing record")},
    {"workers-by-key", msg("Give each key to one worker of {who}")},
    {"workers-by-partition", msg("Give each partition to one worker of {who}")},
    {"one-worker", msg("Give {who} a single worker")},
    {"one-partition", msg("Give topic {who} a single partition")},
    {"lasting-inbox", msg("Make {who} keep the IDs of processed records")},
    {"atomic-inbox",
     msg("Make {who} store each record's ID first, in the same database transaction as its work")},
    {"inbox", msg("Make {who} store each record's ID with its work, and skip known IDs")},
    {"small-transactions", msg("Make {who} commit after each record")},
    {"more-workers", msg("Give {who} more workers")},
    {"skip-errors", msg("Make {who} skip a failing record")},
    {"three-controllers", msg("Run three controllers")},
    {"three-combined-controllers", msg("Run three controllers")},
    {"transaction-version", msg("Enable transaction.version 2 (KIP-890)")},
});

}  // namespace brokerscope::sim::narrative
