// The rules for faults, messages, connections, processes and disks.

#include "sim/events/log_file.h"
#include "sim/experiment/explain/slicer.h"
#include "sim/experiment/rerun/settings_in_force.h"
#include "sim/scenario/disk_size.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::narrative {

namespace {

/// Actions whose effect on a process is an event of that process.
bool acts_on_process(std::string_view word) {
    constexpr std::string_view words[] = {scenario::Crash::word, scenario::PowerLoss::word,
                                          scenario::Pause::word, scenario::Start::word,
                                          scenario::Wipe::word};
    return contains(words, word);
}

}  // namespace

/// Whether what happens to `node` right now belongs to the slice.
bool Slicer::follows(trace::Name node) {
    if (brokers_.contains(node) || readers_.contains(node) || focus_.nodes.contains(node) ||
        focus_.decisive.contains(event_->id))
        return true;
    if (members_.contains(node) && (aspects_ & (aspect::delayed | aspect::skipped)) != 0)
        return true;
    if (std::ranges::any_of(transactions_, [&](const Followed& one) {
            return one.client == node && !one.has_ended && !one.is_decided;
        }))
        return true;
    for (std::size_t i = 0; i < progress_.size(); ++i) {
        const Fate& one = slice_.trail.fates[i];
        const bool is_open = progress_[i].pending || place_ < one.last_send || one.sends == 0 ||
                             (aspects_ & aspect::unpaired) != 0;
        if (one.id.client == node && is_open) return true;
    }
    return false;
}

const Slicer::Firing* Slicer::firing_behind() const {
    for (const auto& [number, firing] : firings_)
        if (firing.event == event_->cause) return &firing;
    return nullptr;
}

/// A disk's events do not name the fault behind them, so all faults on that disk count.
bool Slicer::is_irrelevant_disk_trouble() const {
    bool has_fault = false;
    for (const auto& [number, firing] : firings_) {
        if (!contains(firing.disks, event_->node)) continue;
        if (!focus_.irrelevant_faults.contains(number)) return false;
        has_fault = true;
    }
    return has_fault;
}

/// The controller deletes a topic some requests after the fault that asked for it.
bool Slicer::is_irrelevant_deletion(trace::Name topic) const {
    bool has_fault = false;
    for (const auto& [number, firing] : firings_) {
        if (firing.fact.target != topic ||
            words_.names.text(firing.fact.action) != scenario::DeleteTopic::word)
            continue;
        if (!focus_.irrelevant_faults.contains(number)) return false;
        has_fault = true;
    }
    return has_fault;
}

/// Tells an event of a node, and names the fault that caused it in place of that fault's own step.
bool Slicer::tell_node(Message message, const Arguments& arguments) {
    const Firing* firing = firing_behind();
    // A restart at the end of a fault is no part of the harm.
    if (firing != nullptr && firing->time != event_->time) firing = nullptr;
    const bool is_needed = firing != nullptr && focus_.needed_faults.contains(firing->fact.fault);
    const bool is_server =
        contains(roles_.brokers(), event_->node) || contains(roles_.controllers(), event_->node);
    // These faults take a node down later, at a disk operation.
    const bool is_armed =
        (message == Message::step_crashed || message == Message::step_halted) &&
        firing_behind() == nullptr && is_server &&
        std::ranges::any_of(firings_, [&](const auto& entry) {
            const std::string action = words_.name(entry.second.fact.action);
            return focus_.needed_faults.contains(entry.first) &&
                   (action == scenario::CrashAt::word || action == scenario::DiskError::word);
        });
    if (!follows(event_->node) && !((is_needed || is_armed) && is_server)) return false;
    tell(message, arguments);
    if (is_armed) {
        steps_.back().needed = true;
        steps_.back().variety = words_.name(event_->node);
    }
    if (firing == nullptr) return true;
    Step& told = steps_.back();
    told.sentence.text += words_.aside(words_.fault(firing->fact.fault));
    told.sentence.events.insert(told.sentence.events.begin(), firing->event);
    told.needed = is_needed;
    if (is_needed) told.variety = std::to_string(firing->fact.fault);
    if (firing->step &&
        (acts_on_process(words_.name(firing->fact.action)) || message == Message::step_started))
        steps_[*firing->step].sentence.text.clear();
    return true;
}

/// Whether a fault names a node of the slice, and no client that is not part of it.
bool Slicer::hits_slice(const trace::FaultFired& fact) {
    const scenario::Action* action = action_of(fact, words_);
    if (action == nullptr || acts_on_process(words_.name(fact.action))) return false;
    const std::vector<const scenario::NodeRefs*> sides = nodes_of(*action);
    if (const trace::Name target = fact.target; contains(roles_.brokers(), target))
        return follows(target);
    const auto is_hit = [&](const scenario::NodeRefs* side) {
        return std::ranges::any_of(roles_.resolve(*side, nullptr),
                                   [&](trace::Name node) { return follows(node); });
    };
    return !sides.empty() && std::ranges::all_of(sides, is_hit);
}

void Slicer::on(const trace::FaultFired& fact) {
    Firing& firing = firings_[fact.fault] = {fact, event_->id, event_->time, std::nullopt};
    const bool is_needed = focus_.needed_faults.contains(fact.fault);
    const scenario::Action* action = action_of(fact, words_);
    if (action != nullptr && words_.names.text(fact.action).starts_with("disk.")) {
        for (const scenario::NodeRefs* side : nodes_of(*action))
            firing.disks = roles_.resolve(*side, nullptr);
        if (contains(roles_.brokers(), fact.target)) firing.disks = {fact.target};
    }
    const bool may_matter = !focus_.irrelevant_faults.contains(fact.fault) && hits_slice(fact);
    if (!is_needed && !focus_.decisive.contains(event_->id) && !may_matter) return;
    firing.step = steps_.size();
    tell(Message::step_fault, {{"name", words_.fault(fact.fault)}, {"what", words_.action(fact)}},
         std::to_string(fact.fault));
    steps_.back().needed = is_needed;
}

void Slicer::on(const trace::FaultEnded& fact) {
    const auto firing = firings_.find(fact.fault);
    if (firing == firings_.end()) return;
    // Another fault may still block the same fetches.
    for (auto& [link, faults] : hindered_)
        if (faults.size() > 1 || pauses_.contains(link.first) || pauses_.contains(link.second))
            faults.erase(fact.fault);
    const std::optional<std::size_t> step = firing->second.step;
    // The end of these says nothing: the node that they took down has steps of its own.
    const std::string action = words_.name(firing->second.fact.action);
    if (action == scenario::CrashAt::word || action == scenario::DiskError::word) return;
    if (step && !steps_[*step].sentence.text.empty())
        tell(Message::step_fault_ended, {{"name", words_.fault(fact.fault)}},
             std::to_string(fact.fault));
}

void Slicer::tell_message(const Watched& watched, Message message, Message fact,
                          Arguments arguments) {
    const trace::Message& sent = watched.message;
    const bool is_request = sent.kind == trace::Kind::request;
    record_ = watched.record.value_or(no_record);
    arguments.emplace_back("message",
                           words_.say(is_request ? Message::word_request : Message::word_response,
                                      {{"api", core::to_string(sent.api)},
                                       {"id", sent.correlation_id},
                                       {"from", words_.name(sent.from)},
                                       {"to", words_.name(sent.to)}}));
    tell(message, arguments, std::string(trace::name_of(sent.kind)));
    using namespace aspect;
    // A request that is intercepted writes nothing.
    const unsigned repeats = is_request && fact == Message::fact_message_answered ? 0 : rewritten;
    // Once a send has its result, the producer ignores what becomes of its earlier attempts.
    if (watched.record)
        note((progress().pending &&
                      (is_request || contains(progress().awaited | std::views::values,
                                              std::pair(sent.from, sent.correlation_id)))
                  ? unwritten | repeats | reordered | delayed
                  : 0) |
                 (is_request ? erased : 0),
             fact == Message::fact_message_answered ? 3 : 2, fact, arguments);
    else if (is_request)  // an offset commit takes effect without its response
        note(reread, 2, fact, arguments);
    record_ = no_record;
}

void Slicer::on(const trace::FaultTouched& fact) {
    if (const auto fetch = fetches_.find(fact.message);
        fact.what == trace::Touched::message && fetch != fetches_.end())
        hindered_[fetch->second].insert(fact.fault);
    const auto watched = watched_.find(fact.message);
    const auto firing = firings_.find(fact.fault);
    if (fact.what != trace::Touched::message || watched == watched_.end() ||
        firing == firings_.end())
        return;
    const scenario::Action* action = action_of(firing->second.fact, words_);
    const auto* answer = action == nullptr ? nullptr : std::get_if<scenario::Answer>(&action->what);
    const std::string word = words_.name(firing->second.fact.action);
    const bool delays = word == scenario::Delay::word || word == scenario::Hold::word;
    if (answer == nullptr && !delays && word != scenario::Lose::word) return;
    const Watched hit = watched->second;
    Arguments arguments{{"name", words_.fault(fact.fault)}};
    if (answer != nullptr) {
        // What the error normally means is not true of this run.
        arguments.emplace_back("meaning", core::to_string(answer->error));
        const bool is_request = hit.message.kind == trace::Kind::request;
        tell_message(hit, is_request ? Message::step_intercepted : Message::step_replaced,
                     Message::fact_message_answered, arguments);
        if (hit.record) progress_[*hit.record].response = answer->error;
        if (hit.record && is_request) ++progress_[*hit.record].rejections;
    } else if (delays) {
        tell_message(hit, Message::step_message_delayed, Message::fact_message_delayed, arguments);
    } else {
        watched_.erase(watched);
        tell_message(hit, Message::step_message_dropped, Message::fact_message_lost, arguments);
        if (hit.record) progress_[*hit.record].response = core::ErrorCode::none;
    }
    Step& told = steps_.back();
    told.sentence.events.insert(told.sentence.events.begin(), firing->second.event);
    told.needed = focus_.needed_faults.contains(fact.fault);
    told.variety = std::to_string(fact.fault);
    if (const auto step = firing->second.step; step && firing->second.time == event_->time)
        steps_[*step].sentence.text.clear();
}

void Slicer::on(const trace::MessageLost& fact) {
    const auto watched = watched_.find(fact.message);
    if (watched == watched_.end()) return;
    if (const auto record = watched->second.record) progress_[*record].response = {};
    tell_message(watched->second, Message::step_message_lost, Message::fact_message_lost, {});
    // Nothing tells a sender that the other end has lost power.
    if (const trace::Name to = watched->second.message.to;
        down_.contains(to) && power_losses_.contains(to) && follows(to) &&
        reader_.lower_bound(power_losses_[to]) > starts_[to])
        cite(power_losses_[to]);
}

void Slicer::on(const trace::MessageSent& fact) {
    syncing_.erase(fact.from);
    if (fact.api == core::ApiKey::fetch && (aspects_ & aspect::erased) != 0)
        fetches_[fact.message] = std::minmax(fact.from, fact.to);
    const bool is_request = fact.kind == trace::Kind::request;
    if (is_request && focus_.decisive.contains(event_->id) && !watched_.contains(fact.message))
        tell(Message::step_request_sent);
    if (is_request &&
        (fact.api == core::ApiKey::heartbeat || fact.api == core::ApiKey::consumer_group_heartbeat))
        heartbeats_[fact.from] = fact.to;
    if (fact.api == core::ApiKey::offset_fetch && !is_request)
        for (auto& [key, cursor] : cursors_)
            cursor.committed_when_fetched[fact.to] = cursor.committed;
    if (fact.api == core::ApiKey::join_group && !is_request) rejoining_[fact.to] = {};
    if (is_request &&
        (fact.api == core::ApiKey::sync_group || fact.api == core::ApiKey::join_group))
        rejoining_.erase(fact.from);
    if (fact.api == core::ApiKey::leave_group) in_group_.erase(fact.from);
    if (fact.api == core::ApiKey::offset_commit) {
        const trace::Name client = is_request ? fact.from : fact.to;
        const std::string* group = group_of(client);
        const bool is_open =
            group != nullptr && (progress_.empty() || progress_.front().readings.contains(*group));
        if (is_open && readers_.contains(client)) watched_[fact.message] = {fact, std::nullopt};
    }
    // A registration that the controller accepts is an event of its own.
    const bool is_rejection = fact.api == core::ApiKey::broker_registration && !is_request &&
                              registering_.erase(words_.name(fact.to)) > 0;
    // The trace does not show the error, and a controller in a quorum may just not be active.
    if (is_rejection && !fenced_.contains(words_.name(fact.to)) && follows(fact.to))
        tell(roles_.controllers().size() == 1 ? Message::step_registration_rejected
                                              : Message::step_not_registered,
             {}, words_.name(fact.to));
}

void Slicer::on(const trace::MessageDelivered& fact) {
    if (const auto fetch = fetches_.extract(fact.message);
        fetch && fact.kind == trace::Kind::response)
        hindered_.erase(fetch.mapped());
    if (fact.api == core::ApiKey::broker_registration && fact.kind == trace::Kind::request)
        registering_.insert(words_.name(fact.from));
    if (!watched_.empty()) watched_.erase(fact.message);
}

void Slicer::on(const trace::ConnectionOpened& fact) {
    if (fact.from == event_->node && members_.contains(fact.from)) ++connections_[fact.from];
}

void Slicer::on(const trace::ConnectionClosed& fact) {
    if (fact.from != event_->node) return;
    const bool was_open =
        fact.reason == trace::CloseCause::orderly || fact.reason == trace::CloseCause::reset;
    // The end of a real client's process shows only in its connections.
    if (was_open && members_.contains(fact.from) && --connections_[fact.from] == 0 &&
        words_.is_real(fact.from) && in_group_.contains(fact.from)) {
        tell(Message::step_disconnected);
        interrupt_reading(fact.from, words_.state(Message::past_disconnected, {}, event_).clause);
    }
    if (fact.reason == trace::CloseCause::orderly || !tells_log_) return;
    if (progress_.empty() && fact.reason == trace::CloseCause::timed_out &&
        focus_.nodes.contains(fact.from) && place_ >= focus_.from) {
        tell(Message::step_connection_timed_out, {}, words_.name(fact.to));
        note(aspect::delayed, 2, Message::fact_connection_timed_out);
    }
    for_each_record([&] {
        const Progress& sending = progress();
        if (fate().id.client != fact.from) return;
        if (was_open && sending.pending && sending.awaits == fact.to)
            tell(Message::step_connection_lost);
        // An attempt to connect can time out after the send() that waited for it has failed.
        const bool outlived =
            fact.reason == trace::CloseCause::timed_out && !paused_at_.contains(fact.from) &&
            !noted_.contains({Message::fact_connection_timed_out, record_, trace::Name{}});
        const bool is_blocked =
            fate().sends == 0 && place_ > fate().first && (!sending.send_failed || outlived);
        if (was_open || !(sending.pending || is_blocked)) return;
        const bool is_refused = fact.reason == trace::CloseCause::refused;
        tell(is_refused ? Message::step_connection_refused : Message::step_connection_timed_out, {},
             words_.name(fact.to));
        if (is_refused && harmlessly_down_.contains(fact.to)) return;
        // The record has already gone to a leader, and needs no other broker.
        if (sending.request && sending.request->to != fact.to &&
            words_.broker(leadership_[sending.request->partition].last_leader) !=
                words_.name(fact.to))
            return;
        note(aspect::unwritten, 1,
             is_refused ? Message::fact_connection_refused : Message::fact_connection_timed_out);
    });
}

void Slicer::interrupt(Message step, Message fact, bool ends_process) {
    const trace::Name node = event_->node;
    const std::string event = words_.state(fact, {}, event_).clause;
    tell_node(step);
    if (ends_process) down_[node] = event;
    heartbeats_.erase(node);
    syncing_.erase(node);
    harmlessly_down_.erase(node);
    if (const Firing* firing = firing_behind();
        firing != nullptr && focus_.irrelevant_faults.contains(firing->fact.fault))
        harmlessly_down_.insert(node);
    for_each_record([&] {
        const std::vector<Replica>& replicas = progress().replicas;
        // Once another leader has started without the record, its holder no longer matters.
        if (noted_.contains({Message::step_leader_lacks, record_, trace::Name{}})) return;
        if (!replicas.empty() && std::ranges::all_of(replicas, [&](const Replica& replica) {
                return replica.node == node;
            }))
            note(aspect::erased | aspect::reordered, 2, Message::fact_only_holder_interrupted,
                 {{"event", event}});
    });
    if (ends_process) retract_idle_pause();
    interrupt_sends(event, ends_process);
    interrupt_reading(node, event);
    interrupt_input(event);
    if (!ends_process) return;
    for (Followed& one : transactions_) one.is_orphan |= one.client == node;
    begun_.erase(node);
    pauses_.erase(node);
    unusable_.erase(node);
    if (const std::string* group = group_of(node))
        for (Progress& one : progress_)
            if (const auto reading = one.readings.find(*group); reading != one.readings.end())
                reading->second.holders.erase(node);
}

/// A pause has done nothing if the process ends as it starts.
void Slicer::retract_idle_pause() {
    const auto pause = pauses_.find(event_->node);
    if (pause == pauses_.end() || paused_at_[event_->node] != event_->time) return;
    for (const Fact& fact : std::vector(slice_.facts))
        if (fact.message && contains(fact.events, pause->second)) retract(*fact.message);
}

void Slicer::on(const trace::NodeCrashed& fact) {
    lost_unsynced_.erase(event_->node);
    if (fact.power) power_losses_[event_->node] = event_->id;
    if (fact.power) return interrupt(Message::step_power_lost, Message::past_power_lost, true);
    interrupt(Message::step_crashed, Message::past_crashed, true);
}

void Slicer::on(const trace::NodeStopped&) {
    // Every real client is stopped when its recording ends.
    if (words_.is_real(event_->node)) return;
    if (halting_.erase(event_->node) == 0)
        return interrupt(Message::step_exited, Message::past_exited, true);
    interrupt(Message::step_halted, Message::past_halted, true);
    if (follows(event_->node) && !is_irrelevant_disk_trouble())
        note(aspect::unwritten | aspect::delayed, 2, Message::past_halted);
}

void Slicer::on(const trace::NodePaused&) {
    pauses_[event_->node] = event_->id;
    paused_at_[event_->node] = event_->time;
    interrupt(Message::step_paused, Message::past_paused, false);
}

void Slicer::on(const trace::NodeResumed&) {
    pauses_.erase(event_->node);
    tell_node(Message::step_resumed);
}

void Slicer::on(const trace::NodeStarted&) {
    starts_[event_->node] = place_;
    unregistered_.insert(words_.name(event_->node));
    buffered_.erase(event_->node);
    if (down_.erase(event_->node) > 0)
        tell_node(Message::step_restarted);
    else if (event_->time > core::Instant{} && !words_.is_real(event_->node))
        tell_node(Message::step_started);
}

void Slicer::on(const trace::ApplicationStopped& fact) {
    if (!follows(event_->node) && !(members_.contains(event_->node) && progress_.empty())) return;
    const scenario::Client* client = words_.scenario.client(words_.names.text(event_->node));
    const bool is_policy = !progress_.empty() && !unusable_.contains(event_->node) &&
                           client != nullptr && client->producer &&
                           client->producer->on_failure == scenario::OnFailure::stop;
    const Arguments arguments{
        {"meaning", words_.error(core::to_string(fact.error))},
        {"policy", is_policy ? words_.say(Message::word_stops_on_failure) : ""}};
    const bool has_error = fact.error != core::ErrorCode::none;
    tell(has_error ? Message::step_stopped : Message::step_stopped_over_record);
    // Another member's end explains no redelivery.
    if (aspects_ == aspect::reread && !progress_.empty() &&
        !contains(slice_.trail.fates.front().polled_by, event_->node))
        return;
    // Nor does the end of a producer that had not made the record yet.
    if (progress_.size() == 1 && !members_.contains(event_->node) &&
        !focus_.nodes.contains(event_->node) && slice_.trail.fates.front().sends > 0 &&
        place_ < slice_.trail.fates.front().first)
        return;
    if (is_mere_reader()) return;
    note(aspect::all & ~aspect::erased, slice_.timed_out && progress_.empty() ? 2 : 3,
         has_error ? Message::fact_stopped : Message::fact_stopped_over_record, arguments);
}

bool Slicer::is_our_log(trace::Name file) const {
    return std::ranges::any_of(slice_.partitions, [&](trace::Partition partition) {
        return segment_base(words_.names.text(file), words_.names.text(partition.topic),
                            partition.index)
            .has_value();
    });
}

void Slicer::on(const trace::DiskSynced&) {
    if (members_.contains(event_->node)) syncing_.insert(event_->node);
}

void Slicer::on(const trace::DiskLost& fact) {
    const std::string_view file = words_.names.text(fact.file);
    if (file.empty() || file.ends_with('/')) {
        wiped_.insert(event_->node);
        tell_node(Message::step_wiped);
        // With several log directories, the restart shows which logs were on the wiped one.
        for_each_record([&] {
            std::vector<Replica>& replicas = progress().replicas;
            const auto is_here = [&](const Replica& one) { return one.node == event_->node; };
            if (!file.empty() || std::erase_if(replicas, is_here) == 0) return;
            // Without a recovery in between, no event shows which of the two took the record.
            if (replicas.empty() && lost_unsynced_.contains(event_->node) &&
                down_.contains(event_->node) && power_losses_.contains(event_->node)) {
                note(aspect::erased, 3, Message::fact_wiped_after_power_loss);
                return cite(power_losses_[event_->node]);
            }
            note(aspect::erased, replicas.empty() ? 3 : 2,
                 replicas.empty() ? Message::fact_last_replica_wiped : Message::fact_wiped);
        });
    } else if (fact.bytes > 0 && is_our_log(fact.file)) {
        wiped_.erase(event_->node);
        lost_unsynced_.insert(event_->node);
        // A machine can lose power while no process runs on it.
        power_losses_.try_emplace(event_->node, event_->id);
        if (tells_log_) tell(Message::step_unsynced_lost);
    }
}

void Slicer::on(const trace::DiskDamaged& fact) {
    if (!is_our_log(fact.file)) return;
    const std::string damage = words_.say(
        find_message("damage", trace::name_of(fact.how)).value_or(Message::damage_flipped));
    tell(Message::step_disk_damaged, {{"damage", damage}});
    ever_damaged_.insert(event_->node);
    if (is_irrelevant_disk_trouble()) return;
    damaged_.insert(event_->node);
    const std::size_t known = slice_.facts.size();
    note(aspect::erased | aspect::skipped | aspect::delayed, 3, Message::fact_disk_damaged,
         {{"damage", damage}});
    // No event links the damage to its fault.
    for (const auto& [number, firing] : firings_)
        if (slice_.facts.size() > known && contains(firing.disks, event_->node) &&
            focus_.needed_faults.contains(number))
            slice_.facts.back().awaited_fault = number;
    const trace::Partition partition = *slice_.partitions.begin();
    if (slice_.partitions.size() == 1 && !down_.contains(event_->node) &&
        leadership_[partition].isr.count > 1 &&
        words_.broker(leadership_[partition].last_leader) == words_.name(event_->node))
        note(aspect::erased | aspect::skipped | aspect::delayed, 2,
             Message::fact_leader_not_repaired);
}

void Slicer::on(const trace::DiskFailed& fact) {
    if (!follows(event_->node)) return;
    const bool is_full = fact.refusal == trace::DiskRefusal::full;
    tell(is_full ? Message::step_disk_full : Message::step_disk_error);
    if (is_irrelevant_disk_trouble()) return;
    note(aspect::unwritten | aspect::delayed, is_full ? 3 : 2,
         is_full ? Message::fact_disk_full : Message::fact_disk_error);
    const scenario::Cluster& cluster = words_.scenario.cluster;
    const auto size = scenario::disk_size_of(cluster, words_.names.text(event_->node));
    if (!is_full || !size || firing_behind() != nullptr || slice_.partitions.empty()) return;
    const scenario::Topic* topic =
        words_.scenario.topic(words_.names.text(slice_.partitions.begin()->topic));
    if (topic == nullptr) return;
    const auto bytes = [&](std::string_view key) {
        return cause::number_in(cause::in_force(words_.scenario, *topic, key));
    };
    const std::int64_t retention = bytes("retention.bytes");
    note(aspect::unwritten | aspect::delayed, 3,
         retention < 0 ? Message::fact_disk_without_limit : Message::fact_disk_smaller_than_log,
         {{"size", scenario::size_to_string(*size)},
          {"log", topic->name},
          {"retention", scenario::size_to_string(std::max<std::int64_t>(retention, 0))},
          {"segment", scenario::size_to_string(bytes("segment.bytes"))}});
}

void Slicer::on(const trace::LogDirFailed& fact) {
    if (fact.halts)
        halting_.insert(event_->node);
    else if (follows(event_->node))
        tell(Message::step_log_dir_failed);
}

void Slicer::on(const trace::ClientThrottled& fact) {
    if (follows(fact.client) && (aspects_ & (aspect::unwritten | aspect::delayed)) != 0)
        tell(Message::step_throttled);
}

void Slicer::on(const trace::RequestRejected& fact) {
    if (!follows(fact.client)) return;
    tell(Message::step_request_rejected);
    note(aspect::unwritten | aspect::delayed, 2, Message::fact_request_rejected);
}

}  // namespace brokerscope::sim::narrative
