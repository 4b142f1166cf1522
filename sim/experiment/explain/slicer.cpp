// Walks through a trace and applies the rule for each event.

#include "sim/experiment/explain/slicer.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

namespace {

/// The aspects that the fate of the records leaves possible.
unsigned possible_aspects(const std::vector<Fate>& fates) {
    if (fates.empty()) return aspect::all;
    unsigned aspects = aspect::all & ~(aspect::unwritten | aspect::erased | aspect::rewritten);
    for (const Fate& fate : fates) {
        if (!fate.acknowledged) aspects |= aspect::unwritten;
        if (fate.readable.empty() && (fate.acknowledged || !fate.writes.empty()))
            aspects |= aspect::erased;
        if (fate.writes.size() > 1) aspects |= aspect::rewritten;
    }
    return aspects;
}

template <class Value>
void add_all(std::set<Value>& to, const auto& values) {
    to.insert(values.begin(), values.end());
}

bool reads_topic(const scenario::ConsumerSpec& consumer, std::string_view topic) {
    return contains(consumer.subscribe, topic) ||
           contains(consumer.assign, topic, &core::TopicPartition::topic);
}

}  // namespace

Slicer::Slicer(TraceReader& reader, const Words& words, const Focus& focus)
    : reader_(reader),
      words_(words),
      focus_(focus),
      role_names_(reader.names()),
      roles_(words.scenario, role_names_) {
    slice_.trail = follow_records(reader, focus.records, focus.found_at);
    const std::vector<Fate>& fates = slice_.trail.fates;
    progress_.resize(fates.size());
    if (focus.from < reader.size()) stall_start_ = reader.at(focus.from).time;
    for (const Touch& touch : slice_.trail.touches) {
        const trace::Event& event = reader.at(touch.place);
        Progress& ahead = progress_[touch.record];
        if (std::holds_alternative<trace::RecordPolled>(event.payload))
            ahead.polls.emplace_back(touch.place, event.node);
        if (const auto* response = std::get_if<trace::ProduceAnswered>(&event.payload))
            ahead.errors.insert(response->error);
        if (const auto* marker = std::get_if<trace::MarkerAppended>(&event.payload))
            ahead.ends_up_aborted = !marker->commit;
        if (const auto* write = std::get_if<trace::BatchAppended>(&event.payload);
            write && write->role == trace::Role::leader)
            ahead.last_write = touch.place;
    }
    aspects_ = focus.aspects & possible_aspects(fates);
    // A send has failed even if a later one of the same record succeeded.
    if (focus.aspects == aspect::unwritten) aspects_ = focus.aspects;
    // Any result for an aborted input is wrong, however often that input was read.
    if (aspects_ == (aspect::undecided | aspect::reread | aspect::skipped) && fates.size() == 1 &&
        (fates.front().is_aborted || progress_.front().ends_up_aborted) &&
        fates.front().readable.empty())
        aspects_ = aspect::undecided;
    constexpr unsigned of_log =
        aspect::unwritten | aspect::erased | aspect::rewritten | aspect::delayed;
    const bool was_retried =
        std::ranges::any_of(fates, [](const Fate& fate) { return fate.attempts > 1; });
    tells_log_ = (aspects_ & of_log) != 0 || ((aspects_ & aspect::reordered) != 0 && was_retried);
    slice_.partitions = focus.partitions;
    for (const Fate& fate : fates) {
        if (fate.partition.topic != trace::Name{}) slice_.partitions.insert(fate.partition);
        for (const Placement& write : fate.writes) slice_.partitions.insert(write.partition);
    }
    select_consumers();
    select_nodes();
}

void Slicer::select_consumers() {
    using Consumers = Focus::Consumers;
    const Trail& trail = slice_.trail;
    std::set<std::string> finished;
    for (const scenario::Client& client : words_.scenario.clients) {
        const trace::Name* node = words_.names.find(client.id);
        if (node == nullptr || (!client.consumer && !client.is_real())) continue;
        std::string group = client.consumer ? client.consumer->group() : "";
        if (const auto joined = trail.groups.find(*node); joined != trail.groups.end())
            group = words_.name(joined->second.front());
        const bool is_named = group == focus_.consumer ||
                              (client.id == focus_.consumer && (group.empty() || client.is_real()));
        if (group.empty()) group = client.id;
        const bool reads = std::ranges::any_of(slice_.partitions, [&](trace::Partition partition) {
            return !client.consumer || reads_topic(*client.consumer, words_.name(partition.topic));
        });
        if (focus_.consumers == Consumers::named ? is_named
                                                 : focus_.consumers != Consumers::none && reads)
            members_[*node] = group;
        if (focus_.consumers != Consumers::unfinished || trail.fates.empty()) continue;
        const Fate& fate = trail.fates.front();
        // A record that is in no log cannot be blamed on a consumer.
        if (fate.readable.empty() || fate.processed_by.contains(*node) ||
            (!processes(*node) && contains(fate.polled_by, *node)))
            finished.insert(group);
    }
    std::erase_if(members_, [&](const auto& member) { return finished.contains(member.second); });
}

void Slicer::select_nodes() {
    if (tells_log_) {
        for (const trace::Partition partition : slice_.partitions)
            add_all(brokers_, slice_.trail.replicas[partition]);
        if (slice_.partitions.empty() && members_.empty()) add_all(brokers_, roles_.brokers());
        add_all(brokers_, roles_.controllers());
    }
    slice_.nodes = focus_.nodes;
    add_all(slice_.nodes, brokers_);
    for (const auto& [node, group] : members_) slice_.nodes.insert(node);
    for (const Fate& fate : slice_.trail.fates) slice_.nodes.insert(fate.id.client);
}

Arguments Slicer::with_record(Arguments arguments) const {
    if (record_ == no_record) return arguments;
    const Fate& current = slice_.trail.fates[record_];
    arguments.emplace_back("record", current.label);
    arguments.emplace_back("sender", words_.name(current.id.client));
    arguments.emplace_back("at", offset_);
    return arguments;
}

Step Slicer::step(Message message, const Arguments& arguments) const {
    return {.place = place_,
            .sentence = {.time = event_->time,
                         .text = words_.state(message, with_record(arguments), event_).text,
                         .events = {event_->id}},
            .message = message,
            .node = event_->node,
            .record = record_};
}

void Slicer::tell(Message message, const Arguments& arguments, std::string variety) {
    steps_.push_back(step(message, arguments));
    steps_.back().variety = std::move(variety);
}

void Slicer::note(unsigned aspects, std::int32_t weight, Message message,
                  const Arguments& arguments) {
    if ((aspects & aspects_) == 0) return;
    if (place_ > focus_.failed_at && message != Message::fact_connection_timed_out) return;
    // Nothing that a producer does after the last write explains a duplicate.
    if ((aspects & aspects_) == aspect::rewritten && (aspects & aspect::reread) == 0 &&
        record_ != no_record && place_ > progress().last_write && !members_.contains(event_->node))
        return;
    // Nor does its stop, unless it sends the record again.
    if (message == Message::fact_stopped && aspects_ == aspect::rewritten &&
        progress_.size() == 1 && slice_.trail.fates.front().last_send < place_)
        return;
    // An aborted record is still in the log, whatever has happened to some of its replicas.
    if ((aspects & aspects_) == aspect::erased && (aspects & aspect::undecided) == 0 &&
        record_ != no_record && fate().is_aborted)
        return;
    const Firing* firing = firing_behind();
    if (firing != nullptr && focus_.irrelevant_faults.contains(firing->fact.fault)) return;
    // A replica matters less if no success was reported, or if its leader has already been
    // replaced.
    if (aspects == aspect::erased && record_ != no_record &&
        ((aspects_ & aspect::unwritten) != 0 ||
         noted_.contains({Message::fact_leader_lacks, record_, trace::Name{}})))
        weight = std::min(weight, 2);
    // The retry of a record that is already aborted only brings the news.
    if ((message == Message::fact_rejected || message == Message::fact_not_retriable) &&
        (aspects_ & aspect::erased) != 0 &&
        noted_.contains({Message::fact_abort_marker, record_, trace::Name{}}))
        weight = 1;
    // The loss of a replica is worth noting for each broker.
    const trace::Name node = aspects == aspect::erased ? event_->node : trace::Name{};
    if (!noted_.insert({message, record_, node}).second) return;
    slice_.facts.push_back(
        {place_, weight, words_.state(message, with_record(arguments), event_), {event_->id}});
    slice_.facts.back().message = message;
    if (firing != nullptr && members_.contains(event_->node))
        slice_.facts.back().roots = {firing->fact.fault};
}

void Slicer::cite(trace::EventId event) {
    if (event == trace::no_event || slice_.facts.empty() || slice_.facts.back().place != place_)
        return;
    std::vector<trace::EventId>& events = slice_.facts.back().events;
    events.insert(events.begin(), event);
}

void Slicer::retract(Message message) {
    std::erase_if(slice_.facts, [&](const Fact& fact) { return fact.message == message; });
    std::erase_if(noted_, [&](const auto& one) { return std::get<Message>(one) == message; });
}

void Slicer::for_each_record(const std::function<void()>& visit) {
    for (record_ = 0; record_ < progress_.size(); ++record_) visit();
    record_ = no_record;
}

bool Slicer::concerns(trace::Partition partition) const {
    return slice_.partitions.contains(partition);
}

/// A record that never reached a partition may have been meant for any topic of its sender.
bool Slicer::concerns_topic(trace::Name topic) const {
    if (!slice_.partitions.empty() || slice_.trail.fates.empty())
        return contains(slice_.partitions, topic, &trace::Partition::topic);
    const scenario::Client* sender =
        words_.scenario.client(words_.names.text(slice_.trail.fates.front().id.client));
    return sender != nullptr && sender->producer &&
           contains(sender->producer->send, words_.names.text(topic), &scenario::Send::topic);
}

std::string Slicer::holders() {
    std::vector<std::string> nodes;
    for (const Replica& replica : progress().replicas)
        if (!contains(nodes, words_.name(replica.node))) nodes.push_back(words_.name(replica.node));
    return words_.list(nodes);
}

Slice Slicer::run() && {
    const std::vector<Touch>& touches = slice_.trail.touches;
    auto touch = touches.begin();
    bool in_audit = false;
    for (place_ = 0; place_ < reader_.size(); ++place_) {
        const trace::Event& event = reader_.at(place_);
        event_ = &event;
        if (const auto* phase = std::get_if<trace::RunPhase>(&event.payload))
            in_audit = phase->phase >= trace::Phase::audit;
        // A transaction that is still open has been waiting until now.
        if (in_audit && aspects_ == aspect::undecided && members_.empty() &&
            !transactions_.empty() &&
            (!transactions_.back().has_ended ||
             (progress_.size() == 1 &&
              preparing_.contains(transactions_.back().as.transactional_id))))
            note_open_at_end();
        if (const auto* audit = std::get_if<trace::AuditEnded>(&event.payload)) on(*audit);
        // A transaction can still time out during the final read.
        const bool ends_transaction = std::holds_alternative<trace::TxnChanged>(event.payload) ||
                                      std::holds_alternative<trace::TxnEnding>(event.payload) ||
                                      std::holds_alternative<trace::MarkerAppended>(event.payload);
        if ((in_audit && !ends_transaction) || place_ > focus_.until) continue;

        roles_.on_event(event);

        const std::size_t told = steps_.size();
        for (; touch != touches.end() && touch->place <= place_; ++touch) {
            if (in_audit && touch->place < place_) continue;
            record_ = touch->record;
            offset_ = touch->offset;
            std::visit([this](const auto& fact) { about(fact); }, event.payload);
        }
        record_ = no_record;
        std::visit([this](const auto& fact) { on(fact); }, event.payload);
        if (focus_.violation && focus_.violation->first == place_) {
            tell(Message::step_invariant, {{"what", focus_.violation->second}});
            // An event of the simulator itself, such as the end of the run, shows nothing.
            if (std::holds_alternative<trace::RunPhase>(event.payload)) steps_.pop_back();
        }
        // The cluster's startup sets up the state, but is not part of any story.
        if (event.time < core::Instant{}) steps_.resize(told);
    }
    finish();
    return std::move(slice_);
}

/// Nothing that happens after a record's fate is sealed is a reason for it.
void Slicer::drop_aftermath() {
    if (progress_.size() != 1) return;
    const Progress& life = progress_.front();
    const auto seals = [&](const Fact& fact) {
        if (fact.message == Message::fact_moved_past)
            return aspects_ == aspect::skipped &&
                   std::ranges::none_of(life.polls, [&](const auto& poll) {
                       return poll.first > fact.place && members_.contains(poll.second);
                   });
        // A processor's result would be emitted again, so its input still matters.
        return (fact.message == Message::fact_ended_in_buffer ||
                fact.message == Message::fact_never_left) &&
               aspects_ == aspect::unwritten && life.sends == 1 &&
               first_input_.first.topic == trace::Name{};
    };
    const auto last = std::ranges::find_if(slice_.facts, seals);
    if (last == slice_.facts.end()) return;
    const Place sealed = last->place;
    std::erase_if(slice_.facts, [&](const Fact& fact) { return fact.place > sealed; });
    if (slice_.timed_out && slice_.timed_out->to > reader_.at(sealed).time)
        slice_.timed_out.reset();
}

void Slicer::finish() {
    // Two results for one input are not explained by the retries of either.
    if (noted_.contains({Message::fact_emitted_again, 1, trace::Name{}}) &&
        slice_.trail.fates.front().is_aborted)
        for (Fact& fact : slice_.facts) {
            if (fact.message == Message::fact_error_after_write ||
                fact.message == Message::fact_retried_unanswered)
                fact.weight = 1;
            if (fact.message == Message::fact_aborts && !slice_.timed_out &&
                !contains(slice_.facts, std::optional(Message::fact_transaction_failed),
                          &Fact::message))
                fact.weight = 3;
        }
    drop_aftermath();
    if (aspects_ == (aspect::undecided | aspect::reordered))
        note_interleaving();
    else
        note_order();
    // An early acknowledgment did not cause the loss of a record that was committed later.
    if (contains(steps_, Message::step_committed, &Step::message) ||
        contains(steps_, Message::step_below_watermark, &Step::message))
        std::erase_if(slice_.facts, [&](const Fact& fact) {
            if (fact.place >= reader_.size()) return false;
            const trace::Payload& payload = reader_.at(fact.place).payload;
            if (std::holds_alternative<trace::BatchAcknowledged>(payload)) return true;
            const auto* response = std::get_if<trace::ProduceAnswered>(&payload);
            return fact.weight == 3 && response != nullptr &&
                   response->error == core::ErrorCode::none;
        });
    std::ranges::stable_sort(slice_.facts, {}, &Fact::place);
    std::set<trace::EventId> decisive = focus_.decisive;
    for (const Fact& fact : slice_.facts) add_all(decisive, fact.events);
    for (Step& one : steps_) one.decisive = decisive.contains(one.sentence.events.back());
    std::erase_if(steps_, [](const Step& one) { return one.sentence.text.empty(); });
    const bool has_records = !progress_.empty();
    const std::vector<Step> story =
        condense(std::move(steps_), focus_.from, has_records ? 0 : focus_.until, words_);
    for (const Step& one : story) slice_.steps.push_back(one.sentence);
    slice_.steps.insert(slice_.steps.end(), ending_.begin(), ending_.end());
    if (story.empty()) return;
    const auto first = std::ranges::find(story, false, &Step::lasting);
    slice_.from = first == story.end() ? story.front().place : first->place;
    slice_.until = story.back().place;
}

Slice make_slice(TraceReader& reader, const Words& words, const Focus& focus) {
    return Slicer(reader, words, focus).run();
}

}  // namespace brokerscope::sim::narrative
