#include "sim/screen/sandbox/model/sandbox.h"

#include "core/base/assert.h"
#include "sim/screen/sandbox/model/assignment.h"
#include "sim/screen/sandbox/model/script_json.h"
#include "sim/session/sandbox_run.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

constexpr std::size_t trace_bytes_max = std::size_t{256} << 20;
/// What a replay does in one frame.
constexpr std::uint64_t events_per_slice = 20'000;

std::shared_ptr<Playthrough> play(const Script& script) {
    return std::make_shared<Playthrough>(Deployment(script).scenario_text(time_max));
}

/// Two scripts have the same run before `time` if this is equal.
std::string past_of(Script script, core::Instant time) {
    std::erase_if(script.steps, [&](const Step& step) { return step.time >= time; });
    return script_text(script);
}

}  // namespace

Sandbox::Sandbox(Script script)
    : deployment_(script, opening), run_(play(script)), played_(script) {
    history_.add({{std::move(script), opening, opening}});
    run_->go_to(opening);
    run_->play();
}

void Sandbox::replay() {
    replay_ = play(script());
    // Where the past is the same, the old run shows the change until the new one has caught up.
    const core::Instant before = std::max(now() - core::nanoseconds(1), core::Instant{});
    if (past_of(played_, now()) == past_of(script(), now())) {
        if (now() < run_->time()) run_->come_to_rest();
        if (run_->go_to(before, events_per_slice)) deployment_ = Deployment(script(), now());
    }
    continue_replay();
}

void Sandbox::continue_replay() {
    // The timeline has marks for all that has been played.
    if (!replay_->run_ahead(live(), events_per_slice)) return;
    replay_->go_to(now());
    if (replay_ != run_) replay_->take_over(*run_);
    run_ = std::exchange(replay_, nullptr);
    played_ = script();
    deployment_ = Deployment(script(), now());
}

double Sandbox::progress() const {
    if (!replay_ || live().ns <= 0) return 1;
    return static_cast<double>(replay_->recording().end().ns) / static_cast<double>(live().ns);
}

void Sandbox::advance(double seconds) {
    if (replay_) return continue_replay();
    run_->let_account_lag(run_->playing());
    if (is_full()) run_->pause();
    run_->advance(seconds);
    if (run_->time() > time_max) run_->go_to(time_max);
    const core::Instant before = std::exchange(state().now, run_->time());
    state().live = std::max(live(), now());
    for (const Step& step : script().steps)
        if (before < step.time && step.time <= now()) deployment_.apply(step);
}

void Sandbox::seek(core::Instant time) {
    state().now = std::clamp(time, core::Instant{}, time_max);
    state().live = std::max(live(), now());
    run_->come_to_rest();
    if (!replay_) replay_ = run_;
    continue_replay();
}

/// A change to a topic fails in Kafka until the topic exists and enough brokers are active.
std::optional<Refusal> Sandbox::refusal_of_topic(std::size_t topic, int brokers_needed) const {
    const ClusterView& view = run_->view();
    const trace::Name* name = view.names().find(deployment_.topics()[topic].name);
    if (name == nullptr || view.partition({*name, 0}) == nullptr) return Refusal::topic_not_ready;
    const auto active = std::ranges::count_if(view.nodes(), [](const NodeView& node) {
        return node.registered && !node.fenced && node.state == ProcessState::up;
    });
    return active < brokers_needed ? std::optional(Refusal::too_few_brokers) : std::nullopt;
}

std::optional<Refusal> Sandbox::refusal_by_cluster(const Command& command) const {
    const auto needs_process = [&](std::string_view node) {
        return run_->is_running(node) ? std::nullopt : std::optional(Refusal::node_is_down);
    };
    if (const auto* send = std::get_if<Send>(&command)) return needs_process(send->producer);
    if (std::holds_alternative<Inject>(command)) return std::nullopt;  // its menu knows
    if (const auto* restart = std::get_if<Restart>(&command))
        return deployment_.has_fault(restart->node) ? std::nullopt : needs_process(restart->node);
    if (const auto* strike = std::get_if<Strike>(&command)) {
        const NodeView* node = run_->node(strike->node);
        const bool is_paused = node != nullptr && node->state == ProcessState::paused;
        return is_paused && strike->fault != Fault::pause ? std::nullopt
                                                          : needs_process(strike->node);
    }
    if (const auto* change = std::get_if<Configure>(&command)) {
        const Settings& before = deployment_.topics()[change->topic].settings;
        const Settings& after = change->settings;
        if (after.partitions != before.partitions ||
            after.replication_factor != before.replication_factor)
            return refusal_of_topic(change->topic, after.replication_factor);
        return after.min_insync_replicas != before.min_insync_replicas
                   ? refusal_of_topic(change->topic, 0)
                   : std::nullopt;
    }
    const auto& resize = std::get<Resize>(command);
    if (resize.grows) return std::nullopt;
    if (resize.of == Resize::Of::brokers) return needs_process(broker_name(deployment_.brokers()));
    return resize.of == Resize::Of::topics ? refusal_of_topic(resize.topic, 0) : std::nullopt;
}

bool Sandbox::is_full() const {
    const Recording& recording = run_->recording();
    return now() + core::seconds(10) > time_max ||
           (now() >= recording.end() && recording.store().bytes() > trace_bytes_max);
}

std::optional<Refusal> Sandbox::refusal(const Command& command) const {
    if (replay_) return Refusal::catching_up;
    if (is_full()) return Refusal::script_is_full;
    if (const auto refused = deployment_.refusal(command)) return refused;
    return refusal_by_cluster(command);
}

/// Adds what depends on the state of the cluster, so that the script alone determines the run.
Command Sandbox::planned(Command command) const {
    auto* change = std::get_if<Configure>(&command);
    if (change == nullptr) return command;
    const Topic& topic = deployment_.topics()[change->topic];
    const Settings& wanted = change->settings;
    if (wanted.replication_factor != topic.settings.replication_factor)
        change->assignment =
            plan_assignment(run_->view(), *run_->view().names().find(topic.name), wanted.partitions,
                            wanted.replication_factor, deployment_.brokers());
    return command;
}

/// The voters of a quorum and the type of a group cannot change while the cluster runs.
std::optional<Script> Sandbox::fresh_start_for(const Command& command) const {
    Script fresh{.start = deployment_.setup(), .seed = script().seed};
    if (const auto* resize = std::get_if<Resize>(&command);
        resize != nullptr && resize->of == Resize::Of::controllers) {
        fresh.start.controllers += resize->grows ? 1 : -1;
        return fresh;
    }
    const auto* change = std::get_if<Configure>(&command);
    if (change == nullptr) return std::nullopt;
    Settings& settings = fresh.start.topics[change->topic].settings;
    return std::exchange(settings, change->settings).share_groups != change->settings.share_groups
               ? std::optional(std::move(fresh))
               : std::nullopt;
}

std::optional<Refusal> Sandbox::perform(const Command& command) {
    if (const auto refused = refusal(command)) return refused;
    if (std::optional<Script> fresh = fresh_start_for(command)) {
        if (Deployment(*fresh).mistake()) return Refusal::does_not_fit;
        if (!script().steps.empty()) replaced_ = saved();
        replace(*std::move(fresh), opening, opening);
        return std::nullopt;
    }
    constexpr std::int64_t tick = core::milliseconds(1).ns;
    const Step step{core::Instant{(now().ns / tick + 1) * tick}, planned(command)};
    Deployment next = deployment_;
    next.apply(step);
    const bool is_new_text =
        next.revision() != deployment_.revision() || std::holds_alternative<Inject>(command);
    if (is_new_text && next.mistake()) return Refusal::does_not_fit;
    const auto is_later = [&](const Step& one) { return one.time > now(); };
    const bool had_future = std::ranges::any_of(script().steps, is_later);
    if (had_future) replaced_ = {script(), live(), live()};
    history_.add(state());
    std::erase_if(state().script.steps, is_later);
    state().script.steps.push_back(step);
    state().now = state().live = step.time;
    if (had_future || run_->recording().end() >= step.time ||
        next.revision() != deployment_.revision() ||
        next.faults().size() != deployment_.faults().size() + 1) {
        replay();
        return std::nullopt;
    }
    run_->add_fault(step.time, next.faults().back());
    played_ = script();
    deployment_ = std::move(next);
    return std::nullopt;
}

std::optional<std::string> Sandbox::node_struck_at(core::Instant time) const {
    const auto step = std::ranges::lower_bound(script().steps, time, {}, &Step::time);
    if (step == script().steps.end() || step->time != time) return std::nullopt;
    if (const auto* strike = std::get_if<Strike>(&step->command);
        strike != nullptr && !is_drop(strike->fault))
        return strike->node;
    const auto* inject = std::get_if<Inject>(&step->command);
    return inject != nullptr && inject->lasts ? std::optional(inject->node) : std::nullopt;
}

std::optional<Refusal> Sandbox::move_end(core::Instant start, core::Instant end) {
    const std::optional<std::string> node = node_struck_at(start);
    ASSERT(node.has_value() && end > start);
    if (replay_) return Refusal::catching_up;
    Script changed = script();
    std::vector<Step>& steps = changed.steps;
    const auto restart = std::ranges::find_if(steps, [&](const Step& step) {
        const auto* one = std::get_if<Restart>(&step.command);
        return step.time > start && one != nullptr && one->node == node;
    });
    if (restart == steps.end() && end >= live()) return Refusal::still_lasts;
    if (restart != steps.end()) steps.erase(restart);
    if (end < live())
        steps.insert(std::ranges::upper_bound(steps, end, {}, &Step::time), {end, Restart{*node}});
    // A later step may need the node to be back. The reader of scripts checks each of them.
    if (!parse_script(script_text(changed))) return Refusal::does_not_fit;
    replace(std::move(changed), now(), live());
    return std::nullopt;
}

void Sandbox::replace(Script script, core::Instant now, core::Instant live) {
    history_.add({{std::move(script), now, live}});
    replay();
}

void Sandbox::open(Script script, core::Instant now, core::Instant live) {
    const Script& own = saved().script;
    if (!is_untouched(own) && script_text(own) != script_text(script)) replaced_ = saved();
    // Nobody wants the default cluster back.
    if (!can_undo() && is_untouched(own)) history_ = {};
    replace(std::move(script), now, live);
}

void Sandbox::undo() {
    // A script that was opened has its history in its steps.
    if (!history_.can_undo() && !script().steps.empty()) {
        State earlier = state();
        earlier.now = earlier.live = script().steps.back().time - core::nanoseconds(1);
        earlier.script.steps.pop_back();
        history_.add_before(std::move(earlier));
    }
    if (history_.undo()) replay();
}

void Sandbox::redo() {
    if (history_.redo()) replay();
}

bool is_untouched(const Script& script) {
    return script.start == Setup{} && script.found.empty() && script.steps.empty();
}

std::string SavedSandbox::scenario_text() const {
    // Clients that are about to start are part of what the user has set up.
    return Deployment(script).scenario_text(live + sandbox_tail, live + core::nanoseconds(1));
}

}  // namespace brokerscope::sim::sandbox
