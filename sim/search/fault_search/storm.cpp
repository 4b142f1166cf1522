#include "sim/search/fault_search/storm.h"

#include "core/base/assert.h"
#include "sim/scenario/load.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

/// Time for about a dozen broker sessions to expire.
core::Duration usual_storm_length(const scenario::Scenario& scenario) {
    return duration_of(FaultLength::failover, scenario) * 9;
}

template <class Fact>
bool event_is(const core::trace::Event& event) {
    return std::holds_alternative<Fact>(event.payload);
}

scenario::Scenario without_faults(scenario::Scenario scenario) {
    scenario.faults.clear();
    return scenario;
}

/// When the first record is due; never if there is none.
core::Instant first_send(const scenario::Scenario& scenario) {
    core::Instant first = core::Instant::never();
    for (const scenario::Client& client : scenario.clients) {
        if (!client.producer) continue;
        for (const scenario::Send& send : client.producer->send)
            first = std::min(first, core::Instant{std::max(send.start, client.start).ns});
    }
    return first;
}

}  // namespace

core::Instant Storm::end_for(const scenario::Scenario& scenario) {
    const core::Duration length = usual_storm_length(scenario);
    // The longest faults must end, and the cluster recover, before the run's time is over.
    const core::Duration latest = std::max(
        scenario.duration / 3, scenario.duration - (duration_of(FaultLength::lag, scenario) * 3));
    core::Duration end = length;
    for (const scenario::Client& client : scenario.clients) {
        if (!client.producer) continue;
        for (const scenario::Send& send : client.producer->send) {
            const core::Duration start = std::max(send.start, client.start);
            const bool fits = send.every.ns == 0 || send.count < latest.ns / send.every.ns;
            end = std::max({end, start + (length / 2),
                            send.to.value_or(fits ? start + (send.every * send.count) : latest)});
        }
    }
    return core::Instant{std::min(end, latest).ns};
}

scenario::Scenario Storm::with_spread_traffic(scenario::Scenario scenario) {
    // A quarter of the default transaction.timeout.ms.
    constexpr core::Duration longest_transaction = core::seconds(15);
    const core::Duration end{end_for(scenario).ns};
    for (scenario::Client& client : scenario.clients) {
        if (!client.producer) continue;
        const bool is_transactional = client.producer->config.contains("transactional.id");
        for (scenario::Send& send : client.producer->send) {
            if (send.to || send.count < 2) continue;
            core::Duration every = (end - std::max(send.start, client.start)) / send.count;
            if (is_transactional)
                every = std::min(every, longest_transaction / (send.transactions.records > 0
                                                                   ? send.transactions.records
                                                                   : send.count));
            send.every =
                std::max(send.every, core::milliseconds(every.ns / core::milliseconds(1).ns));
        }
    }
    return scenario;
}

Storm::Storm(Run& run, const AimedPlans& plans, Period period, std::vector<AddedFault>& added,
             std::function<bool()> may_go_on)
    : run_(run),
      kinds_(plans.kinds()),
      period_(period),
      added_(added),
      may_go_on_(std::move(may_go_on)),
      first_added_(run.scenario().faults.size() - added.size()),
      without_faults_(without_faults(run.scenario())),
      dice_(run.scenario().seed, "storm"),
      gaps_(core::RandomStream::named(run.scenario().seed, "storm gaps")),
      limit_(run.scenario(), run.world().names()),
      context_{run.scenario(), run.world().names(), limit_},
      steps_(run.scenario(), run.world().names(), limit_.health(),
             [this](const StepOccurrence& occurrence) { on_step(occurrence); }),
      style_(draw_storm_style(plans, core::Duration{period.to.ns}, dice_)),
      next_due_(period.from),
      unacknowledged_since_(first_send(run.scenario())),
      longest_trouble_(plans.duration(FaultLength::lag)) {
    for (const Stream& stream : style_.streams)
        due_.push_back(period.from + draw_gap(stream.mean_gap));
    run_.world().subscribe(*this);
}

Storm::~Storm() { run_.world().unsubscribe(*this); }

core::Duration Storm::draw_gap(core::Duration mean) {
    return gaps_.exponential(std::max(mean, core::milliseconds(1)));
}

bool Storm::is_on_messages(const Stream& stream) const {
    return kinds_[stream.kind].target == FaultKind::Target::message;
}

bool Storm::is_active() const {
    return run_.now() >= period_.from && run_.now() < period_.to && added_.size() < faults_max &&
           !is_stopped_ && !style_.waits_for_traffic && run_.phase() == core::trace::Phase::story;
}

bool Storm::may_add(bool is_urgent) const {
    // A healthy write takes a few milliseconds.
    const bool is_stalled =
        stalled_.since && run_.now() > *stalled_.since + core::milliseconds(200);
    // A run in which every send fails proves nothing. The longest faults leave time for the last
    // records only if they start early.
    if (run_.now().ns - period_.to.ns / 4 > unacknowledged_since_.ns) return false;
    const std::int64_t extra = is_urgent ? 2 : 0;
    return is_active() && run_.now() > waiting_until_ &&
           (!is_stalled || stalled_.faults < style_.faults_per_stall + extra) &&
           (!degraded_.since || degraded_.faults < style_.faults_per_outage + extra);
}

bool Storm::step() {
    if (!run_.step()) return false;
    if (run_.now() >= next_due_ && run_.now() > waiting_until_ && is_active()) add_due_faults();
    return !is_stopped_ && !breach_;
}

void Storm::on_event(const core::trace::Event& event) {
    limit_.on_event(event);
    for (; breaches_seen_ < limit_.breaches().size(); ++breaches_seen_)
        if (const auto fault = static_cast<std::size_t>(limit_.breaches()[breaches_seen_]);
            fault >= first_added_)
            breach_ = fault - first_added_;
    // A supervisor gives up after five restarts, and the run could not be judged then.
    constexpr int stops_max = 3;
    if (event_is<core::trace::ApplicationStopped>(event) && ++stops_[event.node] == stops_max)
        period_.to = event.time;
    if (event.time >= period_.to) return;
    note_progress(event);
    event_ = &event;
    steps_.on_event(event);
    event_ = nullptr;
}

void Storm::note_progress(const core::trace::Event& event) {
    if (event_is<core::trace::RecordSent>(event) && !stalled_.since) stalled_.since = event.time;
    if (event_is<core::trace::BatchAcknowledged>(event)) {
        stalled_ = {};
        unacknowledged_since_ = core::Instant::never();
    }
    if (event_is<core::trace::BatchSent>(event) || event.time.ns > period_.to.ns / 4)
        style_.waits_for_traffic = false;
    // What first follows such a change is unlike what came before, so it need not wait its turn.
    if (event_is<core::trace::IsrShrunk>(event) || event_is<core::trace::LeaderElected>(event))
        for (auto& [situation, attractions] : attractions_)
            for (Attraction& one : attractions)
                if (follows_from_faults(std::get<ProtocolStep>(situation)) && dice_.chance(50))
                    one.due = event.time;
    // Messages are frequent enough to serve as a clock.
    if (!event_is<core::trace::MessageSent>(event)) return;
    if (limit_.health().is_healthy())
        degraded_ = {};
    else if (!degraded_.since)
        degraded_.since = event.time;
    // The scenario itself can keep a broker down, or its writes from succeeding.
    for (Trouble* trouble : {&stalled_, &degraded_})
        if (trouble->since && event.time > *trouble->since + longest_trouble_) *trouble = {};
}

/// Each situation has the same chance to attract faults, however rare it is.
std::vector<Storm::Attraction>& Storm::attractions_of(const StepOccurrence& occurrence) {
    const bool is_other = is_other_message(occurrence.step);
    const bool is_routine = is_other || occurrence.step == ProtocolStep::heartbeat;
    const ClusterHealth::Partition* partition =
        is_routine ? nullptr : limit_.health().find(occurrence.partition);
    const auto [known, is_new] = attractions_.try_emplace(Situation{
        occurrence.step, occurrence.topic, is_other ? occurrence.filter.api : core::ApiKey::none,
        partition != nullptr ? partition->isr.size() : 0});
    for (std::size_t i = 0; is_new && i < style_.streams.size(); ++i) {
        const Stream& stream = style_.streams[i];
        if (!dice_.chance(is_on_messages(stream) ? 30 : is_routine ? 3 : 12)) continue;
        known->second.push_back(
            {i, run_.now() + (dice_.chance(60) ? core::Duration{} : draw_gap(stream.mean_gap))});
    }
    return known->second;
}

void Storm::on_step(const StepOccurrence& occurrence) {
    if (!is_active()) return;
    for (Attraction& here : attractions_of(occurrence)) {
        if (run_.now() < here.due || !may_add(follows_from_faults(occurrence.step))) continue;
        const Stream& stream = style_.streams[here.stream];
        const bool is_elsewhere =
            !is_on_messages(stream) && (is_other_message(occurrence.step) || dice_.chance(25));
        const StepOccurrence targets = is_elsewhere ? random_targets() : occurrence;
        if (is_on_messages(stream) || dice_.chance(70)
                ? add_at_step(stream, occurrence, targets)
                : add_soon(stream, targets, place_of(occurrence, context_)))
            here.due = run_.now() + draw_gap(stream.mean_gap * 2);
    }
}

/// A fault that its model's limit forbids now is skipped.
void Storm::add_due_faults() {
    next_due_ = core::Instant::never();
    for (std::size_t i = 0; i < due_.size(); ++i) {
        const Stream& stream = style_.streams[i];
        if (is_on_messages(stream)) continue;
        if (run_.now() >= due_[i] && run_.now() > waiting_until_) {
            due_[i] = run_.now() + draw_gap(stream.mean_gap * style_.calm);
            if (may_add(false)) add_soon(stream, random_targets(), std::nullopt);
        }
        next_due_ = std::min(next_due_, due_[i]);
    }
}

StepOccurrence Storm::random_targets() {
    const scenario::Scenario& scenario = run_.scenario();
    const auto name_of = [&](const std::string& text) {
        const core::trace::Name* name = context_.names.find(text);
        return name != nullptr ? *name : core::trace::Name{};
    };
    StepOccurrence targets{.broker = dice_.pick(limit_.health().brokers())};
    if (!scenario.clients.empty()) targets.client = name_of(dice_.pick(scenario.clients).id);
    if (scenario.cluster.topics.empty()) return targets;
    const scenario::Topic& topic = dice_.pick(scenario.cluster.topics);
    targets.partition = {name_of(topic.name), static_cast<std::int32_t>(dice_.between(
                                                  0, std::max(topic.partitions, 1) - 1))};
    return targets;
}

std::optional<scenario::Fault> Storm::write_down(AddedFault fault) {
    auto loaded = scenario::load_fault(fault.entry(), without_faults_);
    ASSERT(loaded.has_value(), "the search has written an invalid fault");
    added_.push_back(std::move(fault));
    for (Trouble* trouble : {&stalled_, &degraded_})
        if (trouble->since) ++trouble->faults;
    is_stopped_ = may_go_on_ && !may_go_on_();
    return is_stopped_ ? std::nullopt : std::optional(*std::move(loaded));
}

bool Storm::add_at_step(const Stream& stream, const StepOccurrence& occurrence,
                        const StepOccurrence& targets) {
    // Only the first fault on a message has an effect.
    if (occurrence.event == last_hit_) return false;
    auto action = action_at(targets, kinds_[stream.kind], stream.draw_details(dice_), context_);
    if (!action) return false;
    last_hit_ = occurrence.event;
    if (!is_on_messages(stream)) waiting_until_ = run_.now();
    if (const auto fault =
            write_down({stream.kind, place_of(occurrence, context_), occurrence.event,
                        "when: " + occurrence.trigger(context_.names), *std::move(action)}))
        run_.add_triggered(*fault, *event_);
    return true;
}

bool Storm::add_soon(const Stream& stream, const StepOccurrence& targets,
                     std::optional<StepPlace> place) {
    auto action = action_at(targets, kinds_[stream.kind], stream.draw_details(dice_), context_);
    if (!action) return false;
    const core::Duration time =
        core::milliseconds((run_.now().ns / core::milliseconds(1).ns) + dice_.between(1, 20));
    waiting_until_ = core::Instant{time.ns};
    if (const auto fault = write_down({.kind = stream.kind,
                                       .place = std::move(place),
                                       .trigger = "at: " + scenario::to_string(time),
                                       .action = *std::move(action)}))
        run_.add_timed(*fault);
    return true;
}

}  // namespace brokerscope::sim
