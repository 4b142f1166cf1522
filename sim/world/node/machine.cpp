#include "sim/world/node/machine.h"

#include "core/base/assert.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace trace = core::trace;

Surroundings::Surroundings(const WorldOptions& options)
    : seed(options.seed),
      time_zero(options.time_zero),
      kernel(options.begin),
      events(kernel),
      network(kernel, events, options.network,
              [this](const std::string& name) { return stream(name); }) {
    for (const auto& [name, draws] : options.choices)
        choices.emplace(name, std::make_shared<const core::Overrides>(draws));
}

core::RandomStream Surroundings::stream(std::string_view name) const {
    core::RandomStream made = core::RandomStream::named(seed, name);
    if (const auto fixed = choices.find(name); fixed != choices.end())
        made.set_overrides(fixed->second);
    return made;
}

Disk& Surroundings::volume(const std::string& name, const DiskProfile& profile) {
    std::unique_ptr<Disk>& disk = volumes[name];
    if (!disk) disk = std::make_unique<Disk>(profile, &blocks);
    return *disk;
}

Machine::Machine(Surroundings& world, NodeOptions options, Origin origin)
    : world_(world),
      options_(std::move(options)),
      id_(world.network.add_host(options_.name, *this, origin)),
      trace_name_(world.events.names().intern(options_.name)),
      origin_(origin),
      target_(world.kernel.add_target(*this)),
      own_disk_(options_.volume.empty() ? std::make_unique<Disk>(options_.disk, &world.blocks)
                                        : nullptr),
      mounts_(own_disk_ ? *own_disk_ : world.volume(options_.volume, options_.disk)),
      clock_(world.time_zero) {
    ASSERT(options_.lanes >= 1 && options_.make);
    for (const std::string& directory : options_.mounts) {
        further_disks_.push_back(std::make_unique<Disk>(options_.disk, &world.blocks));
        mounts_.add(directory, *further_disks_.back());
    }
}

void Machine::start(trace::EventId cause) {
    if (process_) return;
    state_ = NodeState::running;
    ++incarnation_;
    const trace::EventId started = emit(trace::NodeStarted{incarnation_}, cause);
    world_.network.on_power(id_, started);
    process_ = std::make_unique<Process>(*this, started);
    if (crash_at_)
        process_->disk_storage().kill_at(static_cast<std::uint64_t>(crash_at_->nth),
                                         crash_at_->applied);
    process_->begin();
}

void Machine::crash(trace::EventId cause) {
    if (!process_) return;
    const trace::EventId crashed = emit(trace::NodeCrashed{false}, cause);
    bury(NodeState::down);
    world_.network.reset_all(id_, crashed);
}

void Machine::power_loss(const PowerLoss& how, trace::EventId cause) {
    trace::EventId reason = cause;
    if (process_) {
        reason = emit(trace::NodeCrashed{true}, cause);
        bury(NodeState::off);
        world_.network.silence_all(id_);
    }
    world_.network.lose_blocked(id_);
    state_ = NodeState::off;
    if (!own_disk_) return;
    unschedule(writeback_);
    for (const Mount& mount : mounts_.all()) {
        PowerLoss here = how;
        if (here.torn && !mount.directory.empty())
            here.torn->directory = mount.directory + '/' + here.torn->directory;
        for (const LostContent& lost : mount.disk->power_loss(here, random("power-loss"))) {
            const trace::Name file = world_.events.names().intern(lost.path);
            emit(trace::DiskLost{file, lost.size, lost.bytes}, reason);
        }
    }
}

void Machine::pause(trace::EventId cause) {
    if (state_ != NodeState::running) return;
    state_ = NodeState::paused;
    process_->pause();
    emit(trace::NodePaused{}, cause);
}

void Machine::resume(trace::EventId cause) {
    if (state_ != NodeState::paused) return;
    state_ = NodeState::running;
    emit(trace::NodeResumed{}, cause);
    process_->resume();
}

void Machine::crash_at(std::int64_t nth, Applied applied, trace::EventId cause) {
    ASSERT(nth >= 1);
    crash_at_ = CrashAt{nth, applied, cause};
    if (!process_) return;
    DiskStorage& storage = process_->disk_storage();
    storage.kill_at(storage.operations() + static_cast<std::uint64_t>(nth), applied);
}

std::uint64_t Machine::disk_changes() const {
    return process_ ? process_->disk_storage().operations() : 0;
}

void Machine::spare() {
    crash_at_.reset();
    if (process_) process_->disk_storage().spare();
}

void Machine::on_killed(trace::EventId cause) {
    const trace::EventId wanted = crash_at_ ? crash_at_->cause : trace::no_event;
    crash_at_.reset();
    crash(wanted == trace::no_event ? cause : wanted);
}

void Machine::on_stopped(trace::EventId cause) {
    world_.network.close_all(id_, cause);
    emit(trace::NodeStopped{}, cause);
    bury(NodeState::down);
}

/// From here on the process is deaf and dumb; it is destroyed when nothing of it runs any more.
void Machine::bury(NodeState state) {
    crash_at_.reset();
    process_->kill();
    unschedule(run_);
    unschedule(timers_);
    state_ = state;
    world_.dead.push_back(std::move(process_));
}

void Machine::unschedule(std::optional<Ticket>& ticket) {
    if (ticket) world_.kernel.cancel(*ticket);
    ticket.reset();
}

void Machine::unschedule(std::optional<Wake>& wake) {
    if (wake) world_.kernel.cancel(wake->ticket);
    wake.reset();
}

void Machine::flush_disk(trace::EventId cause) {
    for (const Mount& mount : mounts_.all())
        for (const DurableContent& content : mount.disk->flush_all()) emit_durable(content, cause);
}

void Machine::on_disk_resumed(const Disk& disk) {
    if (process_) process_->on_disk_resumed(disk);
    schedule_writeback();
}

void Machine::wipe_disk(const Mount& mount, trace::EventId cause) {
    ASSERT(!process_, "a disk is wiped while nobody uses it");
    const std::int64_t bytes = mount.disk->wipe();
    const std::string all = mount.directory.empty() ? "" : mount.directory + '/';
    emit(trace::DiskLost{world_.events.names().intern(all), bytes, bytes}, cause);
}

void Machine::emit_durable(const DurableContent& content, trace::EventId cause) {
    const trace::Name file = world_.events.names().intern(content.path);
    emit(trace::DiskSynced{file, content.size}, cause);
}

void Machine::set_cpu_factor(std::int64_t factor) {
    const SpeedChange change{now(), std::exchange(cpu_factor_, factor), factor};
    if (process_) process_->on_cpu_speed(change);
}

void Machine::set_clock_drift(std::int64_t parts_per_million) {
    clock_.set_drift(now(), parts_per_million);
    unschedule(timers_);
    if (process_) schedule_timers();
}

bool Machine::listens_on(std::int32_t port) const { return process_ && process_->listens_on(port); }

void Machine::on_arrival(End end) {
    if (process_) process_->on_arrival(end);
}

core::RandomStream& Machine::random(std::string_view purpose) {
    const auto known = streams_.find(purpose);
    if (known != streams_.end()) return known->second;
    const std::string name = "node/" + options_.name + "/" + std::string(purpose);
    return streams_.emplace(std::string(purpose), world_.stream(name)).first->second;
}

void Machine::schedule_run() {
    if (run_) return;
    run_ = world_.kernel.schedule(now(), origin_, target_, due_run, trace::no_event.value);
}

Ticket Machine::schedule_lane(core::Instant at, std::uint32_t lane, trace::EventId cause) {
    return world_.kernel.schedule(at, origin_, target_, due_lane + lane, cause.value);
}

/// One entry in the kernel for all timers. One that comes too early, because the timer it was for
/// is no longer armed, finds nothing due and is put off.
void Machine::schedule_timers() {
    const core::Instant at = std::max(clock_.world(process_->next_timer()), now());
    if (at == core::Instant::never()) return;
    if (timers_ && timers_->at <= at) return;
    unschedule(timers_);
    timers_ =
        Wake{at, world_.kernel.schedule(at, origin_, target_, due_timers, trace::no_event.value)};
}

/// One that comes too early, because the file it was for was synced, finds nothing due.
void Machine::schedule_writeback() {
    core::Instant due = core::Instant::never();
    for (const Mount& mount : mounts_.all()) due = std::min(due, mount.disk->next_writeback(now()));
    due = std::max(due, now());
    if (due == core::Instant::never() || (writeback_ && writeback_->at <= due)) return;
    unschedule(writeback_);
    writeback_ = Wake{
        due, world_.kernel.schedule(due, origin_, target_, due_writeback, trace::no_event.value)};
}

void Machine::on_due(std::uint32_t argument) {
    switch (argument) {
        case due_run:
            run_.reset();
            process_->run_one();
            break;
        case due_timers:
            timers_.reset();
            process_->on_timers_due();
            break;
        case due_writeback:
            writeback_.reset();
            for (const Mount& mount : mounts_.all())
                for (const DurableContent& content : mount.disk->write_back(now()))
                    emit_durable(content, trace::no_event);
            schedule_writeback();
            break;
        default: process_->on_lane_ended(argument - due_lane); break;
    }
}

}  // namespace brokerscope::sim
