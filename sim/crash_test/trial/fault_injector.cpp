#include "sim/crash_test/trial/fault_injector.h"

#include "core/protocol/groups/consumer_group_heartbeat.h"
#include "core/protocol/groups/join_group.h"
#include "core/protocol/partitions/metadata.h"
#include "sim/crash_test/report/wording.h"
#include "sim/serve/control/own_request.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

/// A program notices a change of its group at its next heartbeat: after 3 s, or 5 s with KIP-848.
constexpr Seconds next_heartbeat_max = 6;
constexpr Seconds stall_max = 10;
/// The default of auto.commit.interval.ms.
constexpr Seconds commit_interval = 5;
constexpr Seconds termination_grace = 10;
/// As a load balancer without a backend responds (RFC 9110, 15.6.4).
constexpr std::string_view unavailable =
    "HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

/// The program's own request to join, as a new member would send it.
std::optional<core::Bytes> join_of_another(const core::SharedBytes& frame) {
    const std::string client(own_client_id);
    if (auto join = core::decode_request<core::JoinGroupRequest>(frame);
        join && join->header.api_key == core::ApiKey::join_group) {
        join->body.member_id.clear();
        join->body.group_instance_id.reset();
        join->body.reason.reset();
        // From version 4 on, a new member would have to ask twice.
        return core::encode_request({core::ApiKey::join_group, 2, 1, client}, join->body);
    }
    auto heartbeat = core::decode_request<core::ConsumerGroupHeartbeatRequest>(frame);
    if (!heartbeat) return std::nullopt;
    heartbeat->header.client_id = heartbeat->body.member_id = client;
    heartbeat->body.instance_id.reset();
    return core::encode_request(heartbeat->header, heartbeat->body);
}

bool has_other_leaders(Server& server, std::size_t down) {
    constexpr std::int16_t version = 5;
    const auto& brokers = server.run().scenario().cluster.brokers;
    core::MetadataRequest all;
    all.topics.reset();
    const auto response = ask_broker(server, (down + 1) % brokers.size(), all, version);
    return response && std::ranges::all_of(response->topics, [&](const auto& topic) {
               return std::ranges::all_of(topic.partitions, [&](const auto& one) {
                   return one.leader_id >= 0 &&
                          fmt::format("broker-{}", one.leader_id) != brokers[down].id;
               });
           });
}

void signal(const std::unique_ptr<ProcessTree>& process, Signal which) {
    if (process) process->signal(which);
}

}  // namespace

void FaultInjector::inject(Fault fault, Instance& instance) {
    const std::optional<Target>& target = aim_.target();
    fault.is_acks_all = trial_.outcome.is_acks_all;
    history_.note(instance, describe(fault, trial_.say), true);
    if (target) history_.remember_fate(fault.kind, target->happenings, target->happenings_end);
    history_.remember(instance, Happening::Kind::fault, describe(fault, trial_.say));
    switch (fault.kind) {
        case FaultKind::kill_before: kill_before(instance); break;
        case FaultKind::kill_after: kill_after(instance); break;
        case FaultKind::terminate: terminate(instance); break;
        case FaultKind::stall_then_kill: stall_then_kill(instance); break;
        case FaultKind::failover: fail_over(); break;
        case FaultKind::broker_down: take_broker_down(); break;
        case FaultKind::pause: pause(instance); break;
        case FaultKind::rebalance: rebalance(instance); break;
        case FaultKind::outage: outage(fault); break;
        case FaultKind::http_error:
            if (target) trial_.relay.respond(target->connection, unavailable);
            break;
        case FaultKind::error_then_kill:
            treat_message(fault);
            kill_after_next_commit(instance);
            break;
        case FaultKind::lose_request:
        case FaultKind::lose_response:
        case FaultKind::retriable_error:
        case FaultKind::fatal_error: treat_message(fault); break;
    }
    traffic_.release();
    if (aim_.is_injected()) trial_.outcome.fired.push_back(std::move(fault));
}

/// Whatever the program does without waiting for the response still happens.
void FaultInjector::kill_before(Instance& instance) {
    const std::optional<Target>& target = aim_.target();
    if (target && (target->request || target->connection != 0)) {
        if (aim_.is_fault_at("Produce")) instance.life.held_api = core::ApiKey::produce;
        wait_until_([&] { return trial_.clock.quiet() > 0.2; }, 2);
    }
    supervisor_.kill(instance);
}

/// The program is frozen at once, so it never sees the response.
void FaultInjector::kill_after(Instance& instance) {
    const std::optional<Target>& target = aim_.target();
    if (target && target->connection != 0) {
        await_proxy_response(target->connection);
        return supervisor_.kill(instance);
    }
    signal(instance.life.process, Signal::pause);
    const GuestLink link = target && target->request ? target->request->link : GuestLink{};
    traffic_.release();
    for (int i = 0; i < 100 && trial_.server.switchboard().awaits_response(link); ++i)
        trial_.server.skip(core::milliseconds(5));
    supervisor_.kill(instance);
}

/// A program that exits without waiting for its acknowledgments loses these records.
void FaultInjector::terminate(Instance& instance) {
    const std::optional<Target>& target = aim_.target();
    const bool was_produce = aim_.is_fault_at("Produce");
    if (target && target->request && !was_produce) traffic_.release();
    instance.life.held_api = core::ApiKey::produce;
    instance.life.is_terminated = true;
    signal(instance.life.process, Signal::terminate);
    const auto has_ended = [&] { return !instance.life.is_terminated; };
    wait_until_(
        [&] { return has_ended() || (traffic_.holds_anything() && trial_.clock.quiet() > 1.5); },
        termination_grace);
    traffic_.release();
    if (!wait_until_(has_ended, termination_grace)) supervisor_.kill(instance);
}

/// A timer that commits offsets elapses during the stall, while the work is not done.
void FaultInjector::stall_then_kill(Instance& instance) {
    const bool is_fetch = aim_.is_fault_at("Fetch");
    if (is_fetch) instance.life.held_api = core::ApiKey::fetch;
    signal(instance.life.process, Signal::pause);
    instance.life.is_paused = true;
    wait_until_([] { return false; }, std::max(trial_.baseline.commit_delay, commit_interval) + 1);
    instance.life.is_paused = false;
    const Seconds resumed_at = clock_now();
    signal(instance.life.process, Signal::resume);
    if (is_fetch) {
        // A stall also ends a short handler's own wait, so the handler wins the race. But the
        // overdue timer starts again now, so the records can arrive just before it elapses next.
        const auto known = trial_.baseline.processing_delays.find(instance.service);
        const Seconds handler = known != trial_.baseline.processing_delays.end()
                                    ? known->second
                                    : trial_.baseline.commit_delay;
        const Seconds due = resumed_at + commit_interval - std::min(handler / 2, 1.0);
        wait_until_([&] { return clock_now() > due - 0.1; }, commit_interval);
        while (clock_now() < due && !trial_.is_cancelled())
            traffic_.pump(std::chrono::milliseconds(1));
    }
    kill_after_next_commit(instance);
}

void FaultInjector::kill_after_next_commit(Instance& instance) {
    aim_.await_next_commit();
    traffic_.release();
    trial_.clock.restart();
    const Seconds limit = next_heartbeat_max + trial_.baseline.commit_delay;
    wait_until_(
        [&] { return !aim_.is_waiting() || instance.is_finished || trial_.clock.quiet() > limit; },
        5 * limit);
    aim_.stop_waiting();
    kill_after(instance);
}

/// It lasts in real time, because the program's retries and timeouts do.
void FaultInjector::outage(const Fault& fault) {
    const std::optional<Target>& target = aim_.target();
    outage_.begin(fault.step.proxy);
    if (target && target->request) outage_.reject_produce(*target->request, fault.is_acks_all);
    proxies_.reset_for_outage();
    traffic_.release();
    wait_until_([] { return false; }, trial_.spec.outage);
    outage_.end();
    if (target) history_.note(*target->instance, trial_.say("the outage ends"));
}

/// Lets the request through, and holds back its response. Some requests have none.
void FaultInjector::await_proxy_response(int connection) {
    proxies_.await_response(connection);
    traffic_.release();
    wait_until_([&] { return !proxies_.awaits_response(); }, trial_.spec.patience);
    proxies_.await_response(std::nullopt);
}

void FaultInjector::treat_message(const Fault& fault) {
    const std::optional<Target>& aimed = aim_.target();
    if (!aimed) return;
    const Target target = *aimed;
    const bool is_response = fault.kind == FaultKind::lose_response;
    if (!target.request) {
        if (is_response) await_proxy_response(target.connection);
        return trial_.relay.reset(target.connection);
    }
    // An acknowledgment can also travel in a ShareFetch.
    const core::ApiKey api = core::peek_request_header(target.request->frame.view())->api_key;
    auto filter =
        trial_.messages_like(*target.request, std::string(core::to_string(api)), is_response);
    if (!filter) {
        aim_.cancel_injection();
        return;
    }
    nlohmann::ordered_json& message = *filter;
    if (fault.kind == FaultKind::retriable_error && fault.step.name == "Produce") {
        // A small ISR also rejects the batches in flight behind this one. Otherwise the second
        // batch of a new producer could overtake the first, which no program can prevent.
        message["error"] = error_of(fault);
        return trial_.act({{"do", {{"answer", message}}}, {"for", "50ms"}});
    }
    message["correlation_id"] = target.correlation_id;
    nlohmann::ordered_json action = "lose";
    if (!is_response && fault.kind != FaultKind::lose_request)
        action = {{"answer", error_of(fault)}};
    trial_.act({{"when", {{"message.sent", message}}}, {"do", action}});
}

/// The broker handles the request, cannot replicate it, and crashes.
void FaultInjector::fail_over() {
    const std::optional<Target>& target = aim_.target();
    if (!target || !target->request) return;
    const std::vector<scenario::Broker>& brokers = trial_.spec.scenario.cluster.brokers;
    const std::string& broker =
        brokers[trial_.server.switchboard().broker_of(target->request->link)].id;
    std::vector<std::string> others;
    for (const scenario::Broker& other : brokers)
        if (other.id != broker) others.push_back(other.id);
    if (!others.empty())
        trial_.act(
            {{"do", {{"cut", nlohmann::ordered_json::array({broker, others})}}}, {"for", "10s"}});
    traffic_.release();
    wait_until_([] { return false; }, 0.2);
    trial_.act({{"do", {{"crash", broker}}}, {"for", "10s"}});
    // The controller notices after broker.session.timeout.ms, which is 9 s by default.
    skipper_.skip(core::seconds(11));
    // The next fault needs it back in the ISR.
    if (trial_.plan.parts > 0) skipper_.skip(core::seconds(4));
}

/// Only if the others take over all of its partitions, or else no program could go on.
void FaultInjector::take_broker_down() {
    const std::optional<Target>& target = aim_.target();
    if (!target || !target->request) return;
    const std::vector<scenario::Broker>& brokers = trial_.spec.scenario.cluster.brokers;
    const std::size_t down = trial_.server.switchboard().broker_of(target->request->link);
    trial_.act({{"do", {{"crash", brokers[down].id}}}});
    traffic_.release();
    // If it was the active controller, its session starts again under the next one.
    for (int round = 0; round < 3; ++round) {
        skipper_.skip(core::seconds(round == 0 ? 11 : 5));
        if (brokers.size() > 1 && has_other_leaders(trial_.server, down)) return;
    }
    trial_.act({{"do", {{"heal", "all"}}}});
    aim_.cancel_injection();
}

void FaultInjector::pause(Instance& instance) {
    signal(instance.life.process, Signal::pause);
    instance.life.is_paused = true;
    membership_.expire(instance.life);
    trial_.server.skip(core::milliseconds(100));
    for (const std::string& group : instance.life.groups)
        if (trial_.outcome.share_groups.contains(group))
            skipper_.skip(trial_.groups.group(group).lock_duration);
    const bool has_joined = membership_.last_join(instance.service) != nullptr;
    if (trial_.spec.instances > 1 && has_joined) {
        // Another instance takes over, and gets as far as it can.
        membership_.await_rejoin(next_heartbeat_max);
        wait_until_([&] { return !membership_.awaits_rejoin(); }, next_heartbeat_max);
        trial_.clock.restart();
        wait_until_([&] { return trial_.clock.quiet() > 2 * trial_.spec.settle; }, stall_max);
    }
    instance.life.is_paused = false;
    signal(instance.life.process, Signal::resume);
    history_.note(instance, trial_.say("continues"));
    if (has_joined) membership_.await_rejoin(next_heartbeat_max);
}

/// Another member joins the group, and disappears as soon as the program has heard of it.
void FaultInjector::rebalance(const Instance& instance) {
    const std::optional<Target>& target = aim_.target();
    const Join* join = membership_.last_join(instance.service);
    const auto request = join != nullptr ? join_of_another(join->frame) : std::nullopt;
    if (!request) {
        aim_.cancel_injection();
        return;
    }
    const std::string group = join->group;
    const GuestLink link = trial_.server.switchboard().send_own(join->broker, *request);
    trial_.server.skip(core::milliseconds(50));
    membership_.await_rejoin(2 * next_heartbeat_max);
    // The work would be over before the next heartbeat. So the records come just before the news of
    // the rebalance, and are still in the program's hands then.
    const std::optional<GuestInput> fetch =
        target && aim_.is_fault_at("Fetch") ? target->request : std::nullopt;
    requests_.hold_heartbeats(fetch.has_value());
    wait_until_([&, before = membership_.heartbeats(
                        group)] { return membership_.heartbeats(group) > before; },
                next_heartbeat_max);
    if (fetch) {
        traffic_.release(fetch->link);
        wait_until_([] { return false; }, 0.15);
    }
    requests_.hold_heartbeats(false);
    traffic_.release();
    trial_.server.skip(core::milliseconds(50));
    trial_.act({{"do", {{"expire", {{"group", group}, {"member", own_client_id}}}}}});
    trial_.server.switchboard().close_own(link);
}

}  // namespace brokerscope::sim::crash_test
