#pragma once
// The account of a run: every record that an application meant to send ends in exactly one class
// for each group that should read it, or for the log if none should.

#include <array>
#include <cstddef>
#include <cstdint>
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
};
inline constexpr auto record_class_names =
    std::to_array<std::string_view>({"once", "repeated", "failed", "aborted", "dropped", "lost",
                                     "skipped", "removed", "waiting", "unknown"});

/// A class, with the detail that the text of a report adds to it.
enum class RecordEnd : std::uint8_t {
    once,
    repeated,
    failed,
    aborted,
    ignored,    ///< its send failed, and the application did not look
    forgotten,  ///< its application crashed before the send had a result
    lost,
    skipped,
    dead_lettered,
    rejected,  ///< by a share consumer
    archived,  ///< at the delivery limit of a share group
    compacted,
    expired,  ///< by retention or DeleteRecords
    topic_deleted,
    unsent,
    uncommitted,  ///< sent, but not readable yet
    unprocessed,
    fetched,  ///< by a real client, whose processing cannot be observed
    unobserved,
};
inline constexpr std::size_t record_end_count = static_cast<std::size_t>(RecordEnd::unobserved) + 1;
RecordClass class_of(RecordEnd end);

struct CountedRecords {
    std::int64_t count = 0;
    std::string example;  ///< `shop/3`; empty if none of them has a number yet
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
    CountedRecords stale_end = {};   ///< 1 if that is true of the very last effect
    CountedRecords split_keys = {};  ///< without a reader: they are in several partitions

    CountedRecords redelivered = {};  ///< by a share group, whatever their end

    const CountedRecords& operator[](RecordEnd end) const {
        return ends[static_cast<std::size_t>(end)];
    }
    std::int64_t count(RecordClass wanted) const;
};

/// Ordered by topic, as the scenario declares them. A topic without records has no entry.
using Account = std::vector<AccountEntry>;

}  // namespace brokerscope::sim
