// When faults act. See injector_impl.h.

#include "core/protocol/coordinator_partition.h"
#include "sim/events/dispatch.h"
#include "sim/scenario/draw.h"
#include "sim/world/fault/injector_impl.h"

#include <algorithm>
#include <type_traits>

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

/// RestartSec of systemd, by default.
constexpr core::Duration restart_pause = core::milliseconds(100);

/// A member's next heartbeat is due by then: a third of the default session timeout, and the
/// default of group.consumer.max.heartbeat.interval.ms.
constexpr core::Duration heartbeat_wait = core::seconds(15);

constexpr trace::KindIndex sent_kind = *trace::kind_index("message.sent");
constexpr trace::KindIndex delivered_kind = *trace::kind_index("message.delivered");

bool is_judged_by_network(const scenario::OnEvent& on) {
    return !on.after && (on.event.kind == sent_kind || on.event.kind == delivered_kind);
}

bool asks_for_record(const scenario::Fault& fault) {
    bool asks = false;
    if (const auto* on = std::get_if<scenario::OnEvent>(&fault.trigger))
        asks |= on->event.record.has_value();
    if (const auto* until = std::get_if<scenario::UntilEvent>(&fault.end))
        asks |= until->event.record.has_value();
    if (const auto* delay = std::get_if<scenario::Delay>(&fault.action.what))
        asks |= delay->until && delay->until->record;
    return asks;
}

bool takes_message_of_trigger(const scenario::Action& action) {
    return std::visit(
        []<class What>(const What& what) {
            if constexpr (std::is_same_v<What, scenario::OneOf>)
                return std::ranges::any_of(what.actions, takes_message_of_trigger);
            else if constexpr (OnMessages<What>)
                return !what.filter;
            else
                return false;
        },
        action.what);
}

}  // namespace

Injector::Impl::Impl(World& world, const scenario::Scenario& scenario, RecordIndex& records,
                     Elector elect, Administrator administer)
    : world_(world),
      scenario_(scenario),
      elect_(std::move(elect)),
      administer_(std::move(administer)),
      roles_(scenario, world.names()),
      records_(records),
      matcher_(roles_, records_, world.names()),
      by_kind_(trace::kind_count) {
    if (scenario.until && scenario.until->record) records_.begin();
    for (const scenario::Fault& fault : scenario.faults) {
        if (asks_for_record(fault)) records_.begin();
        arm(fault);
    }
    world_.subscribe(*this);
    world_.set_interference(this);
    world_.set_input_ended([this](NodeId node) { on_input_ended(node); });
}

Injector::Impl::~Impl() {
    world_.unsubscribe(*this);
    world_.set_interference(nullptr);
    world_.set_input_ended({});
}

Injector::Impl::Armed& Injector::Impl::arm(const scenario::Fault& fault) {
    const auto number = static_cast<std::int32_t>(armed_.size());
    Armed& armed = armed_.emplace_back();
    armed.fault = fault;
    armed.number = number;
    armed.random = world_.stream("fault/" + std::to_string(number));
    ledger_.push_back(
        {.fault = number, .id = fault.id, .action = std::string(scenario::name_of(fault.action))});
    return armed;
}

void Injector::Impl::begin_story() {
    story_ = true;
    for (Armed& armed : armed_) start_trigger(armed);
}

void Injector::Impl::start_trigger(Armed& armed) {
    const Work fire{.fault = armed.number};
    if (const auto* at = std::get_if<scenario::AtInstant>(&armed.fault.trigger)) {
        const core::Duration later = at->drawn ? draw(*at->drawn, armed.random) : core::Duration{};
        plan(std::max(at->at, world_.now()) + later, fire);
    } else if (const auto* again = std::get_if<scenario::Repeatedly>(&armed.fault.trigger)) {
        const core::Instant first =
            std::max(again->from, world_.now()) + draw(again->every, armed.random);
        if (first < again->to) plan(first, fire);
    } else {
        const auto& on = std::get<scenario::OnEvent>(armed.fault.trigger);
        by_kind_[on.event.kind].push_back(static_cast<std::size_t>(armed.number));
    }
}

void Injector::Impl::act(const scenario::Fault& edit) {
    // What a record was before the edit is not known to us: it counts from here on.
    if (asks_for_record(edit)) records_.begin();
    Armed& armed = arm(edit);
    const auto* at = std::get_if<scenario::AtInstant>(&edit.trigger);
    if (at != nullptr && !at->drawn && at->at <= world_.now())
        fire_on_time({.fault = armed.number});
    else
        start_trigger(armed);
}

void Injector::Impl::add_triggered(const scenario::Fault& fault, const trace::Event& event) {
    const auto& on = std::get<scenario::OnEvent>(fault.trigger);
    ASSERT(on.nth.matches.size() == 1 && !asks_for_record(fault));
    Armed& armed = arm(fault);
    armed.matches = on.nth.matches.front() - 1;
    start_trigger(armed);
    if (!is_judged_by_network(on) && counts(armed, event)) plan_after(armed, event);
}

bool Injector::Impl::matches(const scenario::EventMatch& match, const trace::Event& event) {
    return matcher_.matches(match, event);
}

bool Injector::Impl::matches(const scenario::MessageFilter& filter, const Hand& hand) const {
    return matcher_.matches(filter, hand.message) &&
           has_contents(filter.fields, hand.message, hand.bytes, topic_of_);
}

void Injector::Impl::track_connections(const trace::Event& event) {
    if (const auto* opened = std::get_if<trace::ConnectionOpened>(&event.payload))
        connections_[opened->connection] = {opened->from, opened->to};
    else if (const auto* closed = std::get_if<trace::ConnectionClosed>(&event.payload))
        connections_.erase(closed->connection);
}

/// A connection that nobody answered was the work of whoever silences its way.
void Injector::Impl::note_silence(const trace::Event& event) {
    const auto* closed = std::get_if<trace::ConnectionClosed>(&event.payload);
    if (closed == nullptr || closed->reason != trace::CloseCause::timed_out) return;
    for (const std::shared_ptr<FaultEffect>& effect : effects_)
        if (effect->active && (effect->coverage.covers(closed->from, closed->to) ||
                               effect->coverage.covers(closed->to, closed->from)))
            touch_soon(effect, event.id, trace::Touched::connection);
}

/// A coordinator that has lost part of its log may no longer know its members. They look caught up
/// until their next heartbeat, after which they rejoin and may process everything again.
void Injector::Impl::note_lost_offsets(const trace::Event& event) {
    const auto is_offsets = [&](trace::Partition partition) {
        return world_.names().text(partition.topic) == core::offsets_topic;
    };
    if (const auto* advanced = std::get_if<trace::HwAdvanced>(&event.payload)) {
        if (advanced->role == trace::Role::leader && is_offsets(advanced->partition))
            offsets_committed_[advanced->partition.index] = advanced->hw;
    } else if (const auto* leader = std::get_if<trace::LeaderStarted>(&event.payload)) {
        if (is_offsets(leader->partition) &&
            leader->log_end_offset < offsets_committed_[leader->partition.index])
            await_heartbeats();
    }
}

/// A member that was removed during a fault does not know it, and may read its old partitions.
void Injector::Impl::note_removed_members(const trace::Event& event) {
    if (const auto* joined = std::get_if<trace::MemberJoined>(&event.payload)) {
        member_ids_[joined->client] = joined->member;
        removed_.erase(joined->client);
    } else if (const auto* left = std::get_if<trace::MemberLeft>(&event.payload)) {
        if (member_ids_[left->client] == left->member &&
            (left->departure == trace::Departure::expired ||
             left->departure == trace::Departure::late))
            removed_.insert(left->client);
    } else if (std::holds_alternative<trace::NodeCrashed>(event.payload) ||
               std::holds_alternative<trace::NodeStopped>(event.payload)) {
        member_ids_.erase(event.node);
        removed_.erase(event.node);
    } else if (std::holds_alternative<trace::FaultEnded>(event.payload) && !removed_.empty() &&
               scenario_.came.outside == nullptr) {
        rejoin_by_ = world_.now() + heartbeat_wait;
    }
}

void Injector::Impl::await_heartbeats() {
    plan(world_.now() + heartbeat_wait, {.kind = Work::Kind::wait});
}

/// Not while an event is told: what is touched is an event, too.
void Injector::Impl::touch_soon(const std::shared_ptr<FaultEffect>& effect, trace::EventId cause,
                                trace::Touched what) {
    plan(world_.now(), {.kind = Work::Kind::touch,
                        .fault = effect->fault,
                        .cause = cause,
                        .effect = effect,
                        .touched = what});
}

/// What the cluster's machines, roles and connections do.
void Injector::Impl::note_change(const trace::Event& event) {
    roles_.on_event(event);
    track_connections(event);
    if (acting_ != nullptr && event.cause == acting_->fired) {
        if (const auto* lost = std::get_if<trace::DiskLost>(&event.payload))
            acting_bytes_ += lost->bytes;
        if (const auto* synced = std::get_if<trace::DiskSynced>(&event.payload))
            acting_bytes_ += synced->size;
    }
    note_space(event);
    if (std::holds_alternative<trace::NodeStarted>(event.payload))
        last_starts_[event.node] = event.id;
    // The shutdown that a restart was waiting for will never end. The crash has an end of its own.
    if (std::holds_alternative<trace::NodeCrashed>(event.payload) && !restarting_.empty())
        restarting_.erase(node_id(event.node).value);
    if (const auto* failed = std::get_if<trace::LogDirFailed>(&event.payload))
        if (!failed->halts) offline_.insert(node_id(event.node).value);
    if (std::holds_alternative<trace::NodeStarted>(event.payload) && !offline_.empty())
        offline_.erase(node_id(event.node).value);
    if (std::holds_alternative<trace::NodeStopped>(event.payload) &&
        !(restarting_.empty() && supervised_.empty())) {
        const NodeId node = node_id(event.node);
        const bool is_wanted = restarting_.erase(node.value) > 0;
        const bool is_supervised = supervised_.contains(node.value) && may_run(node);
        // One that ends whenever it starts must not take up all the time that there is.
        const core::Duration pause = is_wanted ? core::Duration{} : restart_pause;
        if (is_wanted || is_supervised)
            plan(world_.now() + pause,
                 {.kind = Work::Kind::start, .cause = event.id, .node = node});
    }
    if (!story_) return;
    note_lost_offsets(event);
    note_removed_members(event);
    note_silence(event);
    note_start(event);
    note_death(event);
    supervise(event);
}

void Injector::Impl::on_event(const trace::Event& event) {
    consequences_.on_event(event);
    if (!is_message_step(event.payload) && !is_record_step(event.payload)) note_change(event);
    if (story_ && !(by_kind_[event.payload.index()].empty() && effects_.empty()))
        match_triggers(event);
}

void Injector::Impl::match_triggers(const trace::Event& event) {
    for (const std::size_t index : by_kind_[event.payload.index()]) {
        Armed& armed = armed_[index];
        const auto& on = std::get<scenario::OnEvent>(armed.fault.trigger);
        if (is_judged_by_network(on) || !counts(armed, event)) continue;
        plan_after(armed, event);
    }
    judge_ends(event);
}

void Injector::Impl::plan_after(const Armed& armed, const trace::Event& event) {
    Work work{.fault = armed.number, .cause = event.id};
    if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload);
        sent != nullptr && takes_message_of_trigger(armed.fault.action)) {
        work.message = sent->message;
        ++awaited_messages_;
    }
    plan(world_.now() + std::get<scenario::OnEvent>(armed.fault.trigger).by, std::move(work));
}

/// Is `event` one of the matches at which the fault acts?
bool Injector::Impl::counts(Armed& armed, const trace::Event& event, const Hand* hand) {
    if (armed.disarmed) return false;
    const auto& on = std::get<scenario::OnEvent>(armed.fault.trigger);
    if (!matcher_.matches(on.event, event)) return false;
    if (hand != nullptr && !has_contents(on.event.fields, hand->message, hand->bytes, topic_of_))
        return false;
    ++armed.matches;
    if (on.nth.all) return true;
    if (armed.matches == on.nth.matches.back()) armed.disarmed = true;
    return std::ranges::binary_search(on.nth.matches, armed.matches);
}

void Injector::Impl::judge_ends(const trace::Event& event) {
    for (const std::shared_ptr<FaultEffect>& effect : effects_) {
        if (!effect->active || !effect->until) continue;
        const scenario::UntilEvent& until = *effect->until;
        if (until.event.kind != event.payload.index() || !matcher_.matches(until.event, event))
            continue;
        ++effect->until_matches;
        if (until.nth.all || effect->until_matches == until.nth.matches.front())
            plan(world_.now(), {.kind = Work::Kind::end,
                                .fault = effect->fault,
                                .cause = event.id,
                                .effect = effect});
    }
}

void Injector::Impl::plan(core::Instant at, Work work) {
    agenda_.add(at, std::move(work));
    // One wake-up an instant; what came of an input is done at its end, before that.
    if (!wakes_.insert(at).second) return;
    world_.at(at, Rank::fault, [this, at] {
        wakes_.erase(at);
        run_due();
    });
}

void Injector::Impl::run_due() {
    while (agenda_.is_due(world_.now()) && !world_.is_stuck()) {
        const Work work = agenda_.take();
        if (work.kind == Work::Kind::wait) continue;
        if (work.kind == Work::Kind::forward) {
            continue_forward(work);
            continue;
        }
        if (work.kind == Work::Kind::end) {
            if (work.effect->active) end(*work.effect);
            continue;
        }
        if (work.kind == Work::Kind::touch) {
            touch(*work.effect, work.touched, 1);
            continue;
        }
        if (work.kind == Work::Kind::restart) {
            restart_application(work.node, work.cause);
            continue;
        }
        if (work.kind == Work::Kind::start) {
            if (!world_.has_process(work.node)) world_.start(work.node, work.cause);
            continue;
        }
        Armed& armed = armed_[static_cast<std::size_t>(work.fault)];
        if (const auto* again = std::get_if<scenario::Repeatedly>(&armed.fault.trigger)) {
            const core::Instant next = world_.now() + draw(again->every, armed.random);
            if (next < again->to) plan(next, {.fault = armed.number});
        }
        if (work.message) --awaited_messages_;
        fire_on_time(work);
    }
    forget_ended();
}

void Injector::Impl::on_input_ended(NodeId node) {
    note_disk_errors();
    end_the_doomed(node);
    if (agenda_.is_due(world_.now())) run_due();
}

bool Injector::Impl::watches_messages(trace::KindIndex kind) const {
    if (!story_) return false;
    if (!by_kind_[kind].empty()) return true;
    return kind == sent_kind ? !effects_.empty() : awaited_messages_ > 0;
}

bool Injector::Impl::is_watching() const {
    return watches_messages(sent_kind) || watches_messages(delivered_kind);
}

Verdict Injector::Impl::on_sent(const trace::Message& message, trace::EventId event,
                                core::BytesView bytes) {
    if (!watches_messages(sent_kind)) return {};
    const trace::Event seen{event, world_.now(), message.from, trace::no_event,
                            trace::MessageSent{message}};
    const Hand hand{message, event, bytes};
    Verdict verdict = judge(hand, seen);
    for (std::size_t i = 0; i < effects_.size(); ++i) {
        const std::shared_ptr<FaultEffect> effect = effects_[i];
        if (!effect->active) continue;
        if (effect->coverage.covers(message.from, message.to)) {
            touch_message(*effect, message, !effect->told_touch);
            effect->told_touch = true;
            consequences_.seed(effect->fault, event);
        }
        if (verdict.kind != Verdict::Kind::pass || !effect->filter ||
            !matches(*effect->filter, hand))
            continue;
        Armed& armed = armed_[static_cast<std::size_t>(effect->fault)];
        verdict = treat({effect->on_message, armed, *effect, &hand}, hand);
    }
    return verdict;
}

Verdict Injector::Impl::on_delivered(const trace::Message& message, trace::EventId event,
                                     core::BytesView bytes) {
    if (!watches_messages(delivered_kind)) return {};
    const trace::Event seen{event, world_.now(), message.to, trace::no_event,
                            trace::MessageDelivered{message}};
    Hand hand{message, event, bytes};
    Verdict verdict = judge(hand, seen);
    if (awaited_messages_ == 0) return verdict;
    // A message that is faster than its fault's `by` must not escape it.
    for (const Work& work :
         agenda_.take_if([&](const Work& one) { return one.message == message.message; })) {
        --awaited_messages_;
        hand.is_taken = verdict.kind != Verdict::Kind::pass;
        Verdict own = fire(armed_[static_cast<std::size_t>(work.fault)], work.cause, &hand);
        if (!hand.is_taken) verdict = std::move(own);
    }
    return verdict;
}

/// Triggers on this very message, in file order; the first that does something to it decides.
Verdict Injector::Impl::judge(const Hand& hand, const trace::Event& event) {
    Verdict decided;
    for (const std::size_t index : by_kind_[event.payload.index()]) {
        Armed& armed = armed_[index];
        if (!is_judged_by_network(std::get<scenario::OnEvent>(armed.fault.trigger)) ||
            !counts(armed, event, &hand))
            continue;
        Hand offered = hand;
        offered.is_taken = decided.kind != Verdict::Kind::pass;
        Verdict verdict = fire(armed, hand.event, &offered);
        if (decided.kind == Verdict::Kind::pass) decided = std::move(verdict);
    }
    return decided;
}

}  // namespace brokerscope::sim
