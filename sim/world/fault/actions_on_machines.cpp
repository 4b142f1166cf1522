// What faults do to a machine's processor and clocks, and to how fast its disk is. See
// injector_impl.h.

#include "sim/world/fault/injector_impl.h"
#include "sim/world/fault/used_parts.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

using Of = Alteration::Of;

/// Small steps keep expiries in order: for a week, each is ten minutes.
constexpr std::int64_t forward_steps = 1000;

std::int64_t usual(Of of) { return of == Of::processor || of == Of::disk ? 1 : 0; }

bool takes_time(const DiskProfile& device) {
    return device.throughput > 0 || (device.latency + device.seek + device.rotation).ns > 0;
}

void set(World& world, const Alteration& altered, std::int64_t value, trace::EventId cause) {
    const NodeId node = altered.node;
    const DiskId disk{node, altered.disk};
    switch (altered.of) {
        case Of::processor: return world.set_cpu_factor(node, value);
        case Of::disk: return world.set_disk_factor(disk, value);
        case Of::disk_silence:
            return value != 0 ? world.stall_disk(disk) : world.resume_disk(disk, cause);
        case Of::wall_clock: return world.set_clock_skew(node, core::Duration{value});
        case Of::clock: return world.set_clock_drift(node, value);
    }
}

}  // namespace

Verdict Injector::Impl::alter(const scenario::NodeRefs& refs, Of of, std::int64_t value,
                              const Doing& doing) {
    return each_node(refs, doing, [&](NodeId node) { alter({node, of, value}, doing); });
}

bool Injector::Impl::matters(const Alteration& altered) {
    if (altered.value == usual(altered.of) && in_force(altered) == altered.value) return false;
    const UsedParts used = parts_used_by(scenario_, world_.name(altered.node));
    switch (altered.of) {
        case Of::processor: return used.cpu;
        case Of::disk:
            return used.disk &&
                   takes_time(world_.disk({altered.node, altered.disk}).device().profile());
        case Of::disk_silence: return used.disk;
        case Of::wall_clock: return used.wall_clock;
        case Of::clock: return used.timers;
    }
    UNREACHABLE("an alteration of nothing");
}

void Injector::Impl::alter(Alteration altered, const Doing& doing) {
    altered.matters = matters(altered);
    if (altered.matters && world_.has_process(altered.node)) {
        touch_process(doing);
        doing.effect.meets_process = true;
    }
    set(world_, altered, altered.value, doing.effect.fired);
    doing.effect.altered.push_back(altered);
}

/// The usual value of that part, or the one that the latest active fault has given it.
std::int64_t Injector::Impl::in_force(const Alteration& altered) const {
    std::int64_t value = usual(altered.of);
    for (const std::shared_ptr<FaultEffect>& effect : effects_)
        for (const Alteration& other : effect->altered)
            if (effect->active && other.node == altered.node && other.of == altered.of &&
                other.disk == altered.disk)
                value = other.value;
    return value;
}

void Injector::Impl::undo(const Alteration& altered, trace::EventId cause) {
    set(world_, altered, in_force(altered), cause);
}

Verdict Injector::Impl::act(const scenario::CpuSlow& slow, const Doing& doing) {
    return alter(slow.node, Of::processor, slow.factor, doing);
}
Verdict Injector::Impl::act(const scenario::DiskSlow& slow, const Doing& doing) {
    return each_disk(slow.node, slow.log_dir, doing, [&](DiskId disk) {
        alter({disk.node, Of::disk, slow.factor, disk.number}, doing);
    });
}
Verdict Injector::Impl::act(const scenario::DiskStall& stall, const Doing& doing) {
    return each_disk(stall.node, stall.log_dir, doing, [&](DiskId disk) {
        alter({disk.node, Of::disk_silence, 1, disk.number}, doing);
    });
}
Verdict Injector::Impl::act(const scenario::ClockSkew& skew, const Doing& doing) {
    return alter(skew.node, Of::wall_clock, skew.by.ns, doing);
}
Verdict Injector::Impl::act(const scenario::ClockDrift& drift, const Doing& doing) {
    return alter(drift.node, Of::clock, drift.ppm, doing);
}

/// Only wall clocks move. Kafka measures retention and expiry by them, and timeouts by timers.
Verdict Injector::Impl::act(const scenario::ClockForward& forward, const Doing& doing) {
    plan(world_.now() + forward.margin(), {.kind = Work::Kind::forward,
                                           .fault = doing.effect.fault,
                                           .cause = doing.effect.fired,
                                           .forward = forward});
    return {};
}

void Injector::Impl::continue_forward(Work work) {
    const scenario::ClockForward forward = work.forward;
    if (work.step == forward_steps) {
        // Only now does it count as having had an effect, so a run that ends earlier cannot pass.
        ++row(work.fault).processes;
        world_.emit(trace::FaultTouched{work.fault, trace::Touched::process, 1, {}}, work.cause);
        return;
    }
    const bool is_last = ++work.step == forward_steps;
    const core::Duration gain = forward.by / forward_steps;
    const core::Duration pause = forward.margin() / forward_steps;
    world_.forward_wall_clocks(is_last ? forward.by - gain * (forward_steps - 1) : gain);
    const core::Duration rest = forward.over - forward.margin() - pause * (forward_steps - 1);
    plan(world_.now() + (is_last ? rest : pause), std::move(work));
}

Verdict Injector::Impl::act(const scenario::CrashAt& crash, const Doing& doing) {
    return each_node(crash.node, doing, [&](NodeId node) {
        // Who has done all of it tells so, and then does nothing more: nobody hears of it.
        const bool is_whole = crash.applied == scenario::Applied::whole;
        world_.crash_at(node, crash.operation + (is_whole ? 1 : 0),
                        crash.applied == scenario::Applied::part ? Applied::part : Applied::none,
                        doing.effect.fired);
        doing.effect.doomed.push_back(node);
        if (is_whole)
            doing.effect.last_changes[node] =
                world_.disk_changes(node) + static_cast<std::uint64_t>(crash.operation);
    });
}

/// A process begins on a machine that is already altered.
void Injector::Impl::note_start(const trace::Event& event) {
    if (!std::holds_alternative<trace::NodeStarted>(event.payload)) return;
    const NodeId node = node_id(event.node);
    for (const std::shared_ptr<FaultEffect>& effect : effects_) {
        const bool is_altered = std::ranges::any_of(effect->altered, [&](const Alteration& one) {
            return one.node == node && one.matters;
        });
        if (!effect->active || !is_altered || std::exchange(effect->meets_process, true)) continue;
        touch_soon(effect, event.id, trace::Touched::process);
    }
}

/// Before anything that the input sent leaves.
void Injector::Impl::end_the_doomed(NodeId node) {
    for (const std::shared_ptr<FaultEffect>& effect : effects_) {
        const auto last = effect->last_changes.find(node);
        if (last == effect->last_changes.end() || world_.disk_changes(node) < last->second)
            continue;
        effect->last_changes.erase(last);
        if (std::ranges::find(effect->doomed, node) != effect->doomed.end())
            world_.crash(node, effect->fired);
    }
}

/// A process has died at the operation that a fault named.
void Injector::Impl::note_death(const trace::Event& event) {
    if (!std::holds_alternative<trace::NodeCrashed>(event.payload)) return;
    const NodeId node = node_id(event.node);
    for (const std::shared_ptr<FaultEffect>& effect : effects_) {
        if (effect->fired != event.cause || std::erase(effect->doomed, node) == 0) continue;
        effect->down.push_back(node);
        touch_soon(effect, event.id, trace::Touched::process);
    }
}

}  // namespace brokerscope::sim
