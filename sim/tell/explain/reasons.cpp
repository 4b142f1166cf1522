// Why a check found what it found, from the facts of the records concerned.

#include "sim/tell/explain/explanation_parts.h"

#include "sim/judge/trace/event_text.h"
#include "sim/scenario/check_table.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

class Reasoner {
public:
    Reasoner(const Finding& finding, const Wording& words)
        : finding_(finding), words_(words), story_(finding.story) {}

    std::vector<Sentence> sentences() && { return std::move(sentences_); }

    void explain();

private:
    void say(Phrase phrase, const Values& values, std::vector<trace::EventId> events = {}) {
        sentences_.push_back({.text = words_.say(phrase, values), .events = std::move(events)});
    }
    std::string names(const std::vector<trace::Name>& nodes) const;
    const RecordFacts& only() const { return story_.records.front(); }

    void explain_copies(const RecordFacts& facts);
    void explain_failed_try(const RecordFacts& facts, const Attempt& failed);
    void explain_lost(const RecordFacts& facts);
    void explain_success(const RecordFacts& facts);
    void explain_disappearance(const RecordFacts& facts);
    void explain_unheard(const RecordFacts& facts);
    void explain_overtaking(const RecordFacts& first, const RecordFacts& second);
    void explain_order(const RecordFacts& first, const RecordFacts& second);
    void explain_workers(const RecordFacts& first, const RecordFacts& second);
    void explain_effects(const RecordFacts& facts);
    void explain_missed(const RecordFacts& facts);
    void explain_failure(const RecordFacts& facts);
    void explain_stranger(const RecordFacts& facts);
    void explain_absence(const RecordFacts& facts, const Handling& first, const Handling& second);
    std::vector<Handling> effects_of_a_group(const RecordFacts& facts) const;
    bool explain_takeover(const RecordFacts& facts);
    const GroupTold* told_too_early(const RecordFacts& facts) const;

    const Finding& finding_;
    const Wording& words_;
    const RecordStory& story_;
    std::vector<Sentence> sentences_;
};

std::string Reasoner::names(const std::vector<trace::Name>& nodes) const {
    std::vector<std::string> items;
    for (const trace::Name node : nodes) items.push_back(words_.name(node));
    return words_.list(items);
}

void Reasoner::explain_failed_try(const RecordFacts& facts, const Attempt& failed) {
    const std::string client = words_.name(facts.id.client);
    const std::string broker = words_.name(failed.to);
    const std::string correlation = std::to_string(failed.correlation_id);
    const auto refused = std::ranges::find_if(facts.answers, [&](const Answered& answer) {
        return answer.error != core::ErrorCode::none &&
               answer.correlation_id == failed.correlation_id &&
               answer.mark.place < failed.retried->place;
    });
    if (failed.request_lost)
        say(Phrase::why_request_was_lost, {{"correlation", correlation}, {"broker", broker}},
            {failed.request_lost->event});
    if (failed.answer_lost)
        say(Phrase::why_log_was_right,
            {{"record", facts.label},
             {"brokers", names(facts.holders_at(failed.answer_lost->place))}},
            {failed.answer_lost->event});
    if (!failed.answer_lost && refused != facts.answers.end())
        say(Phrase::why_error_after_append,
            {{"broker", broker},
             {"record", facts.label},
             {"error", std::string(core::to_string(refused->error))}},
            {refused->mark.event});
    else
        say(Phrase::why_no_answer, {{"client", client}, {"correlation", correlation}},
            {failed.retried->event});
}

void Reasoner::explain_copies(const RecordFacts& facts) {
    const auto writes = facts.writes();
    if (writes.size() < 2) return;
    const Copy& second = *writes[1];
    const Attempt* carrier = nullptr;
    const Attempt* failed = nullptr;
    for (const Attempt& attempt : facts.attempts) {
        if (attempt.mark.place > second.mark.place) break;
        if (attempt.mark.place < writes[0]->mark.place && attempt.retried) failed = &attempt;
        carrier = &attempt;
    }
    if (carrier == nullptr) return;
    if (failed != nullptr) explain_failed_try(facts, *failed);
    if (failed != nullptr && carrier->batch == failed->batch) {
        say(Phrase::why_retried, {}, {failed->retried->event, carrier->mark.event});
    } else if (words_.is_real(facts.id.client)) {
        say(Phrase::why_rebatched, {{"client", words_.name(facts.id.client)}},
            {carrier->mark.event});
        failed = &facts.attempts.front();
    } else {
        return say(Phrase::why_new_batch, {}, {carrier->mark.event});
    }
    const bool has_id = second.producer_id != core::no_producer_id;
    if (!has_id || carrier->producer_epoch != failed->producer_epoch)
        say(has_id ? Phrase::why_new_producer_epoch : Phrase::why_no_producer_id,
            {{"client", words_.name(facts.id.client)},
             {"broker", words_.name(second.mark.node)},
             {"offset", std::to_string(second.offset.value)}},
            {second.mark.event});
}

void Reasoner::explain_effects(const RecordFacts& facts) {
    if (facts.effects.empty()) return;
    const std::string client = words_.name(facts.effects.back().mark.node);
    std::vector<core::Offset> offsets;
    for (const Handling& done : facts.effects)
        if (std::ranges::find(offsets, done.offset) == offsets.end())
            offsets.push_back(done.offset);
    if (offsets.size() < 2 && explain_takeover(facts)) return;
    if (offsets.size() < 2) {
        say(Phrase::why_processed_twice,
            {{"client", client}, {"offset", std::to_string(offsets.front().value)}},
            {facts.effects.back().mark.event});
        return;
    }
    say(Phrase::why_two_copies_two_effects,
        {{"client", client}, {"record", facts.label}, {"offsets", words_.offsets(offsets)}});
    explain_copies(facts);
}

void Reasoner::explain_success(const RecordFacts& facts) {
    const std::string client = words_.name(facts.id.client);
    const std::string acks = words_.setting(facts.id.client, "acks", "all");
    if (acks == "0") {
        say(Phrase::why_acks_zero, {}, {facts.acknowledged->mark.event});
        return;
    }
    const Mark& told =
        facts.answers.empty() ? facts.acknowledged->mark : facts.answers.front().mark;
    const auto holders = facts.holders_at(told.place);
    const bool committed = facts.committed && facts.committed->place <= told.place;
    say(holders.size() <= 1 ? Phrase::why_told_success_alone
        : committed         ? Phrase::why_told_success_all
                            : Phrase::why_told_success_some,
        {{"client", client}, {"record", facts.label}, {"brokers", names(holders)}},
        {told.event, facts.acknowledged->mark.event});
    if (acks == "1")
        say(Phrase::why_acks_one, {});
    else if (holders.size() <= 1 && committed)
        say(Phrase::why_alone_in_sync, {}, {facts.committed->event});
}

void Reasoner::explain_disappearance(const RecordFacts& facts) {
    const auto writes = facts.writes();
    if (writes.empty()) {
        for (const Attempt& attempt : facts.attempts)
            if (attempt.request_lost)
                say(Phrase::why_request_was_lost,
                    {{"correlation", std::to_string(attempt.correlation_id)},
                     {"broker", words_.name(attempt.to)}},
                    {attempt.request_lost->event});
        say(Phrase::why_never_written, {{"record", facts.label}});
        return;
    }
    const Copy& written = *writes.back();
    for (const Death& death : story_.deaths) {
        if (death.mark.place < written.mark.place) continue;
        const auto holders = facts.holders_at(death.mark.place);
        if (holders.size() == 1 && holders.front() == death.mark.node)
            say(Phrase::why_crash_took_it,
                {{"node", words_.name(death.mark.node)},
                 {"fate",
                  words_.say(death.power ? Phrase::word_lost_power : Phrase::word_crashed, {})},
                 {"record", facts.label}},
                {death.mark.event});
        else if (death.power && std::ranges::find(holders, death.mark.node) != holders.end())
            say(Phrase::why_power, {{"node", words_.name(death.mark.node)}}, {death.mark.event});
    }
    for (const Election& election : story_.elections) {
        if (election.mark.place < written.mark.place || !election.started) continue;
        if (election.partition != facts.partition || election.log_end > written.offset) continue;
        const std::string broker = words_.broker(election.leader);
        const auto is_its_own = [&](const Copy& copy) {
            return copy.mark.node == election.started->node && copy.cut;
        };
        if (election.unclean && !std::ranges::all_of(facts.copies, is_its_own))
            say(Phrase::why_unclean, {{"broker", broker}}, {election.mark.event});
        say(std::ranges::any_of(facts.copies, is_its_own) ? Phrase::why_new_leader_lost
                                                          : Phrase::why_new_leader_lacked,
            {{"broker", broker},
             {"record", facts.label},
             {"end", std::to_string(election.log_end.value)},
             {"offset", std::to_string(written.offset.value)}},
            {election.mark.event, election.started->event});
        break;
    }
    std::vector<trace::Name> cut;
    std::vector<trace::EventId> events;
    for (const Copy& copy : facts.copies) {
        if (!copy.cut || copy.cut_at_start) continue;
        cut.push_back(copy.mark.node);
        events.push_back(copy.cut->event);
    }
    if (!cut.empty())
        say(Phrase::why_truncated, {{"broker", names(cut)}, {"record", facts.label}}, events);
    for (const Mark& segment : story_.unnamed)
        say(Phrase::why_name_not_synced, {{"node", words_.name(segment.node)}}, {segment.event});
    for (const Mark& bit : story_.flipped) {
        const auto lies_there = [&](const Copy& copy) {
            return copy.mark.node == bit.node && !copy.cut;
        };
        if (std::ranges::any_of(facts.copies, lies_there))
            say(Phrase::why_bit_flipped, {{"node", words_.name(bit.node)}, {"record", facts.label}},
                {bit.event});
    }
}

void Reasoner::explain_lost(const RecordFacts& facts) {
    if (facts.acknowledged) explain_success(facts);
    explain_disappearance(facts);
}

void Reasoner::explain_unheard(const RecordFacts& facts) {
    // That it was never written is what was found; why, its producer's failure says.
    if (!facts.writes().empty()) explain_disappearance(facts);
    const std::string client = words_.name(facts.id.client);
    if (facts.attempts.empty() && !facts.given_up)
        for (const Death& death : story_.deaths)
            if (death.mark.node == facts.id.client) {
                say(Phrase::why_died_in_buffer, {{"client", client}, {"record", facts.label}},
                    {death.mark.event});
                break;
            }
    if (facts.given_up)
        say(Phrase::why_given_up_unheard,
            {{"client", client},
             {"record", facts.label},
             {"error", std::string(core::to_string(facts.error))}},
            {facts.given_up->event});
    const scenario::Client* known = words_.scenario.client(client);
    if (known != nullptr && known->producer &&
        known->producer->on_failure == scenario::OnFailure::ignore)
        say(Phrase::why_ignored, {});
}

/// Why the group went on without who did it first: his program did not poll, he was silent, another
/// process took his place; and that he was not heard when he told how far he was.
void Reasoner::explain_absence(const RecordFacts& facts, const Handling& first,
                               const Handling& second) {
    const std::string client = words_.name(first.mark.node);
    const auto is_between = [&](const Mark& mark) {
        return mark.time >= first.taken && mark.place < second.mark.place;
    };
    for (const OverduePoll& overdue : story_.overdue) {
        if (overdue.mark.node != first.mark.node || !is_between(overdue.mark)) continue;
        say(Phrase::why_poll_overdue,
            {{"client", client},
             {"record", facts.label},
             {"ms", std::to_string(overdue.interval_ms)},
             {"partition", words_.partition(facts.partition)}},
            {overdue.mark.event});
        break;
    }
    for (const Dismissal& gone : story_.dismissals) {
        if (gone.client != first.mark.node || !is_between(gone.mark)) continue;
        if (gone.departure == trace::Departure::expired)
            say(Phrase::why_member_expired,
                {{"client", client},
                 {"ms", words_.setting(first.mark.node, "session.timeout.ms", "45000")}},
                {gone.mark.event});
        if (gone.departure == trace::Departure::replaced)
            say(Phrase::why_member_replaced, {{"client", client}}, {gone.mark.event});
        break;
    }
    for (const RefusedCommit& refused : story_.refused_commits) {
        if (refused.client != first.mark.node || refused.partition != facts.partition ||
            refused.offset <= first.offset || !is_between(refused.mark))
            continue;
        say(Phrase::why_commit_refused,
            {{"client", client},
             {"record", facts.label},
             {"offset", std::to_string(refused.offset.value)},
             {"error", std::string(core::to_string(refused.error))}},
            {refused.mark.event});
        break;
    }
}

/// What was done in the first group that did it twice: groups do not share their work.
std::vector<Handling> Reasoner::effects_of_a_group(const RecordFacts& facts) const {
    for (const Handling& one : facts.effects) {
        std::vector<Handling> own;
        for (const Handling& other : facts.effects)
            if (words_.group_of(other.mark.node) == words_.group_of(one.mark.node))
                own.push_back(other);
        if (own.size() > 1) return own;
    }
    return {};
}

/// The group gave the partition away, or once more to the same member, between two effects.
bool Reasoner::explain_takeover(const RecordFacts& facts) {
    const std::vector<Handling> effects = effects_of_a_group(facts);
    if (effects.size() < 2) return false;
    const Handling& first = effects.front();
    const Handling* second = &effects[1];
    for (const Handling& done : effects)
        if (second->mark.node == first.mark.node && done.mark.node != first.mark.node)
            second = &done;
    const std::string group = words_.group_of(first.mark.node);
    if (group.empty()) return false;
    const auto concerns = [&](const auto& one) {
        return words_.name(one.group) == group && one.partition == facts.partition;
    };
    const Takeover* takeover = nullptr;  // the last before the second effect
    for (const Takeover& one : story_.takeovers)
        if (concerns(one) && one.mark.place < second->mark.place) takeover = &one;
    if (takeover == nullptr) return false;
    if (first.mark.node == second->mark.node && takeover->mark.time <= first.taken) return false;
    explain_absence(facts, first, *second);
    const Values who{{"first", words_.name(first.mark.node)},
                     {"second", words_.name(second->mark.node)},
                     {"group", group},
                     {"partition", words_.partition(facts.partition)},
                     {"record", facts.label}};
    if (takeover->mark.node != second->mark.node) {  // who did it again had lost the partition
        say(Phrase::why_zombie,
            {{"first", words_.name(second->mark.node)},
             {"second", words_.name(takeover->mark.node)},
             {"group", group},
             {"partition", words_.partition(facts.partition)}},
            {takeover->mark.event, second->mark.event});
        return true;
    }
    const GroupTold* told = nullptr;
    bool knew = false;  // that the record was done, before it was told something else
    for (const GroupTold& one : story_.told) {
        if (!concerns(one) || one.mark.place >= takeover->mark.place) continue;
        knew |= one.offset > first.offset;
        told = &one;
    }
    if (told != nullptr && knew && told->offset <= first.offset) {
        say(Phrase::why_group_set_back,
            {{"group", group},
             {"offset", std::to_string(told->offset.value)},
             {"second", words_.name(second->mark.node)},
             {"record", facts.label}},
            {told->mark.event, takeover->mark.event, second->mark.event});
        return true;
    }
    if (told == nullptr) {
        say(Phrase::why_group_never_told, who, {takeover->mark.event, second->mark.event});
        return true;
    }
    say(Phrase::why_group_not_told,
        {{"first", words_.name(first.mark.node)},
         {"second", words_.name(second->mark.node)},
         {"group", group},
         {"offset", std::to_string(told->offset.value)},
         {"record", facts.label}},
        {told->mark.event, takeover->mark.event, second->mark.event});
    return true;
}

/// The group was told more than was done, and whoever came next believed it.
const GroupTold* Reasoner::told_too_early(const RecordFacts& facts) const {
    if (facts.readable.empty()) return nullptr;
    for (const GroupTold& told : story_.told)
        if (told.partition == facts.partition && told.offset > facts.readable.front()) return &told;
    return nullptr;
}

/// Who said where a consumer begins.
Phrase cause_of(const Reset& reset) {
    constexpr std::string_view by_hand[] = {"assign", "seek", "beginning", "end", "time"};
    if (reset.policy == "committed") return Phrase::why_began_at_committed;
    if (std::ranges::find(by_hand, reset.policy) != std::end(by_hand))
        return Phrase::why_sought_past;
    return reset.is_first ? Phrase::why_skipped_by_reset : Phrase::why_position_was_gone;
}

/// It was polled, and its processing failed.
void Reasoner::explain_failure(const RecordFacts& facts) {
    const auto failed = std::ranges::find_if(facts.effects, &Handling::failed);
    if (failed == facts.effects.end()) return;
    const scenario::Client* client = words_.scenario.client(words_.name(failed->mark.node));
    const bool skips = client != nullptr && client->consumer &&
                       client->consumer->process.on_error == scenario::OnError::skip;
    say(skips ? Phrase::why_failed_skipped : Phrase::why_failed,
        {{"client", words_.name(failed->mark.node)}, {"record", facts.label}},
        {failed->mark.event});
}

void Reasoner::explain_missed(const RecordFacts& facts) {
    explain_failure(facts);
    if (facts.removed && facts.readable.empty())
        say(Phrase::why_removed,
            {{"broker", words_.name(facts.removed->node)}, {"record", facts.label}},
            {facts.removed->event});
    const GroupTold* told = told_too_early(facts);
    const Reset* skip = nullptr;
    for (const Reset& reset : story_.resets) {
        const bool skips = std::ranges::any_of(
            facts.readable, [&](core::Offset offset) { return offset < reset.to; });
        if (skip == nullptr && skips && reset.partition == facts.partition) skip = &reset;
    }
    // What a group is told after a reader has skipped the record changes nothing more.
    if (told != nullptr && (skip == nullptr || told->mark.place < skip->mark.place))
        say(Phrase::why_told_too_early,
            {{"client", words_.name(told->client)},
             {"group", words_.name(told->group)},
             {"offset", std::to_string(told->offset.value)},
             {"record", facts.label}},
            {told->mark.event});
    if (told != nullptr && skip == nullptr)
        say(Phrase::why_next_begins_behind, {{"group", words_.name(told->group)}});
    if (skip != nullptr)
        say(cause_of(*skip),
            {{"client", words_.name(skip->mark.node)},
             {"partition", words_.partition(facts.partition)},
             {"record", facts.label},
             {"to", std::to_string(skip->to.value)},
             {"policy", skip->policy},
             {"offset", std::to_string(facts.readable.front().value)}},
            {skip->mark.event});
}

void Reasoner::explain_overtaking(const RecordFacts& first, const RecordFacts& second) {
    const auto first_writes = first.writes();
    const auto second_writes = second.writes();
    const auto failed = std::ranges::find_if(
        first.attempts, [](const Attempt& one) { return one.retried.has_value(); });
    if (failed == first.attempts.end() || first_writes.empty() || second_writes.empty()) return;
    say(Phrase::why_overtaken,
        {{"first", first.label},
         {"second", second.label},
         {"first_offset", std::to_string(first_writes.back()->offset.value)},
         {"second_offset", std::to_string(second_writes.front()->offset.value)}},
        {failed->retried->event, second_writes.front()->mark.event,
         first_writes.back()->mark.event});
    if (first_writes.back()->producer_id == core::no_producer_id)
        say(Phrase::why_overtaken_window,
            {{"client", words_.name(first.id.client)},
             {"window",
              words_.setting(first.id.client, "max.in.flight.requests.per.connection", "5")}});
}

void Reasoner::explain_workers(const RecordFacts& first, const RecordFacts& second) {
    const Handling& a = first.effects.front();
    const Handling& b = second.effects.front();
    say(Phrase::why_two_workers, {{"first", first.label},
                                  {"second", second.label},
                                  {"partition", words_.partition(first.partition)},
                                  {"first_offset", std::to_string(a.offset.value)},
                                  {"second_offset", std::to_string(b.offset.value)},
                                  {"client", words_.name(a.mark.node)}});
    say(Phrase::why_worker_took,
        {{"first", first.label},
         {"second", second.label},
         {"first_worker", std::to_string(a.worker)},
         {"second_worker", std::to_string(b.worker)},
         {"first_took", scenario::to_string(a.mark.time - a.taken)},
         {"second_took", scenario::to_string(b.mark.time - b.taken)}},
        {b.mark.event, a.mark.event});
}

void Reasoner::explain_order(const RecordFacts& first, const RecordFacts& second) {
    if (first.partition != second.partition) {
        say(Phrase::why_two_partitions, {{"first", first.label},
                                         {"second", second.label},
                                         {"first_partition", words_.partition(first.partition)},
                                         {"second_partition", words_.partition(second.partition)}});
        return;
    }
    const auto first_writes = first.writes();
    const auto second_writes = second.writes();
    if (first_writes.empty() || second_writes.empty()) return;
    if (first_writes.front()->offset > second_writes.front()->offset) {
        const bool one_producer = first.id.client == second.id.client;
        say(one_producer ? Phrase::why_log_order_broken : Phrase::why_two_producers,
            {{"first", first.label},
             {"second", second.label},
             {"first_offset", std::to_string(first_writes.front()->offset.value)},
             {"second_offset", std::to_string(second_writes.front()->offset.value)}},
            {second_writes.front()->mark.event, first_writes.front()->mark.event});
        if (one_producer) explain_overtaking(first, second);
        return;
    }
    if (!first.effects.empty() && !second.effects.empty() &&
        first.effects.front().worker != second.effects.front().worker)
        explain_workers(first, second);
}

void Reasoner::explain_stranger(const RecordFacts& facts) {
    if (words_.scenario.cluster.fixes.has(core::Fix::kafka_19012)) return;
    say(Phrase::why_memory_reused, {{"client", words_.name(facts.id.client)},
                                    {"partition", finding_.witness.partition},
                                    {"record", facts.label}});
}

void Reasoner::explain() {
    const std::string& check = finding_.row.name;
    if (story_.records.empty()) return;
    // A pair stands as it was found: the record that should have come second first.
    const RecordFacts& second = story_.records.front();
    const RecordFacts& first = story_.records.back();
    if (check == Check::dup_log) return explain_copies(only());
    if (check == Check::dup_effect || check == Check::dup_delivery) return explain_effects(only());
    if (check == Check::lost_acked) return explain_lost(only());
    if (check == Check::phantom) return explain_stranger(only());
    if (check == Check::lost_unheard) return explain_unheard(only());
    if (check == Check::order_log) return explain_overtaking(first, second);
    if (check == Check::order_key || check == Check::order_global)
        return explain_order(first, second);
    if (check == Check::lost_effect || check == Check::lost_delivery || check == Check::unseen)
        return explain_missed(only());
    if (check != Check::lost_silent) return;
    explain_lost(only());
    explain_missed(only());
    say(Phrase::why_nobody_told,
        {{"client", words_.name(only().id.client)}, {"record", only().label}});
}

}  // namespace

std::vector<Sentence> reasons(const Finding& finding, const Wording& words) {
    Reasoner reasoner(finding, words);
    reasoner.explain();
    return std::move(reasoner).sentences();
}

}  // namespace brokerscope::sim
