// The classes of the records in a ledger. See record_ledger.h.

#include "core/base/assert.h"
#include "sim/judge/view/history/history.h"
#include "sim/screen/sandbox/model/deployment.h"
#include "sim/screen/sandbox/model/record_ledger.h"

#include <algorithm>
#include <map>
#include <optional>

namespace brokerscope::sim::sandbox {

namespace {

std::optional<Score> score_of(RecordClass of) {
    switch (of) {
        case RecordClass::once:
        case RecordClass::withdrawn:
        case RecordClass::repeated: return Score::processed;
        case RecordClass::waiting: return Score::waiting;
        case RecordClass::failed:
        case RecordClass::aborted:
        case RecordClass::dropped: return Score::failed;
        case RecordClass::lost:
        case RecordClass::skipped: return Score::lost;
        case RecordClass::removed: return Score::removed;
        case RecordClass::unknown: break;
    }
    return std::nullopt;
}

/// How far each topic's groups have come.
class GroupProgress {
public:
    GroupProgress(const RecordLedger& ledger, const ClusterView& view, const Deployment& deployment)
        : done_(ledger.records().size()) {
        for (const Topic& topic : deployment.topics()) add_topic(ledger, view, topic, false);
        for (const Topic& topic : deployment.deleted_topics()) add_topic(ledger, view, topic, true);
    }

    /// Apart from its producer's buffer, and from harm.
    RecordClass class_of(const RecordLedger::Record& record, std::size_t place) const {
        if (!record.is_sent) return RecordClass::unknown;
        const auto topic = topics_.find(record.partition.topic);
        if (topic == topics_.end()) return RecordClass::failed;  // send() itself rejected it
        const auto [groups, is_deleted] = topic->second;
        if (done_[place] == groups) return RecordClass::once;
        // A send that timed out may be in the log anyway, and then it will be processed.
        if (record.copies > 0 || record.is_in_flight)
            return is_deleted ? RecordClass::removed : RecordClass::waiting;
        return record.has_failed ? RecordClass::failed : RecordClass::dropped;
    }

private:
    struct Readers {
        std::size_t groups = 0;
        bool is_deleted = false;
    };

    void add_topic(const RecordLedger& ledger, const ClusterView& view, const Topic& topic,
                   bool is_deleted) {
        const trace::Name* name = view.names().find(topic.name);
        if (name == nullptr) return;
        topics_[*name] = {topic.groups.size(), is_deleted};
        for (std::size_t turn = 0; turn < topic.groups.size(); ++turn)
            for (int index = 0; index < topic.settings.partitions; ++index)
                add(ledger, topic.groups[turn], {*name, index}, turn);
    }

    /// A record advances only from `turn`, so a duplicate cannot stand in for another group.
    void add(const RecordLedger& ledger, const Group& group, trace::Partition partition,
             std::size_t turn) {
        for (const RecordLedger::Effect& effect : ledger.effects(group.name, partition))
            if (const auto place = ledger.place_of(effect.record); place && done_[*place] == turn)
                ++done_[*place];
    }

    std::map<trace::Name, Readers> topics_;
    std::vector<std::uint8_t> done_;  // groups, by record
};

}  // namespace

bool LiveAccount::counts_as(std::size_t place, Score score) const {
    return score_of(classes[place]) == score;
}

LiveAccount RecordLedger::account(const ClusterView& view, const Deployment& deployment) const {
    const GroupProgress progress(*this, view, deployment);
    LiveAccount account;
    std::vector<RecordClass>& classes = account.classes;
    classes.reserve(records().size());
    for (const RecordLedger::Record& record : records())
        classes.push_back(progress.class_of(record, classes.size()));
    for (const ProducerView& producer : view.producers())
        for (const RecordId id : buffered_records(producer))
            if (const auto at = place_of(id); at && classes[*at] == RecordClass::dropped)
                classes[*at] = RecordClass::waiting;
    for (const Harm& harm : harms())
        if (const auto at = place_of(harm.record); at && harm.lasts() && harm.is_loss())
            classes[*at] = harm.is_in_log() ? RecordClass::lost : RecordClass::skipped;

    Scores& scores = account.scores;
    for (const RecordClass one : classes)
        if (const auto score = score_of(one)) {
            ++scores[*score];
            ++scores[Score::sent];
        }
    ASSERT(scores[Score::sent] == sent(), "every record must be in exactly one class");
    const HarmCounts harm = count_harm(harms_, view.last_event());
    scores[Score::duplicated] = harm.duplicated;
    scores[Score::out_of_order] = harm.out_of_order;
    scores[Score::acked] = acked();
    return account;
}

}  // namespace brokerscope::sim::sandbox
