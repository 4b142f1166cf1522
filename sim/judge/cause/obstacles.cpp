#include "sim/judge/cause/obstacles.h"

#include "sim/judge/cause/cluster_obstacles.h"
#include "sim/scenario/transactions.h"

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

/// Reads from a situation what the subject of a stall is waiting for.
class Obstacles : ClusterObstacles {
public:
    Obstacles(Situation& now, const scenario::Scenario& scenario, const Stall& stall)
        : ClusterObstacles(now, scenario),
          now_(now),
          scenario_(scenario),
          stall_(stall),
          subject_(now.name(stall.name)) {
        const std::string_view topic = topic_of(stall.partition);
        if (!topic.empty())
            partition_ = {now.name(topic),
                          static_cast<std::int32_t>(
                              number_in(stall.partition.substr(stall.partition.rfind('/') + 1)))};
    }

    Waits at(core::Instant time) {
        time_ = time;
        Waits found = of_subject();
        const bool is_group = stall_.subject == Stall::Subject::group;
        const trace::Name holder = is_group ? holder_in(now_.group(subject_)) : subject_;
        for (const scenario::Client& client : scenario_.clients) {
            const bool is_member = holder == trace::Name{} && client.consumer &&
                                   client.consumer->group() == stall_.name;
            if (!is_member && now_.name(client.id) != holder) continue;
            if (found.empty()) found = of_connection(now_.name(client.id));
            if (found.empty()) found = of_any_link(now_.name(client.id));
        }
        return found;
    }

private:
    Waits of_subject() {
        switch (stall_.subject) {
            case Stall::Subject::group: return of_group();
            case Stall::Subject::consumer: return of_consumer(subject_);
            case Stall::Subject::producer: return of_producer(subject_);
            case Stall::Subject::partition: return of_writes();
        }
        return {};
    }

    const scenario::Settings& consumer_settings(trace::Name node) const {
        const scenario::Client* client = scenario_.client(now_.names().text(node));
        return client != nullptr && client->consumer ? client->consumer->config : no_settings_;
    }
    Waits of_connection(trace::Name client) {
        const auto& attempts = now_.failed_attempts[client];
        const auto next = std::ranges::upper_bound(attempts, time_, {}, &Situation::Connecting::to);
        if (next == attempts.end() || next->from > time_ || !now_.node(client).runs ||
            awaits(client, next->broker))
            return {};
        Wait connection = wait(For::connection, client, text(next->broker), {next->event, {}});
        connection.setting = "socket.connection.setup.timeout.ms";
        connection.because = of_peer(client, next->broker);
        return {connection};
    }

    /// The last resort: a fault that hits any request of a client, such as Metadata or ListOffsets.
    Waits of_any_link(trace::Name client) {
        const trace::Name leader = now_.log(partition_).leader;
        Waits found = leader == trace::Name{} ? Waits{} : of_link(client, leader);
        for (const scenario::Broker& broker : scenario_.cluster.brokers)
            if (found.empty()) found = of_link(client, now_.name(broker.id));
        return found;
    }
    bool awaits(trace::Name client, trace::Name broker) {
        const scenario::Client* spec = scenario_.client(now_.names().text(client));
        const bool forgets =
            spec != nullptr && spec->producer &&
            in_force(core::ConfigRole::producer, spec->producer->config, "acks") == "0";
        return std::ranges::any_of(now_.node(client).unanswered, [&](const auto& one) {
            return one.message.to == broker &&
                   (!forgets || one.message.api != core::ApiKey::produce);
        });
    }

    bool awaits(trace::Name client, core::ApiKey api) {
        return std::ranges::any_of(now_.node(client).unanswered,
                                   [&](const auto& one) { return one.message.api == api; });
    }

    /// What keeps a client's requests for the partition from succeeding.
    Waits of_requests(trace::Name client, core::ApiKey api, bool needs_commit) {
        const trace::Name leader = now_.log(partition_).leader;
        const Situation::Node& node = now_.node(client);
        Waits found, stale = of_metadata(client, partition_);
        const bool is_starting = api == core::ApiKey::produce && !node.has_sent_batch &&
                                 !node.unanswered.empty() && !awaits(client, leader);
        if (leader != trace::Name{} && stale.empty() && !is_starting)
            found = of_link(client, leader, api);
        // While a former leader holds the request, the state of the new one does not matter.
        const bool is_held = leader != trace::Name{} && !stale.empty() &&
                             awaits(client, now_.name(stale.front().whom));
        if (!is_held && (found.empty() || !of_broker(client, leader).empty()))
            append(found, of_partition(client, partition_, needs_commit));
        // A leader that does not know of its successor keeps serving its old log.
        if (api == core::ApiKey::fetch && !stale.empty()) {
            const trace::Name former = now_.name(stale.front().whom);
            stale.front().because = of_metadata(former, partition_);
            if (!stale.front().because.empty() && of_peer(client, former, api).empty())
                return stale;
        }
        // An unanswered request to the previous leader says more, and `of_response` reports it.
        if (found.empty() && !stale.empty() && !awaits(client, now_.name(stale.front().whom))) {
            Waits& why = stale.front().because;
            why = of_connection(client);
            if (why.empty() || why.front().whom != stale.front().whom)
                why = of_peer(client, now_.name(stale.front().whom), api);
            if (!stale.front().because.empty()) found = std::move(stale);
        }
        if (node.throttled_until > time_)
            found.push_back(
                wait(For::throttled, client, text(node.throttled_by), {node.throttled, {}}));
        return found;
    }

    /// A coordinator responds to these requests once it has replicated what they changed.
    Waits of_group_write(const trace::Message& request) {
        constexpr core::ApiKey writes[] = {core::ApiKey::sync_group, core::ApiKey::offset_commit,
                                           core::ApiKey::consumer_group_heartbeat};
        const trace::Partition offsets = now_.offsets_partition(
            in_force(core::ConfigRole::consumer, consumer_settings(request.from), "group.id"));
        if (std::ranges::count(writes, request.api) == 0 || now_.log(offsets).leader != request.to)
            return {};
        return of_followers(offsets);
    }
    /// The client's oldest unanswered request, except those that a healthy broker also holds.
    Waits of_response(trace::Name client, core::ConfigRole role,
                      const scenario::Settings& settings) {
        for (const Situation::Request& request : now_.node(client).unanswered) {
            const trace::Message& message = request.message;
            // Other brokers do not delay a consumer that is fetching from the leader.
            if (const trace::Name leader = now_.log(partition_).leader;
                message.api == core::ApiKey::fetch && message.to != leader &&
                of_metadata(client, partition_).empty() && !settings.contains("client.rack"))
                continue;
            if (const trace::Name leader = now_.log(partition_).leader;
                message.to != leader && awaits(client, leader) &&
                (message.api == core::ApiKey::metadata ||
                 message.api == core::ApiKey::list_offsets))
                continue;
            Wait response = wait(For::response, client, text(message.to), {request.event, {}});
            // Once a restart has lost the request, nothing else is a reason.
            if (request.incarnation == now_.node(message.to).incarnation)
                response.because = of_peer(client, message.to, message.api);
            if (response.because.empty() && message.api == core::ApiKey::produce)
                response.because = of_metadata(message.to, partition_);
            if (response.because.empty() && message.api != core::ApiKey::fetch)
                response.because = of_link(message.to, now_.controller());
            if (response.because.empty()) response.because = of_group_write(message);
            if (response.because.empty() && message.api == core::ApiKey::produce)
                response.because = of_high_watermark(message.to, partition_);
            const bool is_held =
                (message.api == core::ApiKey::fetch || message.api == core::ApiKey::join_group) &&
                request.incarnation == now_.node(message.to).incarnation;
            if ((is_held && response.because.empty()) ||
                (message.api == core::ApiKey::produce && in_force(role, settings, "acks") == "0"))
                continue;
            response.request = core::to_string(message.api);
            response.is_lost = request.incarnation != now_.node(message.to).incarnation;
            // AbstractCoordinator.sendJoinGroupRequest waits for the longer of the two.
            if (message.api == core::ApiKey::join_group &&
                number_in(in_force(role, settings, "max.poll.interval.ms")) + 5000 >
                    number_in(in_force(role, settings, "request.timeout.ms")))
                limit(response, role, settings, "max.poll.interval.ms");
            else
                limit(response, role, settings, "request.timeout.ms");
            return {response};
        }
        return {};
    }
    Waits of_consumer_response(trace::Name consumer) {
        return of_response(consumer, core::ConfigRole::consumer, consumer_settings(consumer));
    }

    /// What keeps a producer's coordinator from completing its transaction, or from serving it.
    Waits of_transaction(const scenario::Client& client) {
        const std::string id(scenario::transactional_id_of(client));
        if (id.empty()) return {};
        const trace::Name producer = now_.name(client.id);
        const trace::Partition state = now_.state_partition(id);
        const trace::Name coordinator = now_.log(state).leader;
        if (now_.log(state).replicas.empty()) return {};
        const Situation::Transaction& open = now_.transaction(id);
        const bool is_decided = open.decided != trace::no_event;
        Wait made = wait(is_decided ? For::markers : For::transaction_coordinator, producer,
                         client.id, {open.decided, {}});
        Waits& why = made.because;
        // With transaction version 2, a producer sends its records without asking the coordinator.
        const bool only_produces =
            stall_.subject == Stall::Subject::producer &&
            (awaits(producer, core::ApiKey::produce) ||
             now_.node(producer).retrying.contains(partition_) ||
             !of_link(producer, now_.log(partition_).leader, core::ApiKey::produce).empty()) &&
            !awaits(producer, core::ApiKey::end_txn) &&
            !awaits(producer, core::ApiKey::add_partitions_to_txn);
        if (!is_decided && !only_produces)
            why = of_link(producer, coordinator, core::ApiKey::add_partitions_to_txn);
        // A leader asks the coordinator before the first append of each transaction.
        if (!is_decided && why.empty() && stall_.subject == Stall::Subject::producer)
            why = of_link(now_.log(partition_).leader, coordinator,
                          core::ApiKey::add_partitions_to_txn);
        if (why.empty() || coordinator == trace::Name{}) why = of_partition(producer, state, true);
        // A slow disk delays each write a little, but keeps no transaction open.
        if (!is_decided && !awaits(producer, coordinator) &&
            stall_.subject != Stall::Subject::producer)
            std::erase_if(why, [](const Wait& one) { return one.reason == For::slow_node; });
        if (!is_decided) return why.empty() ? Waits{} : Waits{made};
        for (const trace::Partition partition : open.partitions) {
            if (why.empty()) why = of_partition(coordinator, partition, true);
            if (why.empty())
                why = of_link(coordinator, now_.log(partition).leader,
                              core::ApiKey::write_txn_markers);
        }
        if (why.empty() || why.front().reason != For::network)
            append(why, of_response(coordinator, core::ConfigRole::broker, no_settings_));
        return {made};
    }
    /// Empty unless an open transaction limits what the consumer can read.
    Waits of_stable_offset(trace::Name consumer) {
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
        }
        return {held};
    }

    /// A partition without trouble of its own waits for its producers.
    Waits of_writes() {
        Waits found = of_partition(subject_, partition_, true);
        for (const scenario::Client& client : scenario_.clients)
            if (found.empty() && client.producer && now_.node(now_.name(client.id)).runs &&
                std::ranges::count(client.producer->send, topic_of(stall_.partition),
                                   &scenario::Send::topic) > 0)
                found = of_producer(now_.name(client.id));
        return found;
    }

    Waits of_producer_id(trace::Name producer, const scenario::Settings& settings) {
        const trace::Name broker = now_.node(producer).asked_for_id;
        if (broker == trace::Name{} || now_.node(producer).has_sent_batch) return {};
        Wait id = wait(For::producer_id, producer, text(producer));
        id.because = of_link(producer, broker, core::ApiKey::init_producer_id);
        if (id.because.empty()) id.because = of_controller(producer);
        if (id.because.empty())
            id.because = of_link(broker, now_.controller(), core::ApiKey::allocate_producer_ids);
        if (id.because.empty())
            id.because = of_response(producer, core::ConfigRole::producer, settings);
        if (id.because.empty()) id.because = of_peer(producer, broker);
        return {id};
    }

    Waits of_producer(trace::Name producer) {
        Waits found = of_process(producer, producer);
        if (!found.empty()) return found;
        const scenario::Client* client = scenario_.client(text(producer));
        const scenario::Settings& settings =
            client != nullptr && client->producer ? client->producer->config : no_settings_;
        const auto setting = [&](std::string_view key) {
            return in_force(core::ConfigRole::producer, settings, key);
        };
        if (stall_.partition.empty()) {
            for (const scenario::Broker& broker : scenario_.cluster.brokers) {
                const Waits trouble = of_peer(producer, now_.name(broker.id));
                append(found,
                       trouble.empty() ? of_broker(producer, now_.name(broker.id)) : trouble);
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
        // Nothing is appended, or replicated, until the coordinator has added the partition.
        const bool is_adding = awaits(producer, core::ApiKey::add_partitions_to_txn);
        const bool can_append =
            client == nullptr || transaction.empty() ||
            (!is_adding && now_.transaction(scenario::transactional_id_of(*client))
                               .partitions.contains(partition_));
        found = of_requests(producer, core::ApiKey::produce, needs_all && can_append);
        // These hold at the same time as the trouble of a leader. The longest one is the reason.
        if (found.empty() || (!can_append && transaction.front().reason != For::markers))
            append(found, std::move(transaction));
        if (client != nullptr && scenario::transactional_id_of(*client).empty())
            append(found, of_producer_id(producer, settings));
        if (found.empty()) found = of_response(producer, core::ConfigRole::producer, settings);
        const auto& retrying = now_.node(producer).retrying;
        if (const auto last = retrying.find(partition_); found.empty() && last != retrying.end()) {
            found = {wait(For::retries, producer, stall_.partition, {last->second.second, {}})};
            found.front().partition = stall_.partition;
            found.front().value = core::to_string(last->second.first);
        }
        return found;
    }

    /// What a consumer is doing instead of polling.
    Waits of_work(trace::Name who, trace::Name consumer) {
        const Situation::Node& node = now_.node(consumer);
        if (node.failing.empty() && node.jobs.empty()) return {};
        const bool fails = !node.failing.empty();
        const Situation::Job& job =
            fails ? node.failing.begin()->second : node.jobs.begin()->second;
        Wait work = wait(fails ? For::failing_record : For::processing, who, text(consumer),
                         {job.event, {}});
        work.partition = text(job.partition);
        work.offset = job.offset;
        if (const scenario::Client* client = scenario_.client(text(consumer));
            !fails && client != nullptr && client->consumer && client->consumer->process.sink)
            work.setting = "sink";
        return {work};
    }
    Waits of_commit(trace::Name consumer) {
        const trace::EventId start = now_.node(consumer).committing;
        if (start == trace::no_event) return {};
        Wait commit = wait(For::commit, consumer, text(consumer), {start, {}});
        limit(commit, core::ConfigRole::consumer, consumer_settings(consumer),
              "default.api.timeout.ms");
        commit.because = of_coordinator(now_.coordinator(stall_.name));
        if (commit.because.empty()) commit.because = of_consumer_response(consumer);
        return commit.because.empty() ? Waits{} : Waits{commit};
    }
    /// A processor does not poll until its transaction has ended.
    Waits of_output(trace::Name consumer) {
        const Situation::Node& node = now_.node(consumer);
        const scenario::Client* client = scenario_.client(text(consumer));
        if (node.written.empty() || client == nullptr ||
            scenario::transactional_id_of(*client).empty())
            return {};
        Wait commit = wait(For::commit, consumer, client->id, {node.ending, {}});
        commit.request = "EndTxn";
        commit.because = of_transaction(*client);
        for (const trace::Partition output : node.written)
            if (commit.because.empty()) commit.because = of_partition(consumer, output, true);
        if (commit.because.empty()) commit.because = of_consumer_response(consumer);
        return node.ending == trace::no_event || commit.because.empty() ? Waits{} : Waits{commit};
    }
    Waits of_consumer(trace::Name consumer) {
        Waits found = of_process(subject_, consumer);
        if (found.empty()) found = of_commit(consumer);
        if (found.empty()) found = of_output(consumer);
        const auto& cursors = now_.node(consumer).cursors;
        const auto cursor = cursors.find(partition_);
        // It needs no broker for records that it has already polled.
        if (found.empty() && cursor != cursors.end() &&
            cursor->second.taken < cursor->second.polled)
            found = of_work(subject_, consumer);
        if (!found.empty()) return found;
        found = of_requests(consumer, core::ApiKey::fetch, false);
        if (const auto replica = now_.node(consumer).read_replicas.find(partition_);
            replica != now_.node(consumer).read_replicas.end() &&
            replica->second != trace::Name{} && !found.empty()) {
            Wait follower = wait(For::read_replica, consumer, text(replica->second));
            follower.partition = stall_.partition;
            limit(follower, core::ConfigRole::consumer, consumer_settings(consumer), "client.rack");
            follower.because = std::exchange(found, {});
            found.push_back(std::move(follower));
        }
        const bool is_at_lso =
            cursor != cursors.end() && cursor->second.polled + 1 >= now_.log(partition_).lso;
        if (is_at_lso) append(found, of_stable_offset(consumer));
        if (found.empty()) found = of_work(subject_, consumer);
        if (found.empty()) found = of_consumer_response(consumer);
        if (found.empty()) found = of_stable_offset(consumer);
        // ListOffsets fails until a new leader's high watermark has caught up (KIP-207).
        if (found.empty() && cursor == cursors.end()) found = of_followers(partition_);
        return found;
    }

    /// Empty if the coordinator still hears from the member.
    Waits of_session(const Situation::Member& member, trace::Name coordinator) {
        const Situation::Node& node = now_.node(member.client);
        Wait session = wait(For::session_timeout, subject_, text(member.client));
        session.because = of_process(subject_, member.client);
        for (const core::ApiKey api :
             {core::ApiKey::heartbeat, core::ApiKey::consumer_group_heartbeat})
            if (session.because.empty()) session.because = of_link(member.client, coordinator, api);
        if (session.because.empty() && node.incarnation == member.incarnation) return {};
        if (session.because.empty()) session.events.push_back(node.changed.event);
        const scenario::Settings& settings = consumer_settings(member.client);
        if (in_force(core::ConfigRole::consumer, settings, "group.protocol") == "consumer")
            limit_by_brokers(session, "group.consumer.session.timeout.ms");
        else
            limit(session, core::ConfigRole::consumer, settings, "session.timeout.ms");
        return {session};
    }
    Waits of_rebalance(const Situation::Group& group, trace::Name coordinator) {
        Waits found;
        Wait rebalance = wait(For::rebalance, subject_, stall_.name, {group.rebalancing, {}});
        constexpr std::string_view delay = "group.initial.rebalance.delay.ms";
        const bool is_first =
            group.was_empty && !group.is_syncing &&
            time_ - group.last_join <
                core::milliseconds(2 * number_in(in_force(core::ConfigRole::broker,
                                                          scenario_.cluster.config, delay)));
        for (const auto& [id, member] : group.members) {
            const Situation::Node& node = now_.node(member.client);
            const auto is_in = [&, joined = member.incarnation](core::ApiKey api) {
                return node.incarnation == joined &&
                       std::ranges::any_of(node.unanswered, [&](const auto& one) {
                           return one.message.api == api && one.message.to == coordinator &&
                                  one.incarnation == now_.node(coordinator).incarnation;
                       });
            };
            if (is_in(core::ApiKey::sync_group)) {
                if (rebalance.because.empty())
                    rebalance.because = of_consumer_response(member.client);
                continue;
            }
            if (is_in(core::ApiKey::join_group)) {
                if (Waits cut = of_link(member.client, coordinator, core::ApiKey::join_group);
                    !cut.empty())
                    return cut;
                if (is_first) limit_by_brokers(rebalance, delay);
                continue;
            }
            // Each new member extends the first rebalance, which does not notice that one has died.
            if (is_first && (!node.runs || node.incarnation != member.incarnation)) {
                limit_by_brokers(rebalance, delay);
                continue;
            }
            if (Waits silent = of_session(member, coordinator); !silent.empty()) {
                // The rebalance timeout removes it if that comes first.
                const scenario::Settings& settings = consumer_settings(member.client);
                if (Wait& one = silent.front();
                    one.setting == "session.timeout.ms" &&
                    number_in(in_force(core::ConfigRole::consumer, settings,
                                       "max.poll.interval.ms")) < number_in(one.value))
                    limit(one, core::ConfigRole::consumer, settings, "max.poll.interval.ms");
                append(found, std::move(silent));
                continue;
            }
            Wait late =
                wait(For::member_to_rejoin, subject_, text(member.client), {group.rebalancing, {}});
            limit(late, core::ConfigRole::consumer, consumer_settings(member.client),
                  "max.poll.interval.ms");
            late.because = of_work(subject_, member.client);
            if (late.because.empty()) late.because = of_connection(member.client);
            if (late.because.empty()) late.because = of_consumer_response(member.client);
            if (Waits lossy = of_link(member.client, coordinator); !lossy.empty()) return lossy;
            found.push_back(std::move(late));
        }
        if (rebalance.value == "0") rebalance.setting = rebalance.value = "";
        if (found.empty()) found.push_back(std::move(rebalance));
        return found;
    }
    /// Empty if the group has a running member.
    Waits of_members() {
        Wait nobody = wait(For::no_member, subject_, stall_.name);
        for (const scenario::Client& client : scenario_.clients) {
            if (!client.consumer || client.consumer->group() != stall_.name) continue;
            const trace::Name name = now_.name(client.id);
            const Situation::Node& node = now_.node(name);
            if (node.runs && !node.stopped_by) return {};
            if (node.incarnation > 0) append(nobody.because, of_process(subject_, name));
        }
        return {nobody};
    }
    /// Without a coordinator, the offsets topic has no leader or too few brokers to be created.
    Waits of_coordinator(trace::Name coordinator) {
        Waits found;
        if (coordinator != trace::Name{}) {
            found = of_broker(subject_, coordinator);
            if (!found.empty()) append(found, of_failover(subject_, coordinator));
            return found;
        }
        for (const scenario::Broker& broker : scenario_.cluster.brokers)
            append(found, of_broker(subject_, now_.name(broker.id)));
        append(found, of_controller(subject_));
        return found;
    }
    /// With no owner in sight, the members may be waiting for another broker.
    Waits of_member_responses() {
        for (const scenario::Client& client : scenario_.clients)
            if (client.consumer && client.consumer->group() == stall_.name)
                if (Waits found = of_consumer_response(now_.name(client.id)); !found.empty())
                    return found;
        return {};
    }
    /// A member that missed its new epoch is fenced, and rejoins without a backoff. The coordinator
    /// fences it again each time, until its old session has expired.
    Waits of_fenced_member(const Situation::Group& group) {
        constexpr std::int32_t loop_min = 10;
        const auto assigned = group.assigned.find(partition_);
        const auto owner = assigned == group.assigned.end() ? group.members.end()
                                                            : group.members.find(assigned->second);
        for (const scenario::Client& client : scenario_.clients) {
            if (!client.consumer || client.consumer->group() != stall_.name) continue;
            const trace::Name name = now_.name(client.id);
            const Situation::Node& node = now_.node(name);
            if (node.rapid_heartbeats < loop_min ||
                time_ - node.last_heartbeat > core::seconds(1) ||
                (owner != group.members.end() && owner->second.client != name))
                continue;
            Wait rejoin = wait(For::fenced_rejoin, subject_, client.id);
            rejoin.because = of_followers(now_.offsets_partition(stall_.name));
            limit_by_brokers(rejoin, "group.consumer.session.timeout.ms");
            return {rejoin};
        }
        return {};
    }
    Waits of_group() {
        if (Waits nobody = of_members(); !nobody.empty()) return nobody;
        const Situation::Group& group = now_.group(subject_);
        const trace::Name coordinator = now_.coordinator(stall_.name);
        Wait unavailable = wait(For::coordinator, subject_, text(coordinator));
        unavailable.because = of_coordinator(coordinator);
        const bool has_coordinator = coordinator != trace::Name{} && unavailable.because.empty();
        Waits found;
        if (const trace::Name holder = holder_in(group); holder != trace::Name{}) {
            found = of_consumer(holder);
            // A synchronous commit blocks the consumer until its coordinator responds.
            if (found.empty() && has_coordinator) found = of_link(holder, coordinator);
            if (!found.empty()) return found;
        }
        // A member that is still looking for its coordinator does not notice that it is down.
        if (found = of_member_responses();
            group.members.empty() && !found.empty() && !found.front().because.empty() &&
            (found.front().whom != text(coordinator) || found.front().request == "FindCoordinator"))
            return found;
        if (!has_coordinator) return {unavailable};
        if (found = of_fenced_member(group); !found.empty()) return found;
        if (group.rebalancing != trace::no_event) return of_rebalance(group, coordinator);
        const auto assigned = group.assigned.find(partition_);
        const auto owner = assigned == group.assigned.end() ? group.members.end()
                                                            : group.members.find(assigned->second);
        if (owner == group.members.end()) return of_member_responses();
        found = of_session(owner->second, coordinator);
        return found.empty() ? of_consumer(owner->second.client) : found;
    }
    /// The consumer that considers the partition its own; empty if there is none.
    trace::Name holder_in(const Situation::Group& group) {
        if (const auto held = group.holders.find(partition_); held != group.holders.end())
            return held->second;
        const core::TopicPartition wanted{text(partition_.topic), partition_.index};
        for (const scenario::Client& client : scenario_.clients)
            if (client.consumer && client.consumer->group() == stall_.name &&
                std::ranges::count(client.consumer->assign, wanted) > 0)
                return now_.name(client.id);
        return {};
    }

    Situation& now_;
    const scenario::Scenario& scenario_;
    const Stall& stall_;
    trace::Name subject_;
    trace::Partition partition_;
    core::Instant time_;
    scenario::Settings no_settings_;
};

}  // namespace

std::function<Waits(core::Instant)> obstacles_of(const Stall& stall, Situation& now,
                                                 const scenario::Scenario& scenario) {
    return std::bind_front(&Obstacles::at, Obstacles(now, scenario, stall));
}

}  // namespace brokerscope::sim::cause
