#include "sim/screen/sandbox/model/live_account.h"

#include "core/base/assert.h"

#include <algorithm>
#include <iterator>

namespace brokerscope::sim::sandbox {

LiveAccount::LiveAccount(const Recording& recording, const RunScores& terms,
                         const ClusterView& view)
    : recording_(recording),
      terms_(terms),
      view_(view),
      event_(view.last_event()),
      scores_(terms.at(event_)) {
    for (const ProducerView& producer : view.producers()) scores_[Score::acked] += producer.acked;
    std::ranges::copy_if(recording.harms(), std::back_inserter(harms_), [&](const Harm& harm) {
        return harm.is_on_a_card() && harm.holds_at(event_);
    });
}

LiveAccount::Record LiveAccount::record(RecordId id) const {
    Record record;
    recording_.records().select({.moment = event_}, [&](const RecordRow& row) {
        if (row.record != id) return;
        record.topic = recording_.report().account[row.entry].topic;
        record.partition = row.partition;
        record.is_processed |= is_delivered(row.end);
        record.is_forgotten |= row.end == RecordEnd::forgotten;
    });
    // Its row has the offset where it ends up, which can be another one than at the cursor.
    const trace::Name* topic = view_.names().find(record.topic);
    const ReplicaView* leader =
        topic != nullptr ? view_.log_of({*topic, record.partition}) : nullptr;
    for (std::size_t place = 0; leader != nullptr && place < leader->log.size(); ++place) {
        const LogBatch& batch = leader->log[place];
        for (core::Offset at = batch.base; at < batch.base + batch.count; at = at + 1)
            if (recording_.record_in(leader->partition, batch, at) == id) {
                record.offset = at;
                return record;
            }
    }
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
