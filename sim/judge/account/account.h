#pragma once
// The account of a run: every record that an application meant to send ends in exactly one class
// for each group that should read it, or for the log if none should. Each business record also ends
// in one class for each side effect, whichever groups and topics lead there.

#include "sim/judge/account/record_set.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// docs/reference/checks.md defines each class.
enum class RecordClass : std::uint8_t {
    once,
    repeated,
    failed,
    aborted,
    dropped,
    lost,
    skipped,
    removed,
    waiting,
    unknown,
    withdrawn,
};
inline constexpr auto record_class_names =
    std::to_array<std::string_view>({"once", "repeated", "failed", "aborted", "dropped", "lost",
                                     "skipped", "removed", "waiting", "unknown", "withdrawn"});

/// A class, with the detail that the text of a report adds to it.
enum class RecordEnd : std::uint8_t {
    once,
    done_but_aborted,      ///< processed once, although its Kafka transaction was aborted
    done_but_rolled_back,  ///< the same for the database transaction of its row
    repeated,
    failed,
    output_failed,  ///< a result or a dead letter whose consumer knows, and still has its input
    abort_forced,   ///< its application meant to commit it
    aborted,
    ignored,         ///< its send failed, and the application did not look
    forgotten,       ///< its application crashed before the send had a result
    unpublished,     ///< its row is committed in its application's database
    output_dropped,  ///< a result or a dead letter whose consumer has moved past its input
    lost,
    bypassed,  ///< its reader chose to start after it
    skipped,
    dead_lettered,
    rejected,  ///< by a share consumer
    archived,  ///< at the delivery limit of a share group
    compacted,
    tombstone_missed,  ///< compacted too, but the reader has an earlier value of its key
    expired,           ///< by retention or DeleteRecords
    topic_deleted,
    unsent,
    uncommitted,  ///< sent, but not readable yet
    unprocessed,
    unassigned,  ///< in a partition that none of its topic's consumers reads
    fetched,     ///< by a real client, whose processing cannot be observed
    unobserved,
};
inline constexpr std::size_t record_end_count = static_cast<std::size_t>(RecordEnd::unobserved) + 1;
RecordClass class_of(RecordEnd end);
/// Was it processed at least once?
constexpr bool is_delivered(RecordEnd end) { return end <= RecordEnd::repeated; }

struct CountedRecords {
    std::int64_t count = 0;
    std::string example;     ///< `shop/3`; empty if none of them has a number yet
    RecordSet records = {};  ///< those that have a number; not kept for `once`
};

struct AccountEntry {
    /// What counts as processing a record.
    enum class Work : std::uint8_t { written, polled, processed, called };

    std::string topic;   ///< empty: direct calls to services
    std::string reader;  ///< a group, or a consumer without one; empty: the log
    Work work = Work::written;
    std::string effect;  ///< the reader's side effect; empty if it has none, or several
    std::int64_t total = 0;
    std::array<CountedRecords, record_end_count> ends = {};

    // These are examined only if records were repeated, or if the scenario expects an order.
    CountedRecords stale_keys = {};  ///< their last effect came after that of a newer record
    CountedRecords split_keys = {};  ///< without a reader: they are in several partitions

    CountedRecords redelivered = {};  ///< by a share group, whatever their end
    std::int64_t lost_later = 0;      ///< processed, and then lost from the log

    bool is_restless = false;          ///< the reader was still busy when the time ran out
    bool has_never_committed = false;  ///< examined only for such a reader

    const CountedRecords& operator[](RecordEnd end) const {
        return ends[static_cast<std::size_t>(end)];
    }
    std::int64_t count(RecordClass wanted) const;
};

/// Ordered by topic, as the scenario declares them. A topic without records has no entry.
using Account = std::vector<AccountEntry>;

/// The business records that are meant for one piece of work: a named side effect in all groups,
/// the unnamed work of one group, or a log that nobody reads. Guarantees are judged on these.
struct EffectEntry {
    enum class Role : std::uint8_t {
        final,
        processor,  ///< it only passes records on, so other entries show what became of them
        observer,   ///< it only polls records that another consumer processes
    };
    /// Records with one kind of defect, and the entry of the account in which that was decided.
    struct Flaw {
        enum class Kind : std::uint8_t {
            records,     ///< that ended as `end`
            lost_later,  ///< from the log, after they were processed
            stale_keys,  ///< one record for each key that ends with an outdated value
            split_keys,
            late_for_key,  ///< they took effect after a newer record with their key
            late,          ///< likewise, after any newer record
        };
        Kind kind = Kind::records;
        std::size_t entry = 0;
        RecordEnd end = RecordEnd::once;
        CountedRecords records = {};
        std::string source = {};  ///< the topic that they were sent to; empty: direct calls
        std::string writer = {};  ///< of `output_dropped`: the client that had them
        /// Each has a newer record with its key. Examined only for `latest-value`.
        bool is_superseded = false;
        bool is_real = false;  ///< a real client decided their end
    };

    /// Only counts. Its topic is the one that the records were sent to, or empty for several.
    AccountEntry sum;
    Role role = Role::final;
    std::vector<std::string> readers = {};  ///< the groups, consumers or services that do the work
    std::vector<std::size_t> entries = {};  ///< of the account: theirs, and those upstream
    std::vector<Flaw> flaws = {};
    /// By the topic that they were sent to: how many records got here.
    std::map<std::string, std::int64_t> delivered = {};
    std::set<std::string> via = {};  ///< the other topics on their way
    bool repeats_a_key = false;      ///< examined only if the scenario expects an order by key

    bool is_shared() const { return readers.size() > 1; }
    /// The topics through which records get here from `source`.
    std::set<std::string> path_from(const std::string& source) const {
        std::set<std::string> topics = via;
        topics.insert(source);
        return topics;
    }
};

using Effects = std::vector<EffectEntry>;

}  // namespace brokerscope::sim
