#include "sim/experiment/explain/survey.h"

#include "sim/events/batch_contents.h"
#include "sim/experiment/explain/contains.h"

#include <algorithm>
#include <set>

namespace brokerscope::sim::narrative {

namespace {

class Surveyor {
public:
    explicit Surveyor(const Words& words) : words_(words) {}

    void on_event(Place place, const trace::Event& event) {
        place_ = place;
        event_ = &event;
        std::visit([this](const auto& fact) { on(fact); }, event.payload);
    }
    Survey finish() && {
        for (const auto& [partition, start] : starts_)
            if (has_consumer(partition)) count_unread(partition, start);
        for (const auto& [partition, replicas] : replicas_)
            if (!replicas.offline.empty() || replicas.in_sync < replicas.most)
                survey_.unsettled.push_back(partition);
        std::ranges::stable_sort(survey_.failures, std::greater{}, &FailureGroup::count);
        // The skipped rest of a transaction only follows from the failure that ended it.
        std::ranges::stable_partition(survey_.failures, [](const FailureGroup& group) {
            return !group.in_send || group.error != core::ErrorCode::transaction_abortable;
        });
        std::ranges::stable_sort(survey_.unread, std::greater{}, &UnreadRecords::count);
        return std::move(survey_);
    }

private:
    struct OpenBatch {
        BatchContents records;
        core::ErrorCode retried_for = core::ErrorCode::none;
    };
    struct Replicas {
        std::size_t in_sync = 0, most = 0;
        std::set<trace::Name> offline;
    };
    using Range = std::pair<core::Offset, core::Offset>;

    OpenBatch& batch(trace::BatchNumber number) { return batches_[event_->node][number]; }
    RecordId record(std::int64_t number) const {
        return {event_->node, trace::RecordNumber{number}};
    }
    void add(FailureGroup failure) {
        if (in_audit_) return;  // the report does not count it either
        if (failure.retried_for == failure.error) failure.retried_for = core::ErrorCode::none;
        for (FailureGroup& known : survey_.failures) {
            if (known.example.client != failure.example.client || known.error != failure.error ||
                known.retried_for != failure.retried_for || known.in_send != failure.in_send ||
                known.is_call != failure.is_call || known.unknown != failure.unknown)
                continue;
            known.count += failure.count;
            return;
        }
        failure.first = place_;
        survey_.failures.push_back(failure);
    }
    bool has_consumer(trace::Partition partition) const {
        const std::string name = words_.name(partition.topic);
        return std::ranges::any_of(words_.scenario.clients, [&](const scenario::Client& client) {
            return client.consumer &&
                   (contains(client.consumer->subscribe, name) ||
                    contains(client.consumer->assign, core::TopicPartition{name, partition.index}));
        });
    }
    void count_unread(trace::Partition partition, core::Offset start) {
        std::vector<Range>& polled = polled_[partition];
        polled.emplace_back(start, start);
        std::ranges::sort(polled);
        UnreadRecords unread{.partition = partition};
        core::Offset next{0};
        for (const auto& [from, to] : polled) {
            if (from > start) break;
            if (from > next && unread.count == 0) unread.first = next;
            if (from > next) unread.count += from - next;
            next = std::max(next, to);
        }
        if (unread.count > 0) survey_.unread.push_back(unread);
    }

    void set_isr(trace::Partition partition, std::size_t size) {
        Replicas& replicas = replicas_[partition];
        replicas.in_sync = size;
        replicas.most = std::max(replicas.most, size);
    }

    void on(const trace::LeaderElected& fact) {
        set_isr(fact.partition, fact.leader == core::no_broker ? 0 : fact.isr.view().size());
    }
    void on(const trace::IsrShrunk& fact) { set_isr(fact.partition, fact.isr.view().size()); }
    void on(const trace::IsrExpanded& fact) { set_isr(fact.partition, fact.isr.view().size()); }
    void on(const trace::ReplicaOffline& fact) {
        replicas_[fact.partition].offline.insert(event_->node);
    }
    void on(const trace::LogRecovered& fact) {
        replicas_[fact.partition].offline.erase(event_->node);
    }
    void on(const trace::NodeStarted&) { batches_.erase(event_->node); }
    void on(const trace::RecordMade& fact) {
        std::vector<bool>& keyed = keyed_[event_->node];
        const auto number = static_cast<std::size_t>(fact.record.value);
        if (keyed.size() <= number) keyed.resize(number + 1);
        keyed[number] = fact.key != 0;
    }
    void on(const trace::RecordSent& fact) {
        batch(fact.batch).records.add({fact.record.value, fact.count, fact.index});
    }
    void on(const trace::BatchSplit& fact) {
        batch(fact.into).records = batch(fact.batch).records.part(fact.index, fact.count);
    }
    void on(const trace::BatchRetried& fact) {
        batch(fact.batch).retried_for = fact.error;
        if (!survey_.first_retried)
            survey_.first_retried = record(batch(fact.batch).records.record_at(0));
    }
    void on(const trace::BatchAcknowledged& fact) { batches_[event_->node].erase(fact.batch); }
    void on(const trace::BatchFailed& fact) {
        const OpenBatch& failed = batch(fact.batch);
        std::int64_t example = failed.records.record_at(0);
        // One invalid record fails its whole batch. If one stands out by having no key, tell that.
        const std::vector<bool>& keyed = keyed_[event_->node];
        for (std::int32_t i = fact.count;
             fact.error == core::ErrorCode::invalid_record && i-- > 0;) {
            const auto number = static_cast<std::size_t>(failed.records.record_at(i));
            if (number > 0 && (number >= keyed.size() || !keyed[number]))
                example = failed.records.record_at(i);
        }
        add({.example = record(example),
             .error = fact.error,
             .retried_for = failed.retried_for,
             .unknown = fact.outcome == trace::Outcome::unknown,
             .count = fact.count});
        batches_[event_->node].erase(fact.batch);
    }
    void on(const trace::RecordRefused& fact) {
        add({.example = record(fact.record.value),
             .error = fact.error,
             .in_send = true,
             .count = fact.count});
    }
    void on(const trace::CallAnswered& fact) {
        if (fact.error != core::ErrorCode::none)
            add({.example = record(fact.record.value),
                 .error = fact.error,
                 .is_call = true,
                 .count = 1});
    }
    void on(const trace::RecordPolled& fact) {
        std::vector<Range>& polled = polled_[fact.partition];
        if (polled.empty() || polled.back().second != fact.offset)
            polled.emplace_back(fact.offset, fact.offset);
        polled.back().second = fact.offset + fact.count;
    }
    /// No consumer has to poll a marker or an aborted record.
    void on(const trace::MarkerAppended& fact) {
        const bool aborts = !fact.commit && fact.first_offset >= core::Offset{0};
        if (fact.role == trace::Role::leader)
            polled_[fact.partition].emplace_back(aborts ? fact.first_offset : fact.offset,
                                                 fact.offset + 1);
    }
    void on(const trace::LogStartAdvanced& fact) {
        core::Offset& start = starts_[fact.partition];
        start = std::max(start, fact.log_start_offset);
    }
    void on(const trace::FaultFired& fact) {
        Firings& firings = survey_.firings[fact.fault];
        if (firings.count++ == 0) {
            firings.first = event_->id;
            firings.time = event_->time;
        }
        if (described_.insert({fact.fault, fact.action, fact.target}).second)
            firings.actions.push_back(words_.action(fact));
    }
    void on(const trace::ApplicationStopped&) { survey_.stops.try_emplace(event_->node, place_); }
    void on(const trace::RecordProcessed& fact) {
        if (fact.failed && !survey_.stops.contains(event_->node))
            survey_.last_failed[event_->node] = fact;
    }
    void on(const trace::RunPhase& fact) {
        in_audit_ = fact.phase >= trace::Phase::audit;
        if (fact.phase <= trace::Phase::audit) survey_.end = event_->time;
    }
    void on(const trace::AuditEnded& fact) {
        if (fact.leader == core::no_broker) survey_.unreadable.push_back(fact.partition);
    }
    template <class Other>
    void on(const Other&) {}

    const Words& words_;
    Survey survey_;
    Place place_ = 0;
    bool in_audit_ = false;
    const trace::Event* event_ = nullptr;
    std::map<trace::Name, std::map<trace::BatchNumber, OpenBatch>> batches_;
    std::map<trace::Name, std::vector<bool>> keyed_;
    std::map<trace::Partition, std::vector<Range>> polled_;
    std::map<trace::Partition, core::Offset> starts_;
    std::map<trace::Partition, Replicas> replicas_;
    std::set<std::tuple<std::int32_t, trace::Name, trace::Name>> described_;
};

}  // namespace

Survey survey_trace(TraceReader& reader, const Words& words) {
    Surveyor surveyor(words);
    for (Place place = 0; place < reader.size(); ++place)
        surveyor.on_event(place, reader.at(place));
    return std::move(surveyor).finish();
}

}  // namespace brokerscope::sim::narrative
