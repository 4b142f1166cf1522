#include "sim/compat/story_facts.h"

#include "sim/events/log_file.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// Reads every event, because a fact counts even if no sentence of the story mentions it.
class FactGatherer {
public:
    FactGatherer(const Explainable& what, RecordStory& story)
        : reader_(what.reader), words_{what.reader.names(), what.scenario, "en"}, story_(story) {}

    void gather() {
        for (std::size_t place = 0; place < reader_.size(); ++place) add_replica(reader_.at(place));
        for (std::size_t place = reader_.lower_bound(core::Instant{0}); place < reader_.size();
             ++place) {
            mark_ = mark_at(reader_, place);
            trace::visit_fact([this](const auto& event) { add(event); }, reader_.at(place).payload);
        }
    }

private:
    void add_replica(const trace::Event& event) {
        const auto* leads = std::get_if<trace::LeaderStarted>(&event.payload);
        const auto* follows = std::get_if<trace::FollowerStarted>(&event.payload);
        if ((leads != nullptr && concerns(*leads)) || (follows != nullptr && concerns(*follows)))
            story_.nodes.insert(event.node);
    }
    bool concerns(const auto& event) const { return story_.partitions.contains(event.partition); }
    bool is_on_our_node() const { return story_.nodes.contains(mark_.node); }

    void add(const auto&) {}

    // Produce requests and their responses.
    void add(const trace::MessageSent& event) {
        if (event.api != core::ApiKey::produce) return;
        const bool is_request = event.kind == trace::Kind::request;
        const auto [client, broker] =
            is_request ? std::pair(event.from, event.to) : std::pair(event.to, event.from);
        // A restarted client uses its correlation IDs again.
        const Place since = started_[client];
        for (RecordFacts& facts : story_.records)
            for (Attempt& attempt : facts.attempts)
                if (attempt.mark.node == client && attempt.to == broker &&
                    attempt.correlation_id == event.correlation_id && attempt.mark.place >= since &&
                    attempt.mark.time <= mark_.time)
                    carried_[event.message].push_back(&attempt);
    }
    void add(const trace::NodeStarted&) { started_[mark_.node] = mark_.place; }
    void add(const trace::FaultFired& event) { actions_[event.fault] = words_.name(event.action); }
    void add(const trace::FaultTouched& event) {
        if (event.what != trace::Touched::message) return;
        const std::string& action = actions_[event.fault];
        for (Attempt* attempt : carried_[event.message]) {
            if (action == "answer") attempt->touched = mark_;
            if (action == "answer" || action == "lose") attempt->fault = event.fault;
        }
    }
    void add(const trace::MessageLost& event) {
        for (Attempt* attempt : carried_[event.message])
            (event.kind == trace::Kind::request ? attempt->request_lost : attempt->answer_lost) =
                mark_;
    }

    // Replicas. `use` gets each copy in the partition that has been written, and not yet truncated.
    void for_copies(trace::Partition partition, const auto& use) {
        for (RecordFacts& facts : story_.records)
            for (Copy& copy : facts.copies)
                if (facts.partition == partition && copy.mark.place < mark_.place && !copy.cut)
                    use(facts, copy);
    }
    void add(const trace::HwAdvanced& event) {
        for_copies(event.partition, [&](RecordFacts& facts, const Copy& copy) {
            if (event.role == trace::Role::leader && copy.mark.node == mark_.node &&
                copy.offset < event.hw && !facts.committed)
                facts.committed = mark_;
        });
    }
    void add(const trace::BatchDeduplicated& event) {
        for_copies(event.partition, [&](RecordFacts& facts, const Copy& copy) {
            if (copy.mark.node == mark_.node && copy.base_offset == event.base_offset)
                facts.recognised = Answered{mark_, copy.offset};
        });
    }
    void truncate(trace::Partition partition, core::Offset end, bool at_start) {
        for_copies(partition, [&](const RecordFacts&, Copy& copy) {
            if (copy.mark.node != mark_.node || copy.offset < end) return;
            copy.cut = mark_;
            copy.cut_to = end;
            copy.cut_at_start = at_start;
        });
    }
    void add(const trace::LogTruncated& event) { truncate(event.partition, event.to, false); }
    void add(const trace::LogRecovered& event) {
        truncate(event.partition, event.log_end_offset, true);
    }
    void remove(trace::Partition partition, core::Offset from, core::Offset to) {
        for_copies(partition, [&](RecordFacts& facts, const Copy& copy) {
            if (from <= copy.offset && copy.offset < to && !facts.removed) facts.removed = mark_;
        });
    }
    void add(const trace::LogStartAdvanced& event) {
        remove(event.partition, event.from, event.log_start_offset);
    }
    void add(const trace::RecordsCompacted& event) {
        remove(event.partition, event.from, event.to);
    }
    void add(const trace::AuditEnded& event) {
        for (RecordFacts& facts : story_.records)
            if (facts.partition == event.partition) facts.audit = mark_;
    }
    void add(const trace::LeaderElected& event) {
        if (concerns(event))
            story_.elections.push_back(
                {mark_, event.partition, event.leader, event.epoch, event.unclean});
    }
    void add(const trace::LeaderStarted& event) {
        for (Election& election : story_.elections) {
            if (election.partition != event.partition || election.epoch != event.epoch) continue;
            election.started = mark_;
            election.log_end = event.log_end_offset;
        }
    }

    // Machines and disks.
    void add(const trace::NodeCrashed& event) {
        if (is_on_our_node()) story_.deaths.push_back({mark_, event.power});
    }
    bool is_our_segment(trace::Name name) const {
        const std::string_view file = words_.names.text(name);
        return is_on_our_node() && file.ends_with(".log") &&
               std::ranges::any_of(story_.partitions, [&](trace::Partition partition) {
                   return below_log_dir(file).starts_with(words_.topic_partition(partition) + "/");
               });
    }
    void add(const trace::DiskDamaged& event) {
        if (event.how == trace::Damage::flipped && is_our_segment(event.file))
            story_.flipped.push_back(mark_);
    }
    /// Without KAFKA-3968, the directory entry of a flushed segment is not yet durable.
    void add(const trace::DiskLost& event) {
        const scenario::Cluster& cluster = words_.scenario.cluster;
        const auto broker =
            std::ranges::find(cluster.brokers, words_.name(mark_.node), &scenario::Broker::id);
        if (event.bytes > 0 && event.bytes == event.size && is_our_segment(event.file) &&
            !cluster.fixes.has(core::Fix::kafka_3968) && broker != cluster.brokers.end() &&
            broker->disk.file_system == scenario::Disk::FileSystem::posix)
            story_.unnamed.push_back(mark_);
    }

    // Consumers and groups.
    void add(const trace::PositionReset& event) {
        if (concerns(event) && event.to > std::max(event.from, core::Offset{0}))
            story_.resets.push_back({mark_, event.partition, event.to, words_.name(event.policy),
                                     event.from < core::Offset{0}});
    }
    void add(const trace::OffsetsCommitted& event) {
        if (concerns(event))
            story_.told.push_back(
                {mark_, event.group, event.partition, event.offset, event.client});
    }
    void add(const trace::PartitionAcquired& event) {
        if (concerns(event)) story_.takeovers.push_back({mark_, event.group, event.partition});
    }
    void add(const trace::PollOverdue& event) {
        if (is_on_our_node()) story_.overdue.push_back({mark_, event.interval_ms});
    }
    void add(const trace::MemberLeft& event) {
        if (story_.nodes.contains(event.client))
            story_.dismissals.push_back({mark_, event.client, event.departure});
    }
    void add(const trace::CommitRejected& event) {
        if (concerns(event))
            story_.refused_commits.push_back(
                {mark_, event.client, event.partition, event.offset, event.error});
    }
    void add(const trace::CommitAnswered& event) {
        if (concerns(event) && event.error != core::ErrorCode::none)
            story_.refused_commits.push_back(
                {mark_, mark_.node, event.partition, event.offset, event.error});
    }

    TraceReader& reader_;
    Wording words_;
    RecordStory& story_;
    Mark mark_;  ///< of the event that is being added
    std::map<trace::Name, Place> started_;
    std::map<std::int32_t, std::string> actions_;  ///< by fault
    std::map<trace::MessageId, std::vector<Attempt*>> carried_;
};

}  // namespace

Mark mark_at(TraceReader& reader, std::size_t place) {
    const trace::Event& event = reader.at(place);
    return {static_cast<Place>(place), event.id, event.time, event.node};
}

void add_surrounding_facts(const Explainable& what, RecordStory& story) {
    FactGatherer(what, story).gather();
}

}  // namespace brokerscope::sim
