#include "sim/experiment/rerun/situation.h"

#include "sim/experiment/rerun/settings_in_force.h"

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

/// Does the application commit what it has processed before it polls again?
bool commits_in_turn(const scenario::Process& process) {
    return process.commit.when == scenario::Commit::When::after && !process.commit.async &&
           process.emit.empty() && !process.hands_over;
}

bool has_node(const std::vector<trace::Name>& nodes, trace::Name node) {
    return std::ranges::find(nodes, node) != nodes.end();
}

}  // namespace

Situation::Situation(const scenario::Scenario& scenario, const trace::NameTable& names)
    : scenario_(scenario), names_(names), roles_(scenario, names_) {}

bool Situation::on_event(const trace::Event& event) {
    const trace::Name active = controller();
    time_ = event.time;
    blame_attempts();
    roles_.on_event(event);
    on_replica_fetch(event);
    const bool is_request = on_request_event(event);
    return on_network_event(event) || is_request || on_log_event(event) ||
           on_consumer_event(event) || on_client_event(event) || on_group_event(event) ||
           on_transaction_event(event) || on_node_event(event) || active != controller() ||
           std::holds_alternative<trace::ConnectionClosed>(event.payload);
}

trace::Name Situation::coordinator(std::string_view group) const {
    const std::vector<trace::Name> found = roles_.resolve(
        {{.kind = scenario::NodeRef::Kind::coordinator, .name = std::string(group)}}, nullptr);
    return found.empty() ? trace::Name{} : found.front();
}

trace::Partition Situation::offsets_partition(std::string_view group) {
    std::uint32_t hash = 0;  // Java's String.hashCode
    for (const char letter : group) hash = hash * 31 + static_cast<unsigned char>(letter);
    const std::int64_t magnitude =
        std::abs(std::int64_t{static_cast<std::int32_t>(hash)}) & INT32_MAX;
    const std::int64_t partitions = number_in(in_force(
        core::ConfigRole::broker, scenario_.cluster.config, "offsets.topic.num.partitions"));
    return {name("__consumer_offsets"),
            static_cast<std::int32_t>(magnitude % std::max<std::int64_t>(partitions, 1))};
}

const Situation::Obstacle* Situation::between(trace::Name one, trace::Name other,
                                              core::ApiKey api) const {
    const auto found = std::ranges::find_if(obstacles_, [&](const Obstacle& obstacle) {
        if (obstacle.kind == Obstacle::Kind::isolation)
            return has_node(obstacle.a, one) != has_node(obstacle.a, other);
        if (obstacle.message && api != core::ApiKey::none && obstacle.message->api != api)
            return false;
        return (has_node(obstacle.a, one) && has_node(obstacle.b, other)) ||
               (has_node(obstacle.a, other) && has_node(obstacle.b, one));
    });
    return found == obstacles_.end() ? nullptr : &*found;
}

trace::Partition Situation::state_partition(std::string_view id) {
    const auto partitions = static_cast<std::int32_t>(
        number_in(in_force(core::ConfigRole::broker, scenario_.cluster.config,
                           "transaction.state.log.num.partitions")));
    return {name("__transaction_state"), partition_for_id(id, std::max(partitions, 1))};
}

const Situation::Obstacle* Situation::isolation(trace::Name node) const {
    const auto found = std::ranges::find_if(obstacles_, [&](const Obstacle& obstacle) {
        return obstacle.kind == Obstacle::Kind::isolation && has_node(obstacle.a, node);
    });
    return found == obstacles_.end() ? nullptr : &*found;
}

const Situation::Obstacle* Situation::slowness(trace::Name node) const {
    const auto found = std::ranges::find_if(obstacles_, [&](const Obstacle& obstacle) {
        return obstacle.kind == Obstacle::Kind::slowness && has_node(obstacle.a, node);
    });
    return found == obstacles_.end() ? nullptr : &*found;
}

Situation::Mark Situation::mark_of(const trace::Event& event) const {
    const auto fired = firings_.find(event.cause);
    if (fired == firings_.end()) return {.event = event.id};
    return {event.id, fired->second};
}

trace::Name Situation::broker(std::int32_t id) {
    for (const scenario::Broker& one : scenario_.cluster.brokers)
        if (one.node_id.value == id) return names_.intern(one.id);
    return {};
}

void Situation::end_process(const trace::Event& event) {
    Node& node = nodes_[event.node];
    const bool was_told_why = node.stopped_by.has_value();
    Mark mark = mark_of(event);
    std::string_view action = scenario::Shutdown::word;
    if (node.disk_failure != trace::no_event)
        action = doomed_.contains({event.node, scenario::DiskError::word})
                     ? scenario::DiskError::word
                     : scenario::DiskFull::word;
    if (std::holds_alternative<trace::NodeCrashed>(event.payload)) action = scenario::CrashAt::word;
    if (const auto doom = doomed_.find({event.node, action}); doom != doomed_.end() && !mark.fault)
        mark.fault = doom->second;
    doomed_.erase({event.node, scenario::Shutdown::word});
    ends[{event.node, node.incarnation}] = mark;
    node = {.incarnation = node.incarnation,
            .changed = was_told_why ? node.changed : mark,
            .stopped_by = node.stopped_by,
            .disk_failure = node.disk_failure,
            .is_fenced = node.is_fenced};
    if (const auto* crash = std::get_if<trace::NodeCrashed>(&event.payload))
        node.is_off = crash->power;
    for (auto& [name, group] : groups_)
        std::erase_if(group.holders, [&](const auto& held) { return held.second == event.node; });
}

bool Situation::on_node_event(const trace::Event& event) {
    const trace::Payload& fact = event.payload;
    if (const auto* started = std::get_if<trace::NodeStarted>(&fact)) {
        Node& node = nodes_[event.node];
        node = {.runs = true,
                .incarnation = started->incarnation,
                .changed = {.event = event.id, .fault = node.changed.fault},
                .is_fenced = node.is_fenced};
    } else if (std::holds_alternative<trace::NodeCrashed>(fact) ||
               std::holds_alternative<trace::NodeStopped>(fact)) {
        end_process(event);
    } else if (const auto* stopped = std::get_if<trace::ApplicationStopped>(&fact)) {
        nodes_[event.node].stopped_by = stopped->error;
        nodes_[event.node].changed = {.event = event.id};
    } else if (std::holds_alternative<trace::QuorumElected>(fact) ||
               std::holds_alternative<trace::ControllerActivated>(fact)) {
        nodes_[event.node].is_active = std::holds_alternative<trace::ControllerActivated>(fact);
    } else if (std::holds_alternative<trace::NodePaused>(fact)) {
        nodes_[event.node].paused = mark_of(event);
    } else if (std::holds_alternative<trace::NodeResumed>(fact)) {
        nodes_[event.node].paused.reset();
    } else if (std::holds_alternative<trace::LogDirFailed>(fact)) {
        nodes_[event.node].disk_failure = event.id;
    } else if (const auto* fenced = std::get_if<trace::BrokerFenced>(&fact)) {
        nodes_[broker(fenced->broker.value)].is_fenced = true;
    } else if (const auto* unfenced = std::get_if<trace::BrokerUnfenced>(&fact)) {
        Node& node = nodes_[broker(unfenced->broker.value)];
        node.is_fenced = false;
        node.is_back = true;
    } else {
        return false;
    }
    return true;
}

void Situation::set_isr(const trace::Event& event, trace::Partition partition,
                        const trace::BrokerList& isr) {
    Log& log = logs_[partition];
    std::vector<trace::Name> members;
    for (const std::int32_t id : isr.view()) members.push_back(broker(id));
    if (members != log.isr) log.isr_changed = event.id;
    log.replicas.insert(members.begin(), members.end());
    log.isr = std::move(members);
}

void Situation::start_replica(trace::Name node, trace::Partition partition,
                              core::LeaderEpoch epoch) {
    nodes_[node].epochs[partition] = epoch;
    if (Log& log = logs_[partition]; !log.replicas.empty()) log.replicas.insert(node);
}

bool Situation::on_log_event(const trace::Event& event) {
    if (const auto* elected = std::get_if<trace::LeaderElected>(&event.payload)) {
        set_isr(event, elected->partition, elected->isr);
        logs_[elected->partition].leader = broker(elected->leader.value);
        logs_[elected->partition].elected = event.id;
        logs_[elected->partition].removed_unheard.clear();
    } else if (const auto* leads = std::get_if<trace::LeaderStarted>(&event.payload)) {
        nodes_[event.node].known_leaders[leads->partition] = event.node;
        logs_[leads->partition].end = leads->log_end_offset;
        logs_[leads->partition].hw = leads->hw;
        logs_[leads->partition].removed_unheard.clear();
        start_replica(event.node, leads->partition, leads->epoch);
    } else if (const auto* batch = std::get_if<trace::BatchAppended>(&event.payload)) {
        if (Log& log = logs_[batch->partition]; log.leader == event.node)
            log.end = batch->base_offset + batch->count;
    } else if (const auto* commit = std::get_if<trace::HwAdvanced>(&event.payload)) {
        if (Log& log = logs_[commit->partition]; log.leader == event.node) log.hw = commit->hw;
    } else if (const auto* follows = std::get_if<trace::FollowerStarted>(&event.payload)) {
        nodes_[event.node].known_leaders[follows->partition] = broker(follows->leader.value);
        start_replica(event.node, follows->partition, follows->epoch);
    } else if (const auto* gone = std::get_if<trace::LogDeleted>(&event.payload)) {
        nodes_[event.node].known_leaders.erase(gone->partition);
        nodes_[event.node].epochs.erase(gone->partition);
        if (Log& log = logs_[gone->partition]; !has_node(log.isr, event.node))
            log.replicas.erase(event.node);
    } else if (const auto* shrunk = std::get_if<trace::IsrShrunk>(&event.payload)) {
        set_isr(event, shrunk->partition, shrunk->isr);
        if (Log& log = logs_[shrunk->partition];
            between(log.leader, event.node, core::ApiKey::fetch) != nullptr)
            log.removed_unheard.insert(broker(shrunk->removed.value));
    } else if (const auto* adopted = std::get_if<trace::IsrAdopted>(&event.payload)) {
        logs_[adopted->partition].removed_unheard.clear();
    } else if (const auto* expanded = std::get_if<trace::IsrExpanded>(&event.payload)) {
        set_isr(event, expanded->partition, expanded->isr);
    } else if (const auto* moving = std::get_if<trace::ReassignmentStarted>(&event.payload)) {
        for (const std::int32_t id : moving->adding.view())
            logs_[moving->partition].replicas.insert(broker(id));
    } else if (const auto* moved = std::get_if<trace::ReassignmentEnded>(&event.payload)) {
        for (const std::int32_t id : moved->removed.view())
            logs_[moved->partition].replicas.erase(broker(id));
    } else if (const auto* deleted = std::get_if<trace::TopicDeleted>(&event.payload)) {
        for (auto& [partition, log] : logs_)
            if (partition.topic == deleted->topic &&
                (!log.replicas.empty() || log.deleted.event == trace::no_event))
                log = {.elected = event.id, .deleted = {event.id, last_deletion_}};
    } else {
        return false;
    }
    return true;
}

bool Situation::on_group_event(const trace::Event& event) {
    if (const auto* joined = std::get_if<trace::MemberJoined>(&event.payload)) {
        groups_[joined->group].members[joined->member] = {joined->client,
                                                          nodes_[joined->client].incarnation};
        groups_[joined->group].last_join = event.time;
    } else if (const auto* left = std::get_if<trace::MemberLeft>(&event.payload)) {
        groups_[left->group].members.erase(left->member);
    } else if (const auto* started = std::get_if<trace::GroupRebalancing>(&event.payload)) {
        Group& group = groups_[started->group];
        group.rebalancing = event.id;
        group.is_syncing = false;
        group.was_empty = group.stored.empty() && group.members.size() <= 1;
    } else if (const auto* done = std::get_if<trace::GroupRebalanced>(&event.payload)) {
        Group& group = groups_[done->group];
        group.rebalancing = trace::no_event;
        group.stored = group.members;

    } else if (const auto* moved = std::get_if<trace::CoordinatorStarted>(&event.payload)) {
        // A new coordinator knows nothing of a rebalance that its predecessor did not complete.
        for (auto& [id, group] : groups_) {
            if (group.rebalancing == trace::no_event ||
                offsets_partition(names_.text(id)) != moved->partition)
                continue;
            group.rebalancing = trace::no_event;
            group.members = group.stored;
        }
    } else if (const auto* assigned = std::get_if<trace::PartitionAssigned>(&event.payload)) {
        groups_[assigned->group].assigned[assigned->partition] = assigned->member;
    } else if (const auto* acquired = std::get_if<trace::PartitionAcquired>(&event.payload)) {
        groups_[acquired->group].holders[acquired->partition] = event.node;
        nodes_[event.node].revoked.erase(acquired->partition);
    } else if (const auto* revoked = std::get_if<trace::PartitionRevoked>(&event.payload)) {
        auto& holders = groups_[revoked->group].holders;
        const auto held = holders.find(revoked->partition);
        if (held != holders.end() && held->second == event.node) holders.erase(held);
        nodes_[event.node].failing.erase(revoked->partition);
        nodes_[event.node].revoked.insert(revoked->partition);
    } else {
        return false;
    }
    return true;
}

bool Situation::on_transaction_event(const trace::Event& event) {
    using State = trace::TxnState;
    if (const auto* changed = std::get_if<trace::TxnChanged>(&event.payload)) {
        Transaction& transaction = transactions_[changed->transactional_id];
        const bool is_decided =
            changed->state == State::prepare_commit || changed->state == State::prepare_abort;
        transaction.decided = is_decided ? event.id : trace::no_event;
        if (!is_decided && changed->state != State::ongoing) transaction.partitions.clear();
    } else if (std::holds_alternative<trace::TxnEnding>(event.payload) ||
               std::holds_alternative<trace::TxnOffsetSent>(event.payload)) {
        nodes_[event.node].ending = event.id;
    } else if (std::holds_alternative<trace::TxnEnded>(event.payload)) {
        nodes_[event.node].ending = trace::no_event;
        nodes_[event.node].written.clear();
    } else if (const auto* result = std::get_if<trace::RecordDerived>(&event.payload)) {
        // The work is done, although the record counts as processed only after the commit.
        std::erase_if(nodes_[event.node].jobs, [&](const auto& job) {
            return job.second.partition == result->partition &&
                   job.second.offset == result->offset.value;
        });
    } else if (const auto* added = std::get_if<trace::TxnPartitionAdded>(&event.payload)) {
        Transaction& open = transactions_[added->transactional_id];
        if (open.partitions.empty()) open.opened = event.time;
        open.partitions.insert(added->partition);
    } else if (const auto* stable = std::get_if<trace::LsoChanged>(&event.payload)) {
        logs_[stable->partition].lso = stable->lso;
        logs_[stable->partition].held_back = stable->lso < stable->hw ? event.id : trace::no_event;
    } else {
        return false;
    }
    return true;
}

bool Situation::on_consumer_event(const trace::Event& event) {
    if (const auto* taken = std::get_if<trace::RecordTaken>(&event.payload)) {
        // The retry of a parked record does not make the records after it new work.
        core::Offset& next = nodes_[event.node].cursors[taken->partition].taken;
        next = std::max(next, taken->offset + 1);
        nodes_[event.node].jobs[taken->worker] = {taken->partition, taken->offset.value, event.id};
    } else if (const auto* done = std::get_if<trace::RecordProcessed>(&event.payload)) {
        Node& node = nodes_[event.node];
        node.jobs.erase(done->worker);
        const auto failing = node.failing.find(done->partition);
        const scenario::Client* client = scenario_.client(names_.text(event.node));
        node.owes_commit =
            client != nullptr && client->consumer && commits_in_turn(client->consumer->process);
        const bool retries =
            client != nullptr && client->consumer &&
            (!client->consumer->process.fails.empty() || client->consumer->process.emit.empty()) &&
            (client->consumer->process.on_error == scenario::OnError::retry ||
             client->consumer->process.on_error == scenario::OnError::park_key);
        if (done->failed && retries && !node.revoked.contains(done->partition))
            node.failing.try_emplace(done->partition, done->partition, done->offset.value,
                                     event.id);
        else if (failing != node.failing.end() && failing->second.offset == done->offset.value)
            node.failing.erase(failing);
    } else if (const auto* commit = std::get_if<trace::CommitSent>(&event.payload)) {
        const scenario::Client* client = scenario_.client(names_.text(event.node));
        nodes_[event.node].owes_commit = false;
        if (!commit->automatic && client != nullptr && !client->is_real() && client->consumer &&
            !client->consumer->process.commit.async)
            nodes_[event.node].committing = event.id;
    } else if (const auto* result = std::get_if<trace::CommitAnswered>(&event.payload)) {
        if (!core::is_retriable(result->error)) nodes_[event.node].committing = trace::no_event;
    } else if (const auto* moved = std::get_if<trace::ReadReplicaChanged>(&event.payload)) {
        nodes_[event.node].read_replicas[moved->partition] = broker(moved->replica.value);

    } else if (const auto* poll = std::get_if<trace::RecordPolled>(&event.payload)) {
        Cursor& cursor = nodes_[event.node].cursors[poll->partition];
        cursor = {poll->offset + poll->count, std::min(cursor.taken, poll->offset)};
        nodes_[event.node].committing = trace::no_event;
    } else {
        return false;
    }
    return true;
}

bool Situation::on_client_event(const trace::Event& event) {
    if (std::holds_alternative<trace::ProducerIdentified>(event.payload)) {
        nodes_[event.node].asked_for_id = {};
    } else if (const auto* learned = std::get_if<trace::LeaderLearned>(&event.payload)) {
        nodes_[event.node].known_leaders[learned->partition] = broker(learned->leader.value);
    } else if (const auto* sent = std::get_if<trace::RecordSent>(&event.payload)) {
        nodes_[event.node].written.insert(sent->partition);
        nodes_[event.node].pending += sent->count;
        // The first leader that a client learns of has no event.
        nodes_[event.node].known_leaders.try_emplace(sent->partition,
                                                     logs_[sent->partition].leader);
    } else if (const auto* reset = std::get_if<trace::PositionReset>(&event.payload)) {
        nodes_[event.node].cursors[reset->partition] = {reset->to, reset->to};
        nodes_[event.node].known_leaders.try_emplace(reset->partition,
                                                     logs_[reset->partition].leader);
    } else if (const auto* batch = std::get_if<trace::BatchSent>(&event.payload)) {
        nodes_[event.node].known_leaders[batch->partition] = batch->to;
        nodes_[event.node].has_sent_batch = true;
        nodes_[event.node].sent_to[batch->partition] = batch->to;
    } else if (const auto* retried = std::get_if<trace::BatchRetried>(&event.payload)) {
        if (retried->attempt > 1)
            nodes_[event.node].retrying[retried->partition] = {retried->error, event.id};
    } else if (const auto* acked = std::get_if<trace::BatchAcknowledged>(&event.payload)) {
        nodes_[event.node].retrying.erase(acked->partition);
        nodes_[event.node].pending -= acked->count;
    } else if (const auto* failed = std::get_if<trace::BatchFailed>(&event.payload)) {
        nodes_[event.node].retrying.erase(failed->partition);
        nodes_[event.node].pending -= failed->count;
    } else if (const auto* throttled = std::get_if<trace::ClientThrottled>(&event.payload)) {
        Node& node = nodes_[throttled->client];
        node.throttled_until = event.time + core::milliseconds(throttled->throttle_time_ms);
        node.throttled_by = event.node;
        node.throttled = event.id;
    } else {
        return false;
    }
    return true;
}

void Situation::end_join_phase(trace::Name client) {
    const scenario::Client* spec = scenario_.client(names_.text(client));
    if (spec == nullptr || !spec->consumer) return;
    Group& group = groups_[name(spec->consumer->group())];
    for (const auto& [id, member] : group.members)
        group.is_syncing |=
            member.client == client && member.incarnation == nodes_[client].incarnation;
}

bool Situation::on_request_event(const trace::Event& event) {
    if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload)) {
        if (sent->kind == trace::Kind::response && sent->api == core::ApiKey::join_group) {
            end_join_phase(sent->to);
            return true;
        }
        if (sent->kind == trace::Kind::request && sent->api == core::ApiKey::broker_registration)
            return ++nodes_[sent->from].registrations > 1;
        if (sent->kind != trace::Kind::request || (!has_node(roles_.clients(), sent->from) &&
                                                   sent->api != core::ApiKey::write_txn_markers))
            return false;
        Node& client = nodes_[sent->from];
        if (sent->api == core::ApiKey::init_producer_id) client.asked_for_id = sent->to;
        if (sent->api == core::ApiKey::find_coordinator) client.asked_for_coordinator = sent->to;
        if (sent->api == core::ApiKey::join_group ||
            sent->api == core::ApiKey::consumer_group_heartbeat)
            client.asked_for_coordinator = {};
        // A commit has no event until the consumer has found a coordinator to send it to.
        if (sent->api == core::ApiKey::find_coordinator && client.owes_commit &&
            client.jobs.empty() && client.failing.empty() && client.committing == trace::no_event)
            client.committing = event.id;
        if (sent->api == core::ApiKey::sync_group) end_join_phase(sent->from);
        if (sent->api == core::ApiKey::join_group) client.committing = trace::no_event;
        if (sent->api == core::ApiKey::consumer_group_heartbeat) {
            const bool is_rapid = event.time - client.last_heartbeat < core::milliseconds(200);
            client.rapid_heartbeats = is_rapid ? client.rapid_heartbeats + 1 : 0;
            client.last_heartbeat = event.time;
        }
        client.unanswered.push_back(
            {static_cast<const trace::Message&>(*sent), event.id, nodes_[sent->to].incarnation});
        return true;
    }
    const auto* got = std::get_if<trace::MessageDelivered>(&event.payload);
    const auto* closed = std::get_if<trace::ConnectionClosed>(&event.payload);
    if (closed == nullptr && (got == nullptr || got->kind != trace::Kind::response)) return false;
    if (closed != nullptr && closed->reason == trace::CloseCause::refused)
        nodes_[event.node].refused_by.insert(closed->to);
    if (got != nullptr && got->api == core::ApiKey::metadata) nodes_[event.node].refused_by.clear();
    // Responses come in order, so a response also settles earlier requests with acks=0.
    return std::erase_if(nodes_[event.node].unanswered, [&](const Request& one) {
               return closed != nullptr ? one.message.connection == closed->connection
                                        : one.message.connection == got->connection &&
                                              one.message.correlation_id <= got->correlation_id;
           }) > 0;
}

}  // namespace brokerscope::sim::cause
