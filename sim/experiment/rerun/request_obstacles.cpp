#include "sim/experiment/rerun/request_obstacles.h"

#include "sim/scenario/transactions.h"

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

/// A processor has a producer next to its consumer, with settings of its own.
bool is_of_producer(core::ApiKey api) {
    using enum core::ApiKey;
    constexpr core::ApiKey apis[] = {
        produce,           init_producer_id, add_partitions_to_txn, add_offsets_to_txn,
        txn_offset_commit, end_txn};
    return std::ranges::count(apis, api) > 0;
}

}  // namespace

RequestObstacles::RequestObstacles(Situation& now, const scenario::Scenario& scenario,
                                   const Stall& stall)
    : ClusterObstacles(now, scenario),
      now_(now),
      scenario_(scenario),
      stall_(stall),
      subject_(now.name(stall.name)) {
    const std::string_view topic = topic_of(stall.partition);
    if (!topic.empty())
        partition_ = {now.name(topic), static_cast<std::int32_t>(number_in(stall.partition.substr(
                                           stall.partition.rfind('/') + 1)))};
}

const scenario::Settings& RequestObstacles::consumer_settings(trace::Name node) const {
    const scenario::Client* client = scenario_.client(now_.names().text(node));
    return client != nullptr && client->consumer ? client->consumer->config : no_settings_;
}

const scenario::Settings& RequestObstacles::producer_settings(trace::Name node) const {
    const scenario::Client* client = scenario_.client(now_.names().text(node));
    const scenario::Settings* own =
        client == nullptr ? nullptr : scenario::producer_settings_of(*client);
    return own == nullptr ? no_settings_ : *own;
}

Waits RequestObstacles::of_own_disk(trace::Name client) {
    const auto& spans = now_.syncing[client];
    const auto next = spans.upper_bound(time_);
    if (next == spans.end() || next->second > time_) return {};
    return {wait(For::slow_node, client, text(client))};
}

Waits RequestObstacles::of_endless_connection(trace::Name client) {
    const Situation::Node& node = now_.node(client);
    const auto known = node.known_leaders.find(partition_);
    if (client != subject_ || stall_.subject != Stall::Subject::producer || node.pending == 0 ||
        known == node.known_leaders.end() || known->second == trace::Name{} ||
        now_.disconnected[known->second] > time_ ||
        stall_.to - time_ > Situation::Connecting::first)
        return {};
    if (const auto fault = now_.silencer(client, known->second);
        fault && node.asked_for_id == trace::Name{})
        silenced_.try_emplace(known->second, *fault);
    if (!silenced_.contains(known->second)) return {};
    Wait connection =
        wait(For::connection, client, text(known->second), {.fault = silenced_.at(known->second)});
    connection.setting = "socket.connection.setup.timeout.ms";
    return {connection};
}

Waits RequestObstacles::of_missed_election(trace::Name client) {
    const Situation::Node& node = now_.node(client);
    const auto known = node.known_leaders.find(partition_);
    if (known == node.known_leaders.end() || known->second != trace::Name{} ||
        node.refused_by.empty() || !node.unanswered.empty() || !of_connection(client).empty())
        return {};
    Wait stale = wait(For::stale_metadata, client, "");
    stale.partition = stall_.partition;
    stale.request = "Metadata";
    for (const trace::Name broker : node.refused_by)
        append(stale.because, of_broker(client, broker));
    return stale.because.empty() ? Waits{} : Waits{stale};
}

Waits RequestObstacles::of_connection(trace::Name client) {
    const auto& attempts = now_.failed_attempts[client];
    const auto next = std::ranges::upper_bound(attempts, time_, {}, &Situation::Connecting::to);
    if (next == attempts.end() || next->from > time_ || !now_.node(client).runs ||
        awaits(client, next->broker))
        return of_endless_connection(client);
    Wait connection = wait(For::connection, client, text(next->broker), {next->event, next->fault});
    // The timeout starts at 10 s and doubles with each failure, up to the maximum of 30 s.
    connection.setting = next->to - next->from > core::seconds(25)
                             ? "socket.connection.setup.timeout.max.ms"
                             : "socket.connection.setup.timeout.ms";
    connection.because = of_peer(client, next->broker);
    if (next->fault)
        std::erase_if(connection.because,
                      [&](const Wait& one) { return one.fault != next->fault; });
    return {connection};
}

Waits RequestObstacles::of_any_link(trace::Name client) {
    const trace::Name leader = now_.log(partition_).leader;
    Waits found = leader == trace::Name{} ? Waits{} : of_link(client, leader);
    for (const scenario::Broker& broker : scenario_.cluster.brokers)
        if (found.empty()) found = of_link(client, now_.name(broker.id));
    return found;
}

bool RequestObstacles::awaits(trace::Name client, trace::Name broker) {
    const scenario::Client* spec = scenario_.client(now_.names().text(client));
    const bool forgets =
        spec != nullptr && spec->producer &&
        in_force(core::ConfigRole::producer, spec->producer->config, "acks") == "0";
    return std::ranges::any_of(now_.node(client).unanswered, [&](const auto& one) {
        return one.message.to == broker && (!forgets || one.message.api != core::ApiKey::produce);
    });
}

bool RequestObstacles::awaits(trace::Name client, core::ApiKey api) {
    return std::ranges::any_of(now_.node(client).unanswered,
                               [&](const auto& one) { return one.message.api == api; });
}

Waits RequestObstacles::of_requests(trace::Name client, core::ApiKey api, bool needs_commit) {
    const trace::Name leader = now_.log(partition_).leader;
    const Situation::Node& node = now_.node(client);
    Waits found, stale = of_metadata(client, partition_);
    const bool is_starting = api == core::ApiKey::produce && !node.has_sent_batch &&
                             !node.unanswered.empty() && !awaits(client, leader);
    if (leader != trace::Name{} && stale.empty() && !is_starting)
        found = of_link(client, leader, api);
    // A request in flight is waited for, whoever leads the partition meanwhile.
    const auto sent = node.sent_to.find(partition_);
    if (api == core::ApiKey::produce && sent != node.sent_to.end() && sent->second != leader &&
        std::ranges::any_of(node.unanswered,
                            [&](const auto& one) {
                                return one.message.to == sent->second && one.message.api == api;
                            }) &&
        awaits(client, sent->second)) {
        if (leader == trace::Name{})
            found = of_link(client, sent->second, api);
        else if (stale.empty())
            return {};
    }
    // While a former leader holds the request, the state of the new one does not matter.
    const bool is_held =
        leader != trace::Name{} && !stale.empty() && awaits(client, now_.name(stale.front().whom));
    if (!is_held && (found.empty() || !of_broker(client, leader).empty()))
        append(found, of_partition(client, partition_, needs_commit && stale.empty()));
    // A leader that does not know of its successor keeps serving its old log.
    if (api == core::ApiKey::fetch && !stale.empty()) {
        const trace::Name former = now_.name(stale.front().whom);
        stale.front().because = of_metadata(former, partition_);
        if (!stale.front().because.empty() && of_peer(client, former, api).empty()) return stale;
    }
    // An unanswered request to the previous leader says more, and `of_response` reports it.
    if (found.empty() && !stale.empty() && !awaits(client, now_.name(stale.front().whom))) {
        Waits& why = stale.front().because;
        why = of_connection(client);
        if (why.empty() || why.front().whom != stale.front().whom)
            why = of_peer(client, now_.name(stale.front().whom), api);
        if (why.empty()) why = of_broker(client, now_.name(stale.front().whom));
        if (!stale.front().because.empty()) found = std::move(stale);
    }
    if (found.empty()) found = of_missed_election(client);
    // A hanging attempt to connect can outlast the leader's outage and its replacement.
    if (Waits hanging = api == core::ApiKey::produce ? of_connection(client) : Waits{};
        !hanging.empty() && !found.empty() && node.known_leaders.contains(partition_) &&
        hanging.front().whom == text(node.known_leaders.at(partition_)))
        append(found, std::move(hanging));
    if (node.throttled_until > time_)
        found.push_back(
            wait(For::throttled, client, text(node.throttled_by), {node.throttled, {}}));
    return found;
}

Waits RequestObstacles::of_group_write(const trace::Message& request) {
    constexpr core::ApiKey writes[] = {core::ApiKey::sync_group, core::ApiKey::offset_commit,
                                       core::ApiKey::consumer_group_heartbeat};
    const trace::Partition offsets = now_.offsets_partition(
        in_force(core::ConfigRole::consumer, consumer_settings(request.from), "group.id"));
    if (std::ranges::count(writes, request.api) == 0 || now_.log(offsets).leader != request.to)
        return {};
    Waits found = of_followers(offsets);
    return found.empty() ? of_high_watermark(request.to, offsets) : found;
}

bool RequestObstacles::is_background(const trace::Message& message,
                                     const scenario::Settings& settings) {
    const trace::Name client = message.from;
    // Other brokers do not delay a consumer that is fetching from the leader.
    if (const trace::Name leader = now_.log(partition_).leader;
        message.api == core::ApiKey::fetch && message.to != leader &&
        of_metadata(client, partition_).empty() && !settings.contains("client.rack"))
        return true;
    if (const trace::Name leader = now_.log(partition_).leader;
        message.to != leader && awaits(client, leader) &&
        (message.api == core::ApiKey::metadata || message.api == core::ApiKey::list_offsets))
        return true;
    // A metadata refresh runs in the background, but the application waits for a commit.
    if (message.api == core::ApiKey::metadata && awaits(client, core::ApiKey::end_txn)) return true;
    if (client != subject_ || stall_.subject != Stall::Subject::producer ||
        (message.api != core::ApiKey::produce && message.api != core::ApiKey::metadata))
        return false;
    // A producer waits for the broker that has its batch, or is to get it.
    const Situation::Node& node = now_.node(client);
    for (const auto* targets : {&node.sent_to, &node.known_leaders})
        for (const Situation::Request& other : node.unanswered)
            if (targets->contains(partition_) && other.message.to == targets->at(partition_) &&
                (other.message.api == core::ApiKey::api_versions ||
                 (other.message.api == core::ApiKey::produce &&
                  in_force(core::ConfigRole::producer, settings, "acks") != "0")))
                return message.to != other.message.to ||
                       (message.api == core::ApiKey::metadata &&
                        of_link(client, message.to, message.api).empty());
    return false;
}

Waits RequestObstacles::of_response(trace::Name client, core::ConfigRole role,
                                    const scenario::Settings& settings) {
    for (const Situation::Request& request : now_.node(client).unanswered) {
        const trace::Message& message = request.message;
        if (is_background(message, settings)) continue;
        Wait response = wait(For::response, client, text(message.to), {request.event, {}});
        // Once a restart has lost the request, nothing else is a reason, unless it was lost before.
        const Waits link = of_link(client, message.to, message.api);
        const bool is_forgotten = now_.is_lost(request) && (link.empty() || !link.front().is_lost);
        if (!is_forgotten) response.because = of_peer(client, message.to, message.api);
        if (response.because.empty() && message.api == core::ApiKey::produce) {
            response.because = of_metadata(message.to, partition_);
            // A former leader holds the request because it waits for a follower.
            for (const trace::Name replica : now_.log(partition_).replicas)
                if (!response.because.empty() && replica != message.to &&
                    replica != now_.controller())
                    append(response.because, of_link(message.to, replica, core::ApiKey::fetch));
        }
        if (response.because.empty()) response.because = of_group_write(message);
        if (response.because.empty() && message.api != core::ApiKey::fetch)
            response.because = of_link(message.to, now_.controller());

        if (response.because.empty() && message.api == core::ApiKey::produce)
            response.because = of_high_watermark(message.to, partition_);
        const bool is_held =
            (message.api == core::ApiKey::fetch || message.api == core::ApiKey::join_group) &&
            !now_.is_lost(request);
        if ((is_held && response.because.empty()) ||
            (message.api == core::ApiKey::produce && in_force(role, settings, "acks") == "0"))
            continue;
        if (const trace::Name coordinator =
                message.api == core::ApiKey::join_group || message.api == core::ApiKey::sync_group
                    ? now_.coordinator(in_force(role, settings, "group.id"))
                    : message.to;
            coordinator != message.to && coordinator != trace::Name{} &&
            now_.node(message.to).runs &&
            request.incarnation == now_.node(message.to).incarnation && !response.because.empty() &&
            response.because.front().who == response.whom) {
            response.reason = For::former_coordinator;
            return {response};
        }
        response.request = core::to_string(message.api);
        response.is_lost = is_forgotten;
        if (is_forgotten) response.fault = now_.ends[{message.to, request.incarnation}].fault;
        // AbstractCoordinator.sendJoinGroupRequest waits for the longer of the two.
        if (message.api == core::ApiKey::join_group &&
            number_in(in_force(role, settings, "max.poll.interval.ms")) + 5000 >
                number_in(in_force(role, settings, "request.timeout.ms")))
            limit(response, role, settings, "max.poll.interval.ms");
        else if (is_of_producer(message.api))
            limit(response, core::ConfigRole::producer, producer_settings(client),
                  "request.timeout.ms");
        else
            limit(response, role, settings, "request.timeout.ms");
        return {response};
    }
    return {};
}

Waits RequestObstacles::of_consumer_response(trace::Name consumer) {
    // A paused process does not read the response, even if it has arrived.
    if (now_.node(consumer).paused && !now_.node(consumer).unanswered.empty())
        return of_process(subject_, consumer);
    return of_response(consumer, core::ConfigRole::consumer, consumer_settings(consumer));
}

bool RequestObstacles::is_filling(const scenario::Client& client) {
    const Situation::Node& node = now_.node(now_.name(client.id));
    const Situation::Transaction& open = now_.transaction(scenario::transactional_id_of(client));
    return open.decided == trace::no_event && node.ending == trace::no_event &&
           !node.written.empty() && std::ranges::includes(open.partitions, node.written);
}

Waits RequestObstacles::of_transaction(const scenario::Client& client) {
    const std::string id(scenario::transactional_id_of(client));
    if (id.empty()) return {};
    const trace::Name producer = now_.name(client.id);
    const trace::Partition state = now_.state_partition(id);
    const trace::Name coordinator = now_.log(state).leader;
    if (now_.log(state).replicas.empty()) return {};
    const Situation::Transaction& open = now_.transaction(id);
    const core::Duration timeout = core::milliseconds(number_in(in_force(
        core::ConfigRole::producer, producer_settings(producer), "transaction.timeout.ms")));
    // Only an overdue transaction needs its coordinator, to abort it.
    if (stall_.subject != Stall::Subject::producer && is_filling(client) &&
        time_ - open.opened < timeout)
        return {};
    const bool is_decided = open.decided != trace::no_event;
    Wait made = wait(is_decided ? For::markers : For::transaction_coordinator, producer, client.id,
                     {open.decided, {}});
    Waits& why = made.because;
    // With transaction version 2, a producer sends its records without asking the coordinator.
    const bool only_produces =
        (stall_.subject == Stall::Subject::producer || now_.node(producer).pending > 0) &&
        (awaits(producer, core::ApiKey::produce) ||
         now_.node(producer).retrying.contains(partition_) ||
         !of_link(producer, now_.log(partition_).leader, core::ApiKey::produce).empty()) &&
        !awaits(producer, core::ApiKey::end_txn) &&
        !awaits(producer, core::ApiKey::add_partitions_to_txn);
    // Nobody asks the coordinator until the batch has reached the leader.
    if (!is_decided && only_produces && stall_.subject == Stall::Subject::producer &&
        !of_link(producer, now_.log(partition_).leader, core::ApiKey::produce).empty())
        return {};
    if (!is_decided && !only_produces)
        why = of_link(producer, coordinator, core::ApiKey::add_partitions_to_txn);
    // A leader asks the coordinator before the first append of each transaction.
    if (!is_decided && why.empty() && stall_.subject == Stall::Subject::producer)
        why =
            of_link(now_.log(partition_).leader, coordinator, core::ApiKey::add_partitions_to_txn);
    if (why.empty() || coordinator == trace::Name{}) why = of_partition(producer, state, true);
    // A slow disk delays each write a little, but keeps no transaction open.
    if (!is_decided && !awaits(producer, coordinator) && stall_.subject != Stall::Subject::producer)
        std::erase_if(why, [](const Wait& one) { return one.reason == For::slow_node; });
    if (!is_decided) return why.empty() ? Waits{} : Waits{made};
    for (const trace::Partition partition : open.partitions) {
        if (why.empty()) why = of_partition(coordinator, partition, true);
        if (why.empty())
            why = of_link(coordinator, now_.log(partition).leader, core::ApiKey::write_txn_markers);
    }
    if (why.empty() || why.front().reason != For::network)
        append(why, of_response(coordinator, core::ConfigRole::broker, no_settings_));
    return {made};
}

Waits RequestObstacles::of_stable_offset(trace::Name consumer) {
    const Situation::Log& log = now_.log(partition_);
    const scenario::Client* reader = scenario_.client(text(consumer));
    if (log.held_back == trace::no_event || reader == nullptr ||
        !scenario::reads_committed(*reader))
        return {};
    Wait held = wait(For::open_transaction, consumer, stall_.partition, {log.held_back, {}});
    for (const scenario::Client& client : scenario_.clients) {
        const auto& open = now_.transaction(scenario::transactional_id_of(client));
        if (!open.partitions.contains(partition_)) continue;
        append(held.because, of_process(consumer, now_.name(client.id)));
        append(held.because, of_transaction(client));
        if (client.producer)
            append(held.because, of_response(now_.name(client.id), core::ConfigRole::producer,
                                             client.producer->config));
        const bool waits_for_acks =
            client.producer && now_.node(now_.name(client.id)).pending > 0 &&
            std::ranges::any_of(client.producer->send, &scenario::Send::wait);
        if (client.producer && is_filling(client) && !waits_for_acks &&
            of_process(consumer, now_.name(client.id)).empty())
            held.because.push_back(wait(For::transaction_end, consumer, client.id));
    }
    return {held};
}

Waits RequestObstacles::of_writes() {
    Waits found = of_partition(subject_, partition_, true);
    for (const scenario::Client& client : scenario_.clients) {
        const trace::Name producer = now_.name(client.id);
        if (!client.producer || !now_.node(producer).runs ||
            std::ranges::count(client.producer->send, topic_of(stall_.partition),
                               &scenario::Send::topic) == 0)
            continue;
        if (found.empty()) found = of_producer(producer);
        // A producer that waits for a response does not notice that the topic is gone.
        else if (found.back().reason == For::deleted && awaits(producer, core::ApiKey::produce))
            append(found,
                   of_response(producer, core::ConfigRole::producer, client.producer->config));
    }
    return found;
}

Waits RequestObstacles::of_producer_id(trace::Name producer, const scenario::Settings& settings) {
    const trace::Name broker = now_.node(producer).asked_for_id;
    if (broker == trace::Name{} || now_.node(producer).has_sent_batch) return {};
    Wait id = wait(For::producer_id, producer, text(producer));
    id.because = of_link(producer, broker, core::ApiKey::init_producer_id);
    if (id.because.empty()) id.because = of_controller(producer);
    if (id.because.empty())
        id.because = of_link(broker, now_.controller(), core::ApiKey::allocate_producer_ids);
    if (id.because.empty() || id.because.front().reason != For::connection)
        append(id.because, of_forwarding(broker));
    if (id.because.empty())
        id.because = of_response(producer, core::ConfigRole::producer, settings);
    // send() is still waiting for metadata, so no batch needs the ID yet.
    if (now_.node(producer).pending == 0 && !id.because.empty() &&
        id.because.front().request == "Metadata")
        return id.because;
    if (id.because.empty()) id.because = of_peer(producer, broker);
    return {id};
}

Waits RequestObstacles::of_producer(trace::Name producer) {
    Waits found = of_process(producer, producer);
    // It would have had to wait for the partition even without its pause.
    if (now_.node(producer).paused && !now_.log(partition_).replicas.empty())
        append(found, of_partition(producer, partition_, false));
    if (found.empty()) found = of_own_disk(producer);
    // What an isolated producer knows or tries does not matter, but an outage would hold it too.
    if (const Situation::Obstacle* cut = now_.isolation(producer);
        cut != nullptr && found.empty()) {
        found = {wait(For::network, producer, "", cut->mark)};
        if (Waits id = of_producer_id(producer, producer_settings(producer));
            !id.empty() && !id.front().because.empty() && id.front().because.front().is_lost &&
            !producer_settings(producer).contains("transactional.id"))
            append(found, std::move(id));
        if (!now_.log(partition_).replicas.empty())
            append(found, of_partition(producer, partition_, false));
    }
    if (!found.empty()) return found;
    const scenario::Client* client = scenario_.client(text(producer));
    const scenario::Settings& settings = producer_settings(producer);
    const auto setting = [&](std::string_view key) {
        return in_force(core::ConfigRole::producer, settings, key);
    };
    if (stall_.partition.empty()) {
        for (const scenario::Broker& broker : scenario_.cluster.brokers) {
            const Waits trouble = of_peer(producer, now_.name(broker.id));
            append(found, trouble.empty() ? of_broker(producer, now_.name(broker.id)) : trouble);
        }
        append(found, of_controller(producer));
        return found;
    }
    const bool needs_all = setting("acks") == "all" || setting("acks") == "-1";
    Waits transaction = client != nullptr ? of_transaction(*client) : Waits{};
    if (!transaction.empty() && transaction.front().reason == For::markers &&
        of_partition(producer, partition_, false).empty())
        return transaction;
    if (transaction.empty() && awaits(producer, core::ApiKey::end_txn))
        return of_response(producer, core::ConfigRole::producer, settings);
    if (now_.node(producer).ending != trace::no_event && now_.node(producer).pending == 0)
        return transaction;
    // Nothing is appended, or replicated, until the coordinator has added the partition.
    const bool is_adding = awaits(producer, core::ApiKey::add_partitions_to_txn);
    const bool can_append =
        client == nullptr || transaction.empty() ||
        (!is_adding &&
         now_.transaction(scenario::transactional_id_of(*client)).partitions.contains(partition_));
    // A batch that the leader rejects does not wait for followers.
    const auto& retrying = now_.node(producer).retrying;
    const bool is_rejected =
        retrying.contains(partition_) &&
        retrying.at(partition_).first == core::ErrorCode::out_of_order_sequence_number &&
        !awaits(producer, core::ApiKey::produce);
    found = of_requests(producer, core::ApiKey::produce, needs_all && can_append && !is_rejected);
    // These hold at the same time as the trouble of a leader. The longest one is the reason.
    if (found.empty() || (!can_append && transaction.front().reason != For::markers))
        append(found, std::move(transaction));
    if (client != nullptr && scenario::transactional_id_of(*client).empty())
        append(found, of_producer_id(producer, settings));
    if (found.empty()) found = of_response(producer, core::ConfigRole::producer, settings);
    if (const auto last = retrying.find(partition_); found.empty() && last != retrying.end()) {
        found = {wait(For::retries, producer, stall_.partition, {last->second.second, {}})};
        found.front().partition = stall_.partition;
        found.front().value = core::to_string(last->second.first);
    }
    return found;
}

}  // namespace brokerscope::sim::cause
