// The history of a wait: the state changes of its clients and partition, and what held for most of
// it. See historian.h.

#include "sim/explain/history/historian.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

bool Historian::is_waiter(const Wait& wait, const Moment& moment) const {
    if (wait.reads) return is_reader(moment);
    if (moment.group != trace::Name{}) return false;
    return wait.producer == trace::Name{} ? moment.partition.topic != trace::Name{}
                                          : moment.client == wait.producer;
}

bool Historian::concerns(const Wait& wait, const Moment& moment) const {
    using namespace trace;
    const bool is_here = wait.partition.topic == Name{}
                             ? !run_.text(moment.partition.topic).starts_with("__")
                             : moment.partition == wait.partition;
    if (const auto* deleted = moment.as<TopicDeleted>())
        return deleted->topic == wait.partition.topic;
    if (moment.is<LeaderElected, ReplicaOffline>()) return is_here;
    if (moment.is<IsrShrunk, IsrExpanded>()) return is_here && !wait.reads;
    if (!is_waiter(wait, moment)) return false;
    // A processor also waits for its output, which is in another partition.
    if (moment.is<BatchRetried, BatchFailed, BatchSplit>()) return is_here || wait.reads;
    if (moment.is<PartitionAcquired, CommitRejected>()) return is_here;
    if (moment.is<RecordProcessed>())
        return is_here && !value(moment, Scope::application, "process.fails").empty();
    if (const auto* changed = moment.as<TxnChanged>()) return changed->cause == TxnCause::timeout;
    return moment
        .is<ClientThrottled, ConnectionClosed, TxnFailed, ApplicationStopped, PollOverdue>();
}

/// Processes that were down or paused for at least half of the wait.
void Historian::add_outages(const Wait& wait) {
    std::map<trace::Name, const Moment*> down;
    std::size_t controllers_down = 0;
    const auto& controllers = run_.scenario.cluster.controllers;
    const Moment* owner = last<trace::PartitionAcquired>(
        changes(0, wait.from.place),
        [&](const Moment& one) { return is_reader(one) && one.partition == wait.partition; });
    const Moment* leader = last<trace::LeaderStarted>(
        changes(0, wait.from.place),
        [&](const Moment& one) { return one.partition == wait.partition; });
    const auto close = [&](const Moment& since, core::Instant until) {
        const core::Duration span = until - std::max(since.time(), wait.from.time());
        if (span < wait.length() / 2) return;
        const std::string node = run_.text(since.client);
        const bool is_client = is_waiter(wait, since) &&
                               (!wait.reads || owner == nullptr || owner->client == since.client);
        if (is_client || (leader != nullptr && leader->client == since.client))
            add(&since, "not-running", {.span = span});
        if (is_client && wait.reads && since.is<trace::NodeStopped>() &&
            !value(since, Scope::consumer, "group.instance.id").empty() &&
            value(since, Scope::consumer, "group.protocol") == "classic" &&
            first<trace::MemberLeft>(changes(owner == nullptr ? 0 : owner->place),
                                     [&](const Moment& one) {
                                         return one.client == since.client &&
                                                one.time() < wait.from.time() + wait.length() / 2;
                                     }) == nullptr)
            add(&since, "static-member");
        if (std::ranges::contains(controllers, node, &scenario::Controller::id) &&
            2 * ++controllers_down >= controllers.size())
            add(&since, "no-controller");
    };
    for (const Moment& one : changes(0, wait.until.place)) {
        if (one.is<trace::NodeCrashed, trace::NodeStopped, trace::NodePaused,
                   trace::ApplicationStopped>())
            down.try_emplace(one.client, &one);
        if (!one.is<trace::NodeStarted, trace::NodeResumed>()) continue;
        if (const auto was = down.extract(one.client)) close(*was.mapped(), one.time());
    }
    for (const auto& [node, since] : down) close(*since, wait.until.time());
}

/// The state of the partition in the middle of the wait.
void Historian::add_obstacles(const Wait& wait) {
    const auto middle =
        static_cast<Place>(run_.reader.lower_bound(wait.from.time() + wait.length() / 2));
    const Moments before = changes(0, std::max<Place>(middle, 1) - 1);
    const auto is_here = [&](const Moment& one) { return one.partition == wait.partition; };
    const Moment* elected = last<trace::LeaderElected>(before, is_here);
    if (elected != nullptr && elected->get<trace::LeaderElected>().leader == core::no_broker)
        return add(elected);
    if (!wait.reads || !lives_.empty())
        if (const Moment* isr = last<trace::IsrShrunk, trace::IsrExpanded>(before, is_here);
            isr != nullptr && isr->is<trace::IsrShrunk>() &&
            (lives_.empty() ||
             first<trace::HwAdvanced>(between(lives_.front(), 0, middle)) == nullptr) &&
            note_small_isr(*isr))
            add(isr);

    const Moment* replica = last<trace::ReadReplicaChanged>(
        before, [&](const Moment& one) { return wait.reads && is_here(one) && is_reader(one); });
    if (replica != nullptr && replica->get<trace::ReadReplicaChanged>().replica != core::no_broker)
        add(replica, "follower-fetch");
    const Moment* held = last<trace::LsoChanged>(before, is_here);
    if (held == nullptr ||
        held->get<trace::LsoChanged>().lso == held->get<trace::LsoChanged>().hw ||
        held->time() > wait.from.time() + wait.length() / 4)
        return;
    if (std::ranges::none_of(readers_, [&](trace::Name node) {
            return value({.client = node}, Scope::consumer, "isolation.level") == "read_committed";
        }))
        return;
    add(held, "open-transaction");
    add(last<trace::MarkerAppended>(changes(middle, wait.until.place), is_here));
}

void Historian::add_rebalances(const Wait& wait) {
    const Moment* start = nullptr;
    for (const Moment& one : changes(0, wait.until.place)) {
        if (one.group != group_) continue;
        if (one.is<trace::GroupRebalancing>() && start == nullptr) start = &one;
        if (!one.is<trace::GroupRebalanced>() || start == nullptr) continue;
        const auto& began = start->get<trace::GroupRebalancing>();
        const auto is_here = [&](const Moment& assigned) {
            return assigned.group == group_ && assigned.partition == wait.partition;
        };
        if (began.why == trace::Rebalance::subscription &&
            start->time() > wait.from.time() + wait.length() / 2 &&
            wait.partition.topic != trace::Name{} &&
            first<trace::PartitionAssigned>(changes(0, start->place), is_here) == nullptr &&
            value(*start, Scope::consumer, "group.protocol") == "classic")
            add(start, "stale-metadata");
        const Finding took{.span = one.time() - start->time()};
        if (one.time() - std::max(start->time(), wait.from.time()) >= wait.length() / 2) {
            add(last<trace::MemberLeft>(changes(start->place, one.place), [&](const Moment& left) {
                return left.group == group_ && left.time() == one.time();
            }));
            // A member rejoins only in its next poll.
            const auto middle =
                static_cast<Place>(run_.reader.lower_bound(start->time() + took.span / 2));
            for (const trace::Name member : readers_)
                note_long_poll({.place = middle,
                                .event = {.time = start->time() + took.span / 2},
                                .client = member});
            // The delay starts over as long as members keep joining.
            const core::Duration delay = core::milliseconds(
                cause::number_in(value(one, Scope::broker, "group.initial.rebalance.delay.ms")));
            if (began.generation == 0 &&
                took.span < delay * (one.get<trace::GroupRebalanced>().members + 1))
                add(&one, "first-rebalance", took);
            else
                add(&one, "slow-rebalance", took);
        }
        start = nullptr;
    }
}

/// A consumer that worked on other records for most of the wait, and members that had no work.
void Historian::add_backlog(const Wait& wait) {
    if (!wait.until.is<trace::RecordPolled, trace::RecordTaken, trace::RecordProcessed>()) return;
    Moment start;
    core::Duration busy;
    core::Instant since = wait.from.time();
    std::int64_t open = 0, done = 0;
    for (Place place = 0; place <= wait.until.place; ++place) {
        if (run_.graph.index().node(place) != wait.until.client) continue;
        const Moment one = moment_at(run_.reader, place);
        if (place > wait.from.place && open > 0) busy = busy + (one.time() - since);
        since = std::max(one.time(), wait.from.time());
        if (one.is<trace::NodeCrashed, trace::NodeStopped, trace::NodePaused>()) open = 0;
        if (one.is<trace::RecordTaken>()) ++open;
        if (one.is<trace::RecordTaken>() && done == 0) start = one;
        if (!one.is<trace::RecordProcessed>()) continue;
        open = std::max<std::int64_t>(open - 1, 0);
        if (place > wait.from.place && !one.get<trace::RecordProcessed>().failed) ++done;
    }
    // A processor's record also counts as open while it waits for its output.
    if (busy < wait.length() / 2 || done == 0 ||
        (done == 1 && !value(start, Scope::application, "process.emit").empty()))
        return;
    add(&start, "backlog", {.count = done});
    std::map<trace::Partition, trace::Name> owners;
    std::map<trace::Name, std::int64_t> shares;
    Moment rebalanced;
    for (const Moment& one : changes(0, wait.until.place)) {
        if (one.group == group_ && one.is<trace::PartitionAssigned>())
            owners[one.partition] = one.client;
        if (one.group == group_ && one.is<trace::GroupRebalanced>()) rebalanced = one;
    }
    if (rebalanced.place == no_place) return;
    for (const auto& [partition, owner] : owners) ++shares[owner];
    const std::int64_t idle = rebalanced.get<trace::GroupRebalanced>().members - std::ssize(shares);
    rebalanced.client = wait.until.client;
    if (idle > 0 && shares[rebalanced.client] > 1)
        note(MechanismId("idle-members").row, rebalanced,
             {.count = shares[rebalanced.client], .other = idle});
}

/// A request that had no response for half of the wait, or one that was sent again and again.
void Historian::add_requests(const Wait& wait) {
    using enum core::ApiKey;
    std::map<std::pair<trace::LinkId, std::int32_t>, Moment> open;
    std::map<std::pair<trace::Name, core::ApiKey>, Finding> sent;
    const auto close = [&](const Moment& request, const Moment& end) {
        if (end.time() - std::max(request.time(), wait.from.time()) >= wait.length() / 2)
            note(MechanismId("no-response").row, request, {.span = end.time() - request.time()});
    };
    // A fetch can be on its way when the wait starts.
    for (auto place =
             static_cast<Place>(run_.reader.lower_bound(wait.from.time() - core::seconds(1)));
         place <= wait.until.place; ++place) {
        const Moment one = moment_at(run_.reader, place);
        if (!is_waiter(wait, one) || run_.client(one.client) == nullptr) continue;
        if (const auto* request = one.as<trace::MessageSent>()) {
            // Other fetches are held on purpose, and with acks=0 no response is due.
            if (request->api == fetch
                    ? wait.length() > core::seconds(2)
                    : request->api != produce || value(one, Scope::producer, "acks") != "0")
                open[{request->connection, request->correlation_id}] = one;
            Finding& same = sent[{one.client, request->api}];
            if (same.count++ == 0) same.moment = one;
            same.span = one.time() - same.moment.time();
        } else if (const auto* response = one.as<trace::MessageDelivered>()) {
            if (const auto was = open.extract({response->connection, response->correlation_id}))
                close(was.mapped(), one);
        } else if (const auto* closed = one.as<trace::ConnectionClosed>()) {
            const auto was = open.lower_bound({closed->connection, INT32_MIN});
            if (was != open.end() && was->first.first == closed->connection)
                close(was->second, one);
        }
    }
    constexpr std::int64_t again_and_again = 10;
    for (const core::ApiKey api : {init_producer_id, end_txn, add_partitions_to_txn, offset_fetch,
                                   list_offsets, join_group, find_coordinator, metadata})
        for (const auto& [key, same] : sent)
            if (key.second == api && same.count >= again_and_again &&
                same.span >= wait.length() / 2)
                note(MechanismId("repeated-request").row, same.moment, same);
}

void Historian::add_wait(const Wait& wait) {
    is_waiting_ = true;
    const std::size_t known = history_.findings.size();
    std::map<std::tuple<std::size_t, trace::Name, core::ErrorCode>, std::vector<const Moment*>>
        alike;
    for (const Moment& one : changes(wait.from.place, wait.until.place))
        if (concerns(wait, one))
            alike[{one.event.payload.index(), one.client, one.error}].push_back(&one);
    std::map<Place, const std::vector<const Moment*>*> in_order;
    for (const auto& [key, all] : alike) in_order[all.front()->place] = &all;
    for (const auto& [place, all] : in_order) {
        // What was over early cannot be the reason for the rest of the wait.
        const bool is_over = all->back()->time() < wait.from.time() + wait.length() / 4;
        const bool repeats = !all->front()
                                  ->is<trace::LeaderElected, trace::IsrShrunk, trace::IsrExpanded,
                                       trace::PartitionAcquired>();
        const Moment* told = repeats ? all->front() : all->back();
        if (is_over)
            mention(told);
        else
            add(told);
        if (repeats) history_.steps.at(told->place).repeats = std::ssize(*all);
        // The controller fences a broker and moves its partitions in one decision.
        if (!is_over && told->is<trace::LeaderElected, trace::IsrShrunk>())
            add(first<trace::BrokerFenced>(
                run_.changes, [&](const Moment& one) { return one.time() == told->time(); }));
    }
    add_obstacles(wait);
    add_outages(wait);
    if (wait.reads) add_rebalances(wait);
    if (wait.reads) add_backlog(wait);
    if (history_.findings.size() == known &&
        (wait.partition.topic != trace::Name{} || wait.producer != trace::Name{}))
        add_requests(wait);
    is_waiting_ = false;
}

bool Historian::waited(bool reads) {
    const Moments life = lives_.empty() ? Moments{} : lives_.front();
    const Moment* start =
        reads ? last_where(life, &Moment::is_write) : last<trace::RecordSent>(life);
    if (start == nullptr && !life.empty()) start = &life.front();
    const bool has_interval = example_.waits_from != no_place;
    if (!has_interval && start == nullptr) return false;
    const Wait wait{.from = has_interval ? moment_at(run_.reader, example_.waits_from) : *start,
                    .until = moment_at(run_.reader, has_interval ? example_.witness : run_.end()),
                    .reads = reads,
                    .producer = records_.empty() ? example_.client : records_.front().client,
                    .partition = has_interval ? example_.partition : start->partition};
    if (!life.empty()) add(&wait.from);
    if (wait.until.place != run_.end()) add(&wait.until);
    if (reads)
        mention(
            first<trace::RecordPolled>(life, [&](const Moment& one) { return is_reader(one); }));
    const Moment* sent = first<trace::BatchSent>(between(life, wait.from.place, wait.until.place));
    if (!reads) mention(first_where(life, &Moment::is_write));
    add_wait(wait);
    is_waiting_ = true;
    if (!reads && sent != nullptr && sent->time() - wait.from.time() >= wait.length() / 2)
        add(sent, "in-buffer", {.span = sent->time() - wait.from.time()});
    return true;
}

}  // namespace brokerscope::sim::narrative
