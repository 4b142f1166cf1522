// How faults end. See injector_impl.h.

#include "sim/scenario/disk_size.h"
#include "sim/scenario/draw.h"
#include "sim/scenario/fault_end.h"
#include "sim/world/fault/injector_impl.h"

#include <algorithm>

namespace brokerscope::sim {

namespace trace = core::trace;

std::vector<NodeId> FaultEffect::nodes() const {
    std::vector<NodeId> all;
    for (const auto* nodes : {&down, &paused, &doomed})
        all.insert(all.end(), nodes->begin(), nodes->end());
    for (const DiskId disk : full) all.push_back(disk.node);
    for (const Alteration& alteration : altered) all.push_back(alteration.node);
    for (const auto& [disk, failure] : failing) all.push_back(disk.node);
    return all;
}

void Injector::Impl::set_end(Armed& armed, const std::shared_ptr<FaultEffect>& effect) {
    const scenario::End& how = armed.fault.end;
    if (const auto* span = std::get_if<scenario::Latency>(&how)) {
        effect->timed = true;
        plan(world_.now() + draw(*span, armed.random), {.kind = Work::Kind::end,
                                                        .fault = effect->fault,
                                                        .cause = effect->fired,
                                                        .effect = effect});
    } else if (std::holds_alternative<scenario::ForEver>(how)) {
        effect->ever = true;
    } else if (const auto* until = std::get_if<scenario::UntilEvent>(&how)) {
        effect->until = *until;
    }
}

bool Injector::Impl::is_kept_down(NodeId node) const {
    return std::ranges::any_of(effects_, [&](const std::shared_ptr<FaultEffect>& effect) {
        return effect->active && std::ranges::find(effect->down, node) != effect->down.end();
    });
}

bool Injector::Impl::is_kept_paused(NodeId node) const {
    return std::ranges::any_of(effects_, [&](const std::shared_ptr<FaultEffect>& effect) {
        return effect->active && std::ranges::find(effect->paused, node) != effect->paused.end();
    });
}

bool Injector::Impl::is_kept_full(NodeId node) const {
    return std::ranges::any_of(effects_, [&](const std::shared_ptr<FaultEffect>& effect) {
        return effect->active &&
               std::ranges::find(effect->full, node, &DiskId::node) != effect->full.end();
    });
}

/// A disk that fills up without a fault stays full, so its server is not restarted automatically.
void Injector::Impl::note_space(const trace::Event& event) {
    if (std::holds_alternative<trace::NodeStarted>(event.payload) && !filled_.empty())
        filled_.erase(node_id(event.node).value);
    const auto* failed = std::get_if<trace::DiskFailed>(&event.payload);
    if (failed == nullptr || failed->refusal != trace::DiskRefusal::full) return;
    if (!scenario::disk_size_of(scenario_.cluster, world_.names().text(event.node))) return;
    if (const NodeId node = node_id(event.node); !is_kept_full(node)) filled_.insert(node.value);
}

/// A cut can do nothing but delay an attempt to connect, which no other event shows.
void Injector::Impl::touch_attempts(FaultEffect& effect, std::optional<NodeId> only_of) {
    if (effect.changes.empty() || !row(effect.fault).vacuous()) return;
    for (const auto& [from, to] : world_.network().connecting())
        if ((!only_of || node_id(from) == *only_of) &&
            (effect.coverage.covers(from, to) || effect.coverage.covers(to, from)))
            touch(effect, trace::Touched::connection, 1);
}

void Injector::Impl::touch_attempts_of(NodeId ending) {
    for (const std::shared_ptr<FaultEffect>& effect : effects_)
        if (effect->active) touch_attempts(*effect, ending);
}

void Injector::Impl::end(FaultEffect& effect) {
    touch_attempts(effect, std::nullopt);
    effect.active = false;
    const trace::EventId ended = world_.emit(trace::FaultEnded{effect.fault}, effect.fired);
    for (const NetworkChange change : effect.changes) world_.network().heal(change);
    for (const trace::MessageId message : effect.held) world_.network().release(message);
    for (const NodeId node : effect.paused)
        if (!is_kept_paused(node)) world_.resume(node, ended);
    for (const NodeId node : effect.down)
        if (!is_kept_down(node)) start_again(node, effect);
    for (const DiskId disk : effect.full) make_room(disk, ended);
    for (const NodeId node : effect.doomed) world_.spare(node);
    for (const Alteration& altered : effect.altered) undo(altered, ended);
    for (const auto& [disk, failure] : effect.failing) mend(disk, *failure, ended);
}

void Injector::Impl::make_room(DiskId disk, trace::EventId cause) {
    const bool is_full = std::ranges::any_of(effects_, [&](const auto& effect) {
        return effect->active && std::ranges::find(effect->full, disk) != effect->full.end();
    });
    if (is_full) return;
    world_.disk(disk).set_capacity(
        scenario::disk_size_of(scenario_.cluster, world_.name(disk.node)).value_or(INT64_MAX));
    start_on_mended(disk.node, cause);
}

/// A process that its disk has failed has given up: somebody starts it again. One that went on
/// without that disk takes it up only when it starts.
void Injector::Impl::start_on_mended(NodeId node, trace::EventId cause) {
    if (!may_run(node)) return;
    if (!world_.has_process(node)) return world_.start(node, cause);
    if (!offline_.contains(node.value)) return;
    restarting_.insert(node.value);
    world_.shutdown(node, cause);
}

void Injector::Impl::start_again(NodeId node, const FaultEffect& effect) {
    const bool is_back = last_starts_[world_.names().intern(world_.name(node))] > effect.fired;
    if (!world_.has_process(node))
        world_.start(node, effect.fired);
    else if (!is_back && std::holds_alternative<scenario::Shutdown>(
                             armed_[static_cast<std::size_t>(effect.fault)].fault.action.what))
        restarting_.insert(node.value);  // still on its way down
}

void Injector::Impl::supervise(const trace::Event& event) {
    if (!std::holds_alternative<trace::ApplicationStopped>(event.payload)) return;
    const scenario::Client* client = scenario_.client(world_.names().text(event.node));
    if (client == nullptr || !client->restart_after) return;
    plan(world_.now() + *client->restart_after,
         {.kind = Work::Kind::restart, .cause = event.id, .node = node_id(event.node)});
}

void Injector::Impl::restart_application(NodeId node, trace::EventId stopped) {
    // Like systemd's StartLimitBurst: an application that always fails must not prolong the run.
    constexpr int restarts_max = 5;
    const bool is_back = last_starts_[world_.names().intern(world_.name(node))] > stopped;
    if (is_back || !may_run(node) || ++restarts_[node.value] > restarts_max) return;
    if (!world_.has_process(node)) return world_.start(node, stopped);
    // A consumer that has given up still has its process.
    restarting_.insert(node.value);
    world_.shutdown(node, stopped);
}

bool Injector::Impl::may_run(NodeId node) const {
    return !is_kept_down(node) && !is_kept_full(node) && !filled_.contains(node.value);
}

/// Servers of `core` that have ended themselves, as a broker does that could not register in time,
/// are started again, now and later. So is a broker that took a directory offline only after the
/// fault on its disk had ended.
void Injector::Impl::keep_running(const std::set<trace::Name>& core) {
    for (const auto* servers : {&roles_.controllers(), &roles_.brokers()}) {
        for (const trace::Name name : *servers) {
            if (!core.contains(name)) continue;
            const NodeId node = node_id(name);
            supervised_.insert(node.value);
            if (!world_.has_process(node) && may_run(node)) world_.start(node);
            const bool has_fault = std::ranges::any_of(effects_, [&](const auto& effect) {
                return std::ranges::count(effect->nodes(), node) > 0;
            });
            if (offline_.contains(node.value) && !has_fault && !restarting_.contains(node.value))
                start_on_mended(node, trace::no_event);
        }
    }
}

/// Effects on `core` and between its nodes end; the others stay as they are.
void Injector::Impl::end_on(const std::set<trace::Name>& core) {
    const auto is_in_core = [&](NodeId node) {
        return core.contains(world_.names().intern(world_.name(node)));
    };
    const auto touches_core = [&](const FaultEffect& effect) {
        const std::vector<NodeId> nodes = effect.nodes();
        if (std::ranges::any_of(nodes, is_in_core)) return true;
        if (nodes.empty() && effect.coverage.kind == Coverage::Kind::nothing)
            return true;  // on messages
        // A role can put a combined server on both sides of a partition.
        const auto has_core = [&](const std::vector<trace::Name>& side) {
            return std::ranges::any_of(side, [&](trace::Name one) { return core.contains(one); });
        };
        if (effect.coverage.kind == Coverage::Kind::apart &&
            std::ranges::count_if(effect.coverage.sides, has_core) > 1)
            return true;
        for (const trace::Name a : core)
            for (const trace::Name b : core)
                if (effect.coverage.covers(a, b)) return true;
        return false;
    };
    const std::vector<std::shared_ptr<FaultEffect>> active = effects_;
    for (const std::shared_ptr<FaultEffect>& effect : active)
        if (effect->active && !effect->ever && touches_core(*effect)) end(*effect);
}

void Injector::Impl::settle(scenario::Settle how) {
    for (Armed& armed : armed_) armed.disarmed = true;
    awaited_messages_ = 0;
    agenda_.take_if([](const Work& work) {
        return work.kind == Work::Kind::fire || work.kind == Work::Kind::forward;
    });
    if (how == scenario::Settle::none) return;
    std::set<trace::Name> core(roles_.controllers().begin(), roles_.controllers().end());
    core.insert(roles_.clients().begin(), roles_.clients().end());
    std::vector<trace::Name> brokers = roles_.brokers();
    std::size_t majority = brokers.size();
    if (how == scenario::Settle::core) majority = brokers.size() / 2 + 1;
    core::RandomStream random = world_.stream("settle");
    while (brokers.size() > majority)
        brokers.erase(brokers.begin() + static_cast<std::ptrdiff_t>(random.below(brokers.size())));
    core.insert(brokers.begin(), brokers.end());
    end_on(core);
    forget_ended();
    keep_running(core);
}

bool Injector::Impl::has_lasting_effects() const {
    if (!filled_.empty()) return true;
    return std::ranges::any_of(effects_, [](const std::shared_ptr<FaultEffect>& effect) {
        return effect->active && !effect->timed;
    });
}

Impairments Injector::Impl::impairments() const {
    Impairments found;
    std::vector<trace::Name> servers = roles_.brokers();
    servers.insert(servers.end(), roles_.controllers().begin(), roles_.controllers().end());
    for (const scenario::Service& service : scenario_.services)
        servers.push_back(world_.names().intern(service.id));
    std::vector<trace::Name> all = servers;
    all.insert(all.end(), roles_.clients().begin(), roles_.clients().end());
    for (const std::shared_ptr<FaultEffect>& effect : effects_) {
        if (!effect->active) continue;
        for (const NodeId node : effect->nodes())
            (world_.has_process(node) ? found.degraded : found.down)
                .insert(world_.names().intern(world_.name(node)));
        found.links.insert(effect->links.begin(), effect->links.end());
        if (effect->coverage.kind == Coverage::Kind::nothing) continue;
        for (const trace::Name server : servers)
            for (const trace::Name other : all)
                if (other != server && (effect->coverage.covers(server, other) ||
                                        effect->coverage.covers(other, server)))
                    found.links.emplace(server, other);
    }
    for (const std::uint32_t number : filled_) {
        const NodeId node{number};
        const trace::Name name = world_.names().intern(world_.name(node));
        if (!world_.has_process(node))
            found.down.insert(name);
        else if (offline_.contains(number))
            found.degraded.insert(name);
    }
    return found;
}

void Injector::Impl::forget_ended() {
    std::erase_if(effects_,
                  [](const std::shared_ptr<FaultEffect>& effect) { return !effect->active; });
}

const std::vector<FaultRow>& Injector::Impl::ledger() {
    for (FaultRow& row : ledger_) {
        row.first_effect = consequences_.first(row.fault);
        row.is_cut_short = consequences_.was_lifted(row.fault) &&
                           scenario::has_own_end(armed_[static_cast<std::size_t>(row.fault)].fault);
    }
    return ledger_;
}

}  // namespace brokerscope::sim
