// What faults do to processes and machines. See injector_impl.h.

#include "sim/world/fault/injector_impl.h"
#include "sim/world/fault/used_parts.h"

#include <fmt/format.h>

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

sim::PowerLoss power_loss_of(const scenario::PowerLoss& power) {
    sim::PowerLoss how;
    how.keep = power.keep == scenario::Keep::all    ? sim::Keep::all
               : power.keep == scenario::Keep::none ? sim::Keep::none
                                                    : sim::Keep::by_seed;
    if (power.torn)
        how.torn = {
            fmt::format("{}-{}", power.torn->partition.topic, power.torn->partition.partition),
            power.torn->percent};
    return how;
}

}  // namespace

void Injector::Impl::touch_process(const Doing& doing) {
    touch(doing.effect, trace::Touched::process, 1);
}

Verdict Injector::Impl::act(const scenario::Crash& crash, const Doing& doing) {
    return each_node(crash.node, doing, [&](NodeId node) {
        if (!world_.has_process(node)) return;
        touch_process(doing);
        touch_attempts_of(node);
        world_.crash(node, doing.effect.fired);
        doing.effect.down.push_back(node);
    });
}

Verdict Injector::Impl::act(const scenario::PowerLoss& power, const Doing& doing) {
    return each_node(power.node, doing, [&](NodeId node) {
        touch_process(doing);
        touch_attempts_of(node);
        world_.power_loss(node, power_loss_of(power), doing.effect.fired);
        doing.effect.down.push_back(node);
    });
}

Verdict Injector::Impl::act(const scenario::Pause& pause, const Doing& doing) {
    return each_node(pause.node, doing, [&](NodeId node) {
        if (world_.state(node) != NodeState::running) return;
        touch_process(doing);
        world_.pause(node, doing.effect.fired);
        doing.effect.paused.push_back(node);
    });
}

Verdict Injector::Impl::act(const scenario::Shutdown& shutdown, const Doing& doing) {
    return each_node(shutdown.node, doing, [&](NodeId node) {
        if (!world_.has_process(node)) return;
        touch_process(doing);
        touch_attempts_of(node);
        world_.shutdown(node, doing.effect.fired);
        doing.effect.down.push_back(node);
    });
}

Verdict Injector::Impl::act(const scenario::Start& start, const Doing& doing) {
    return each_node(start.node, doing, [&](NodeId node) {
        if (world_.has_process(node)) return;
        touch_process(doing);
        world_.start(node, doing.effect.fired);
        for (const std::shared_ptr<FaultEffect>& other : effects_) std::erase(other->down, node);
    });
}

Verdict Injector::Impl::act(const scenario::DiskFlush& flush, const Doing& doing) {
    return each_node(flush.node, doing,
                     [&](NodeId node) { world_.flush_disk(node, doing.effect.fired); });
}

Verdict Injector::Impl::act(const scenario::DiskFull& full, const Doing& doing) {
    return each_disk(full.node, full.log_dir, doing, [&](DiskId disk) {
        if (world_.has_process(disk.node) && parts_used_by(scenario_, world_.name(disk.node)).disk)
            touch_process(doing);
        world_.disk(disk).set_capacity(world_.disk(disk).used_bytes());
        doing.effect.full.push_back(disk);
    });
}

Verdict Injector::Impl::act(const scenario::Wipe& wipe, const Doing& doing) {
    return each_disk(wipe.node, wipe.log_dir, doing, [&](DiskId disk) {
        if (!world_.has_process(disk.node)) world_.wipe_disk(disk, doing.effect.fired);
    });
}

}  // namespace brokerscope::sim
