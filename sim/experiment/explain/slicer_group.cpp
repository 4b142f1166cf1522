// The rules for the membership of a group: joins, departures and rebalances.

#include "sim/experiment/explain/slicer.h"

namespace brokerscope::sim::narrative {

void Slicer::on(const trace::PollOverdue&) {
    overdue_.insert(event_->node);
    interrupt_input(words_.state(Message::past_poll_overdue, {}, event_).clause);
    if (group_of(event_->node) == nullptr || !follows(event_->node)) return;
    tell(Message::step_poll_overdue);
    interrupt_reading(event_->node, words_.state(Message::past_poll_overdue, {}, event_).clause);
}

void Slicer::on(const trace::MemberJoined& fact) {
    if (!is_our_group(fact.group)) return;
    brokers_.insert(event_->node);
    in_group_.insert(fact.client);
    joins_[fact.member] = place_;
    expelled_.erase(fact.client);
    expired_in_pause_.erase(fact.client);
    overdue_.erase(fact.client);
    if (progress_.empty()) tell(Message::step_joined, {}, words_.name(fact.client));
}

/// A coordinator that has been replaced may not know it, but changes nothing.
bool Slicer::is_former_coordinator(trace::Name group) const {
    const std::vector<trace::Name> coordinator = roles_.resolve(
        {{.kind = scenario::NodeRef::Kind::coordinator, .name = words_.name(group)}}, nullptr);
    return !coordinator.empty() && !contains(coordinator, event_->node);
}

void Slicer::on(const trace::MemberLeft& fact) {
    if (progress_.size() == 2 && first_input_.first.topic != trace::Name{} &&
        progress_[1].sends == 0 && slice_.trail.fates.front().id.client == fact.client &&
        input_committed_ <= first_input_.second && !slice_.trail.fates.front().is_aborted) {
        const std::size_t facts = slice_.facts.size();
        const Message past = find_message("past_member", trace::name_of(fact.departure))
                                 .value_or(Message::past_member_left);
        note(aspect::reread, 3, Message::fact_input_uncommitted,
             {{"event", words_.state(past, {}, event_).clause}});
        // The slice has no events of a processor's group.
        if (slice_.facts.size() > facts) slice_.facts.back().events.clear();
    }
    if (!is_our_group(fact.group) || !follows(fact.client)) return;
    if (is_former_coordinator(fact.group)) return;
    if (fact.departure != trace::Departure::replaced &&
        joins_[fact.member] < starts_[fact.client] && !words_.is_real(fact.client))
        return tell(Message::step_former_member_expired, {}, words_.name(fact.client));
    if (fact.departure != trace::Departure::replaced)
        for (auto& [key, cursor] : cursors_)
            if (cursor.owner == fact.client) cursor.owner = {};
    const std::string_view how = trace::name_of(fact.departure);
    tell(find_message("step_member", how).value_or(Message::step_member_left), {},
         words_.name(fact.client));
    const Message past = find_message("past_member", how).value_or(Message::past_member_left);
    if (past == Message::past_member_left &&
        contains(steps_, Message::step_poll_overdue, &Step::message))
        return;
    if (const auto last = heartbeats_.find(fact.client);
        last != heartbeats_.end() && last->second != event_->node &&
        fact.departure == trace::Departure::expired && !progress_.empty() &&
        contains(slice_.trail.fates.front().polled_by, fact.client))
        note(aspect::reread, 2, Message::fact_old_coordinator,
             {{"former", words_.name(last->second)}});
    if (fact.departure == trace::Departure::expired && syncing_.contains(fact.client) &&
        focus_.needed_faults.empty() && !progress_.empty() &&
        contains(slice_.trail.fates.front().polled_by, fact.client))
        note(aspect::reread | aspect::reordered, Fact::weight_max, Message::fact_silent_in_fsyncs);
    if (const auto join = rejoining_.find(fact.client);
        join != rejoining_.end() && event_->time - join->second < core::seconds(1) &&
        fact.departure == trace::Departure::expired && !progress_.empty() &&
        contains(slice_.trail.fates.front().polled_by, fact.client))
        note(aspect::reread | aspect::reordered, Fact::weight_max, Message::fact_busy_in_rejoin);
    // A pause does no harm by itself. It and the end of the session are one fact.
    const auto pause = pauses_.find(fact.client);
    const auto told = std::ranges::find_if(slice_.facts, [&](const Fact& one) {
        return pause != pauses_.end() && contains(one.events, pause->second);
    });
    if (told != slice_.facts.end() && fact.departure == trace::Departure::expired) {
        for (std::string* text : {&told->statement.text, &told->statement.clause})
            *text += words_.aside(words_.say(Message::word_beyond_session));
        told->events.push_back(event_->id);
    } else if (pause != pauses_.end() && fact.departure == trace::Departure::expired &&
               !harmlessly_down_.contains(fact.client) && !progress_.empty() &&
               std::ranges::none_of(progress_.front().polls,
                                    [&](const auto& poll) {
                                        return poll.first < place_ && poll.second == fact.client;
                                    }) &&
               contains(slice_.trail.fates.front().polled_by, fact.client)) {
        expired_in_pause_[fact.client] = pause->second;
    } else {
        interrupt_reading(fact.client, words_.state(past, {}, event_).clause);
    }
    if (fact.departure == trace::Departure::expired) expelled_.insert(fact.client);
}

void Slicer::on(const trace::GroupRebalancing& fact) {
    if (!is_our_group(fact.group) || is_former_coordinator(fact.group)) return;
    const std::string_view why = trace::name_of(fact.why);
    rebalances_[fact.group] =
        why == "joined" ? words_.state(Message::word_in_rebalance, {}, event_).clause : "";
    tell(find_message("step_rebalance", why).value_or(Message::step_rebalance_joined));
}

void Slicer::on(const trace::GroupRebalanced& fact) {
    rebalances_.erase(fact.group);
    if (is_our_group(fact.group) && (aspects_ & aspect::delayed) != 0)
        tell(Message::step_rebalanced);
}

}  // namespace brokerscope::sim::narrative
