#include "sim/screen/sandbox/model/live_account.h"

#include "core/base/assert.h"

#include <algorithm>
#include <iterator>

namespace brokerscope::sim::sandbox {

LiveAccount::LiveAccount(AccountSoFar so_far, trace::EventId last, std::int64_t acked,
                         const std::set<std::string>& removed_groups)
    : so_far_(std::move(so_far)),
      terms_(so_far_.records, so_far_.entries, last, removed_groups),
      scores_(terms_.at(last)) {
    scores_[Score::acked] = acked;
    std::ranges::copy_if(so_far_.records.harms(), std::back_inserter(harms_), &Harm::is_on_a_card);
}

LiveAccount::Record LiveAccount::record(RecordId id) const {
    const bool is_lost = std::ranges::any_of(
        harms_, [&](const Harm& one) { return one.record == id && one.kind == Harm::Kind::lost; });
    Record record;
    so_far_.records.select({}, [&](const RecordRow& row) {
        if (row.record != id) return;
        record.topic = so_far_.entries[row.entry].topic;
        record.partition = row.partition;
        // Any other row has the offset of a write that the next leader lacked.
        if (!is_lost && (is_delivered(row.end) || row.end == RecordEnd::unprocessed ||
                         class_of(row.end) == RecordClass::skipped))
            record.offset = row.offset;
        record.is_processed |= is_delivered(row.end);
        record.is_forgotten |= row.end == RecordEnd::forgotten;
    });
    return record;
}

Score score_of(Harm::Kind kind) {
    const Harm harm{.kind = kind};
    ASSERT(harm.is_on_a_card(), "the score has no number for other harm");
    return harm.is_loss()        ? Score::lost
           : harm.is_duplicate() ? Score::duplicated
                                 : Score::out_of_order;
}

}  // namespace brokerscope::sim::sandbox
