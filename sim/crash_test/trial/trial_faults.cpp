// What each fault does. When one begins, the request of its step is held back. See trial.h.

#include "core/protocol/groups/consumer_group_heartbeat.h"
#include "core/protocol/groups/join_group.h"
#include "core/protocol/message.h"
#include "core/protocol/partitions/metadata.h"
#include "sim/crash_test/report/wording.h"
#include "sim/crash_test/trial/trial.h"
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

void Trial::inject(Fault fault, Instance& instance) {
    fault.is_acks_all = outcome_.is_acks_all;
    note(instance, describe(fault, say_), true);
    remember_fate(fault);
    remember(instance, Happening::Kind::fault, describe(fault, say_));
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
            if (target_) relay_.respond(target_->connection, unavailable);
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
    release();
    if (is_injected_) outcome_.fired.push_back(std::move(fault));
}

/// Whatever the program does without waiting for the response still happens.
void Trial::kill_before(Instance& instance) {
    if (target_ && (target_->request || target_->connection != 0)) {
        if (is_fault_at("Produce")) instance.life.held_api = core::ApiKey::produce;
        wait_until([&] { return clock_.quiet() > 0.2; }, 2);
    }
    kill(instance);
}

/// The program is frozen at once, so it never sees the response.
void Trial::kill_after(Instance& instance) {
    if (target_ && target_->connection != 0) {
        await_proxy_response(target_->connection);
        return kill(instance);
    }
    signal(instance.life.process, Signal::pause);
    const GuestLink link = target_ && target_->request ? target_->request->link : GuestLink{};
    release();
    for (int i = 0; i < 100 && server_.switchboard().awaits_response(link); ++i)
        server_.skip(core::milliseconds(5));
    kill(instance);
}

/// A program that exits without waiting for its acknowledgments loses these records.
void Trial::terminate(Instance& instance) {
    const bool was_produce = is_fault_at("Produce");
    if (target_ && target_->request && !was_produce) release();
    instance.life.held_api = core::ApiKey::produce;
    instance.life.is_terminated = true;
    signal(instance.life.process, Signal::terminate);
    const auto has_ended = [&] { return !instance.life.is_terminated; };
    wait_until(
        [&] {
            return has_ended() || (held_.size() + held_data_.size() > 0 && clock_.quiet() > 1.5);
        },
        termination_grace);
    release();
    if (!wait_until(has_ended, termination_grace)) kill(instance);
}

/// A timer that commits offsets elapses during the stall, while the work is not done.
void Trial::stall_then_kill(Instance& instance) {
    const bool is_fetch = is_fault_at("Fetch");
    if (is_fetch) instance.life.held_api = core::ApiKey::fetch;
    signal(instance.life.process, Signal::pause);
    instance.life.is_paused = true;
    wait_until([] { return false; }, std::max(baseline_.commit_delay, commit_interval) + 1);
    instance.life.is_paused = false;
    const Seconds resumed_at = clock_now();
    signal(instance.life.process, Signal::resume);
    if (is_fetch) {
        // A stall also ends a short handler's own wait, so the handler wins the race. But the
        // overdue timer starts again now, so the records can arrive just before it elapses next.
        const auto known = baseline_.processing_delays.find(instance.service);
        const Seconds handler =
            known != baseline_.processing_delays.end() ? known->second : baseline_.commit_delay;
        const Seconds due = resumed_at + commit_interval - std::min(handler / 2, 1.0);
        wait_until([&] { return clock_now() > due - 0.1; }, commit_interval);
        while (clock_now() < due && !is_cancelled_()) pump(std::chrono::milliseconds(1));
    }
    kill_after_next_commit(instance);
}

void Trial::kill_after_next_commit(Instance& instance) {
    awaited_ = Step{.name = "OffsetCommit", .nth = 0};
    release();
    clock_.restart();
    const Seconds limit = next_heartbeat_max + baseline_.commit_delay;
    wait_until([&] { return !awaited_ || instance.is_finished || clock_.quiet() > limit; },
               5 * limit);
    awaited_.reset();
    kill_after(instance);
}

/// It lasts in real time, because the program's retries and timeouts do.
void Trial::outage(const Fault& fault) {
    outage_ = fault.step.proxy;
    if (target_ && target_->request) reject_produce(*target_->request, fault.is_acks_all);
    reset_proxy_links(
        [&](const ProxyLink& link) { return link.owner != nullptr && link.proxy == outage_; });
    release();
    wait_until([] { return false; }, spec_.outage);
    outage_.reset();
    if (!std::exchange(rejected_senders_, {}).empty()) act({{"do", {{"heal", "all"}}}});
    if (target_) note(*target_->instance, say_("the outage ends"));
}

/// Sender by sender, so that the hooks are spared.
void Trial::reject_produce(const GuestInput& request, bool is_acks_all) {
    auto messages = messages_like(request, "Produce", false);
    if (!messages || !rejected_senders_.insert((*messages)["from"].get<std::string>()).second)
        return;
    (*messages)["error"] =
        error_of({.kind = FaultKind::outage, .step = {"Produce"}, .is_acks_all = is_acks_all});
    act({{"do", {{"answer", *messages}}}});
}

std::optional<nlohmann::ordered_json> Trial::messages_like(const GuestInput& request,
                                                           const std::string& api,
                                                           bool is_response) {
    server_.switchboard().route(request);
    const std::string node = server_.run().guests()->name_at(request.link);
    if (node.empty()) return std::nullopt;
    return std::make_optional(
        nlohmann::ordered_json{{"api", api},
                               {"kind", is_response ? "response" : "request"},
                               {is_response ? "to" : "from", fmt::format("client({})", node)}});
}

void Trial::treat_message(const Fault& fault) {
    if (!target_) return;
    const Target target = *target_;
    const bool is_response = fault.kind == FaultKind::lose_response;
    if (!target.request) {
        if (is_response) await_proxy_response(target.connection);
        return relay_.reset(target.connection);
    }
    // An acknowledgment can also travel in a ShareFetch.
    const core::ApiKey api = core::peek_request_header(target.request->frame.view())->api_key;
    auto filter = messages_like(*target.request, std::string(core::to_string(api)), is_response);
    if (!filter) {
        is_injected_ = false;
        return;
    }
    nlohmann::ordered_json& message = *filter;
    if (fault.kind == FaultKind::retriable_error && fault.step.name == "Produce") {
        // A small ISR also rejects the batches in flight behind this one. Otherwise the second
        // batch of a new producer could overtake the first, which no program can prevent.
        message["error"] = error_of(fault);
        return act({{"do", {{"answer", message}}}, {"for", "50ms"}});
    }
    message["correlation_id"] = target.correlation_id;
    nlohmann::ordered_json action = "lose";
    if (!is_response && fault.kind != FaultKind::lose_request)
        action = {{"answer", error_of(fault)}};
    act({{"when", {{"message.sent", message}}}, {"do", action}});
}

/// The broker handles the request, cannot replicate it, and crashes.
void Trial::fail_over() {
    if (!target_ || !target_->request) return;
    const std::vector<scenario::Broker>& brokers = spec_.scenario.cluster.brokers;
    const std::string& broker = brokers[server_.switchboard().broker_of(target_->request->link)].id;
    std::vector<std::string> others;
    for (const scenario::Broker& other : brokers)
        if (other.id != broker) others.push_back(other.id);
    if (!others.empty())
        act({{"do", {{"cut", nlohmann::ordered_json::array({broker, others})}}}, {"for", "10s"}});
    release();
    wait_until([] { return false; }, 0.2);
    act({{"do", {{"crash", broker}}}, {"for", "10s"}});
    // The controller notices after broker.session.timeout.ms, which is 9 s by default.
    skip(core::seconds(11));
    // The next fault needs it back in the ISR.
    if (plan_.parts > 0) skip(core::seconds(4));
}

/// Only if the others take over all of its partitions, or else no program could go on.
void Trial::take_broker_down() {
    if (!target_ || !target_->request) return;
    const std::vector<scenario::Broker>& brokers = spec_.scenario.cluster.brokers;
    const std::size_t down = server_.switchboard().broker_of(target_->request->link);
    act({{"do", {{"crash", brokers[down].id}}}});
    release();
    // If it was the active controller, its session starts again under the next one.
    for (int round = 0; round < 3; ++round) {
        skip(core::seconds(round == 0 ? 11 : 5));
        if (brokers.size() > 1 && has_other_leaders(server_, down)) return;
    }
    act({{"do", {{"heal", "all"}}}});
    is_injected_ = false;
}

void Trial::pause(Instance& instance) {
    signal(instance.life.process, Signal::pause);
    instance.life.is_paused = true;
    expire(instance.life);
    server_.skip(core::milliseconds(100));
    for (const std::string& group : instance.life.groups)
        if (outcome_.share_groups.contains(group)) skip(groups_.group(group).lock_duration);
    const bool has_joined = last_joins_.contains(instance.service);
    if (spec_.instances > 1 && has_joined) {
        // Another instance takes over, and gets as far as it can.
        awaits_rejoin_until_ = clock_now() + next_heartbeat_max;
        wait_until([&] { return clock_now() > awaits_rejoin_until_; }, next_heartbeat_max);
        clock_.restart();
        wait_until([&] { return clock_.quiet() > 2 * spec_.settle; }, stall_max);
    }
    instance.life.is_paused = false;
    signal(instance.life.process, Signal::resume);
    note(instance, say_("continues"));
    if (has_joined) awaits_rejoin_until_ = clock_now() + next_heartbeat_max;
}

/// Another member joins the group, and disappears as soon as the program has heard of it.
void Trial::rebalance(const Instance& instance) {
    const auto join = last_joins_.find(instance.service);
    const auto request =
        join != last_joins_.end() ? join_of_another(join->second.frame) : std::nullopt;
    if (!request) {
        is_injected_ = false;
        return;
    }
    const std::string group = join->second.group;
    const GuestLink link = server_.switchboard().send_own(join->second.broker, *request);
    server_.skip(core::milliseconds(50));
    awaits_rejoin_until_ = clock_now() + 2 * next_heartbeat_max;
    // The work would be over before the next heartbeat. So the records come just before the news of
    // the rebalance, and are still in the program's hands then.
    const std::optional<GuestInput> fetch =
        target_ && is_fault_at("Fetch") ? target_->request : std::nullopt;
    holds_heartbeats_ = fetch.has_value();
    wait_until([&, before = heartbeats_[group]] { return heartbeats_[group] > before; },
               next_heartbeat_max);
    if (fetch) {
        release(fetch->link);
        wait_until([] { return false; }, 0.15);
    }
    holds_heartbeats_ = false;
    release();
    server_.skip(core::milliseconds(50));
    act({{"do", {{"expire", {{"group", group}, {"member", own_client_id}}}}}});
    server_.switchboard().close_own(link);
}

}  // namespace brokerscope::sim::crash_test
