#pragma once
// The records that a real client has sent without getting an acknowledgment.
//
// Some libraries, such as kafka-go, give a retry a new timestamp, and so does an application that
// sends a record again. The requests cannot tell that from a new record with the same content. Such
// a record gets a new number, and is remembered here as a possible retry.

#include "core/base/error_code.h"
#include "core/trace/events.h"
#include "sim/events/batch_contents.h"

#include <cstdint>
#include <map>
#include <set>
#include <tuple>

namespace brokerscope::sim {

class UnconfirmedRecords {
public:
    struct Record {
        core::trace::Name topic;
        std::uint64_t hash = 0;                      ///< of its key, value and headers
        std::set<core::trace::ContentHash> batches;  ///< in which it was sent
        bool is_rejected = true;                     ///< every attempt got a permanent error
        std::int64_t possible_retry = 0;             ///< a later record; 0: none
    };

    /// An attempt to write record `number` in `batch` has ended with `error`.
    void add(std::int64_t number, core::trace::Name topic, std::uint64_t hash,
             core::trace::ContentHash batch, core::ErrorCode error);
    /// These records were acknowledged, so nothing else was a retry of them.
    void confirm(const BatchContents& records);
    /// Could a new record for this topic be a retry?
    bool awaits_retry(core::trace::Name topic) const;
    void on_new_record(std::int64_t number, core::trace::Name topic, std::uint64_t hash);

    /// Does the client know that none of these records was written?
    bool are_rejected(const BatchContents& records) const;
    /// By record number.
    const std::map<std::int64_t, Record>& all() const { return records_; }

private:
    std::map<std::int64_t, Record> records_;
    /// Topic, hash and number of those without a possible retry.
    std::set<std::tuple<core::trace::Name, std::uint64_t, std::int64_t>> unmatched_;
};

}  // namespace brokerscope::sim
