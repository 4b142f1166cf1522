// Records that a client could not get written, gathered by what it was told, and why.

#include "sim/tell/explain/explanation_parts.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

using BatchKey = std::pair<trace::Name, trace::BatchNumber>;

/// Walks through the trace for what producers gave up or refused.
class Gatherer {
public:
    void on_event(Place place, const trace::Event& event) {
        if (const auto* sent = std::get_if<trace::RecordSent>(&event.payload)) {
            if (sent->index == 0) first_of_[{event.node, sent->batch}] = sent->record;
        } else if (const auto* refused = std::get_if<trace::RecordRefused>(&event.payload)) {
            add(place, event, refused->error, FailedSends::Kind::refused, refused->count,
                refused->record);
        } else if (const auto* failed = std::get_if<trace::BatchFailed>(&event.payload)) {
            const auto first = first_of_.find({event.node, failed->batch});
            add(place, event, failed->error,
                failed->outcome == trace::Outcome::unknown ? FailedSends::Kind::unknown
                                                           : FailedSends::Kind::failed,
                failed->count, first == first_of_.end() ? trace::RecordNumber{} : first->second);
        }
    }
    std::vector<FailedSends> groups() && {
        std::ranges::stable_sort(groups_, std::greater{}, &FailedSends::count);
        return std::move(groups_);
    }

private:
    void add(Place place, const trace::Event& event, core::ErrorCode error, FailedSends::Kind kind,
             std::int64_t count, trace::RecordNumber record) {
        auto group = std::ranges::find_if(groups_, [&](const FailedSends& one) {
            return one.record.client == event.node && one.error == error && one.kind == kind;
        });
        if (group == groups_.end())
            group =
                groups_.insert(groups_.end(), {.record = {event.node, record},
                                               .error = error,
                                               .kind = kind,
                                               .first = {place, event.id, event.time, event.node}});
        group->count += count;
    }

    std::map<BatchKey, trace::RecordNumber> first_of_;
    std::vector<FailedSends> groups_;
};

/// What stood between a client and the leaders at some moment.
class Obstacles {
public:
    Obstacles(TraceReader& reader, const FailedSends& failed, trace::Partition partition)
        : client_(failed.record.client), partition_(partition) {
        for (Place place = 0; place <= failed.first.place; ++place)
            std::visit([&](const auto& fact) { on(fact); }, at(reader, place).payload);
        // A try that had begun by then may have ended later.
        for (Place place = failed.first.place + 1; place < reader.size() && silent.empty();
             ++place) {
            const trace::Event& event = at(reader, place);
            if (const auto* closed = std::get_if<trace::ConnectionClosed>(&event.payload))
                on(*closed);
            if (std::holds_alternative<trace::ConnectionOpened>(event.payload) &&
                event.node == client_)
                break;
        }
    }

    std::int64_t unanswered = 0, learned = 0;
    std::set<trace::Name> silent;  ///< whom it could not reach
    trace::BrokerList isr;
    core::BrokerId leader = core::no_broker;
    std::optional<trace::Event> changed;  ///< when `isr` became this
    std::set<trace::Name> followers;      ///< that copy from a leader

private:
    const trace::Event& at(TraceReader& reader, Place place) {
        event_ = reader.at(place);
        return event_;
    }
    void on(const trace::ConnectionClosed& fact) {
        if (fact.from != client_ || event_.time < core::Instant{}) return;
        if (fact.reason == trace::CloseCause::timed_out) ++unanswered;
        if (fact.reason == trace::CloseCause::timed_out ||
            fact.reason == trace::CloseCause::refused)
            silent.insert(fact.to);
    }
    void on(const trace::LeaderLearned&) {
        if (event_.node == client_) ++learned;
    }
    void on(const trace::LeaderElected& fact) {
        if (fact.partition == partition_) set(fact.isr), leader = fact.leader;
    }
    void on(const trace::FollowerStarted& fact) {
        if (fact.partition == partition_) followers.insert(event_.node);
    }
    void on(const trace::LeaderStarted& fact) {
        if (fact.partition == partition_) followers.erase(event_.node);
    }
    void on(const trace::NodeCrashed&) { followers.erase(event_.node); }
    void on(const trace::NodeStopped&) { followers.erase(event_.node); }
    void on(const trace::IsrShrunk& fact) {
        if (fact.partition == partition_) set(fact.isr);
    }
    void on(const trace::IsrExpanded& fact) {
        if (fact.partition == partition_) set(fact.isr);
    }
    template <class Other>
    void on(const Other&) {}
    void set(const trace::BrokerList& now) {
        isr = now;
        changed = event_;
    }

    trace::Name client_;
    trace::Partition partition_;
    trace::Event event_;
};

class FailureReasons {
public:
    FailureReasons(const Explainable& what, const FailedSends& failed, const RecordStory& story,
                   const Wording& words)
        : failed_(failed),
          facts_(story.records.front()),
          words_(words),
          around_(what.reader, failed, facts_.partition) {}

    std::vector<Sentence> sentences() && {
        if (failed_.kind == FailedSends::Kind::refused)
            refused_at_once();
        else
            given_up();
        return std::move(sentences_);
    }

private:
    void say(Phrase phrase, const Values& values, std::vector<trace::EventId> events = {}) {
        sentences_.push_back({.text = words_.say(phrase, values), .events = std::move(events)});
    }
    std::string client() const { return words_.name(failed_.record.client); }
    std::string setting(std::string_view key, std::string_view otherwise) const {
        return words_.setting(failed_.record.client, key, otherwise);
    }

    void refused_at_once() {
        if (failed_.error == core::ErrorCode::message_too_large)
            return say(Phrase::why_too_large,
                       {{"client", client()},
                        {"record", facts_.label},
                        {"limit", setting("max.request.size", "1048576")}},
                       {failed_.first.event});
        if (failed_.error != core::ErrorCode::request_timed_out) return;
        const std::string limit = setting("max.block.ms", "60000");
        if (around_.learned > 0)
            return say(Phrase::why_buffer_full, {{"client", client()},
                                                 {"size", setting("buffer.memory", "33554432")},
                                                 {"ms", limit}});
        say(Phrase::why_no_metadata, {{"client", client()}, {"ms", limit}});
        connections();
    }

    void connections() {
        if (around_.silent.empty()) return;
        std::vector<std::string> brokers(around_.silent.size());
        std::ranges::transform(around_.silent, brokers.begin(),
                               [&](trace::Name broker) { return words_.name(broker); });
        say(around_.unanswered > 0 ? Phrase::why_unanswered : Phrase::why_connections_refused,
            {{"client", client()}, {"brokers", words_.list(brokers)}});
    }

    /// What the application does when it closes its producer, if it does not wait for ever.
    std::optional<core::Duration> close_timeout() const {
        const scenario::Client* known = words_.scenario.client(client());
        return known != nullptr && known->producer ? known->producer->close_timeout : std::nullopt;
    }

    void given_up() {
        const auto limit = close_timeout();
        if (limit && failed_.error == core::ErrorCode::unknown_server_error)
            return say(Phrase::why_closed_early,
                       {{"client", client()}, {"ms", std::to_string(limit->ns / 1'000'000)}},
                       {failed_.first.event});
        if (facts_.attempts.empty()) {
            say(Phrase::why_never_left, {{"client", client()},
                                         {"record", facts_.label},
                                         {"ms", setting("delivery.timeout.ms", "120000")}});
            if (around_.leader == core::no_broker && facts_.partition.topic != trace::Name{})
                say(Phrase::elected_nobody, {{"partition", words_.partition(facts_.partition)}},
                    changed());
            return connections();
        }
        const Attempt& last = facts_.attempts.back();
        const bool gave_no_second_try = setting("retries", "2147483647") == "0";
        last_try(last);
        if (gave_no_second_try)
            say(Phrase::why_no_retries, {{"client", client()}});
        else if (failed_.error == core::ErrorCode::request_timed_out)
            say(Phrase::why_delivery_timeout,
                {{"client", client()}, {"ms", setting("delivery.timeout.ms", "120000")}});
        if (!gave_no_second_try) connections();
    }

    void last_try(const Attempt& last) {
        const core::ErrorCode answered = last_answer();
        if (answered == core::ErrorCode::not_enough_replicas ||
            answered == core::ErrorCode::not_enough_replicas_after_append)
            return too_few();
        if (answered == core::ErrorCode::request_timed_out) return waited(last);
        if (answered == core::ErrorCode::message_too_large)
            return say(Phrase::why_too_large_for_broker,
                       {{"broker", words_.name(last.to)}, {"record", facts_.label}});
        if (answered != core::ErrorCode::none)
            return say(Phrase::refused,
                       {{"broker", words_.name(last.to)},
                        {"client", client()},
                        {"error", std::string(core::to_string(answered))}},
                       {facts_.answers.back().mark.event});
        const std::string correlation = std::to_string(last.correlation_id);
        if (last.request_lost)
            return say(Phrase::why_request_was_lost,
                       {{"correlation", correlation}, {"broker", words_.name(last.to)}},
                       {last.request_lost->event});
        say(Phrase::why_no_answer, {{"client", client()}, {"correlation", correlation}},
            {last.mark.event});
    }

    /// For a copy of an in-sync replica, or of one that was about to be: a leader spares it from
    /// chasing a high watermark that moves on (Partition.maybeIncrementLeaderHW).
    void waited(const Attempt& last) {
        const std::vector<trace::Name> holders = facts_.holders_at(failed_.first.place);
        const auto lacks_it = [&](const std::string& broker) {
            return std::ranges::none_of(
                holders, [&](trace::Name name) { return words_.name(name) == broker; });
        };
        std::vector<std::string> in_sync;
        for (const std::int32_t id : around_.isr.view())
            if (std::string broker = words_.broker(core::BrokerId{id}); lacks_it(broker))
                in_sync.push_back(std::move(broker));
        std::vector<std::string> joining;
        for (const trace::Name follower : around_.followers)
            if (std::string broker = words_.name(follower); lacks_it(broker))
                joining.push_back(std::move(broker));
        const bool joins = in_sync.empty() && !joining.empty();
        const std::vector<std::string>& others = joins ? joining : in_sync;
        say(joins ? Phrase::why_replica_joins : Phrase::why_replicas_slow,
            {{"broker", words_.name(last.to)},
             {"record", facts_.label},
             {"others",
              others.empty() ? words_.say(Phrase::word_other_replicas, {}) : words_.list(others)}},
            {facts_.answers.back().mark.event});
    }

    core::ErrorCode last_answer() const {
        return facts_.answers.empty() ? core::ErrorCode::none : facts_.answers.back().error;
    }

    void too_few() {
        say(Phrase::why_too_few_in_sync,
            {{"partition", words_.partition(facts_.partition)},
             {"isr", words_.brokers(around_.isr)},
             {"least", std::to_string(words_.min_isr(facts_.partition))}},
            changed());
    }

    std::vector<trace::EventId> changed() const {
        return around_.changed ? std::vector{around_.changed->id} : std::vector<trace::EventId>{};
    }

    const FailedSends& failed_;
    const RecordFacts& facts_;
    const Wording& words_;
    Obstacles around_;
    std::vector<Sentence> sentences_;
};

}  // namespace

std::vector<FailedSends> failed_sends(TraceReader& reader) {
    Gatherer gatherer;
    for (Place place = 0; place < reader.size(); ++place)
        gatherer.on_event(place, reader.at(place));
    return std::move(gatherer).groups();
}

std::vector<Sentence> reasons(const Explainable& what, const FailedSends& failed,
                              const RecordStory& story, const Wording& words) {
    return FailureReasons(what, failed, story, words).sentences();
}

}  // namespace brokerscope::sim
