#include "sim/judge/guarantee/circumstances.h"

#include <algorithm>
#include <variant>

namespace brokerscope::sim {

namespace {

/// Who has not done anything for so long is not at work: a consumer would have left its group
/// (max.poll.interval.ms).
constexpr core::Duration longest_work = core::seconds(300);

bool is_work(const trace::Payload& payload) {
    return std::holds_alternative<trace::RecordSent>(payload) ||
           std::holds_alternative<trace::RecordPolled>(payload) ||
           std::holds_alternative<trace::RecordProcessed>(payload);
}

}  // namespace

void CircumstanceFinder::note_phase(const trace::Event& event, trace::Phase next,
                                    Circumstances& circumstances) {
    const bool timed_out =
        phase_ == trace::Phase::settle && event.time - phase_since_ >= settle_limit;
    if (timed_out && event.time - last_work_ < longest_work) circumstances.cut_off_at_work = true;
    phase_ = next;
    phase_since_ = event.time;
}

void CircumstanceFinder::note_damage(const trace::Event& event, Circumstances& circumstances) {
    if (circumstances.outside) return;
    if (const auto* damage = std::get_if<trace::DiskDamaged>(&event.payload)) {
        if (damage->how != trace::Damage::flipped) {
            damaged_.try_emplace(event.node, damage->how);
            return;
        }
        circumstances.outside = {event.id, event.time, event.node, damage->how};
        return;
    }
    const auto* crash = std::get_if<trace::NodeCrashed>(&event.payload);
    if (crash == nullptr || !crash->power) return;
    if (const auto known = damaged_.find(event.node); known != damaged_.end())
        circumstances.outside = {event.id, event.time, event.node, known->second};
}

void CircumstanceFinder::on_event(const trace::Event& event, Circumstances& circumstances) {
    note_damage(event, circumstances);
    if (std::holds_alternative<trace::PollOverdue>(event.payload)) overdue_.insert(event.node);
    if (is_work(event.payload)) {
        last_work_ = event.time;
        // Who never goes on hangs, and that is something else.
        if (overdue_.erase(event.node) > 0) circumstances.poll_overdue = true;
    }
    if (const auto* next = std::get_if<trace::RunPhase>(&event.payload))
        note_phase(event, next->phase, circumstances);
    const auto* message = std::get_if<trace::MessageDelivered>(&event.payload);
    if (message == nullptr || message->api != core::ApiKey::offset_commit ||
        message->kind != trace::Kind::request)
        return;
    trace::MessageId& last = last_commit_[message->from];
    if (message->message < last) circumstances.commit_overtaken = true;
    last = std::max(last, message->message);
}

}  // namespace brokerscope::sim
