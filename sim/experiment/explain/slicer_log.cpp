// The rules for logs and their leadership: writes, replication, truncation, retention, elections.

#include "sim/experiment/explain/slicer.h"
#include "sim/experiment/rerun/settings_in_force.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/scenario/forms.h"
#include "sim/scenario/transactions.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

namespace {

/// A topic's retention setting; nothing if brokers override its default under another name.
std::optional<std::string> retention_of(const Words& words, trace::Name topic,
                                        std::string_view key) {
    std::string own = topic_setting(words.scenario, words.name(topic), key, "");
    if (!own.empty()) return own;
    for (const scenario::Broker& broker : words.scenario.cluster.brokers)
        for (const auto& [name, value] : broker.config)
            if (name.starts_with("log.retention.") && !name.contains("check"))
                return name == "log." + std::string(key) ? std::optional(value) : std::nullopt;
    return key == "retention.ms" ? std::optional<std::string>("604800000") : std::nullopt;
}

}  // namespace

/// The fault that keeps the current broker from fetching records or metadata from `source`.
void Slicer::note_hindrance(trace::Name source) {
    const auto faults = hindered_.find(std::minmax(event_->node, source));
    if (faults == hindered_.end() || faults->second.empty()) return;
    const auto needed = std::ranges::find_first_of(faults->second, focus_.needed_faults);
    const std::int32_t fault = needed == faults->second.end() ? *faults->second.rbegin() : *needed;
    if (!firings_.contains(fault)) return;
    const std::size_t facts = slice_.facts.size();
    note(aspect::erased, 2, Message::fact_fetch_hindered,
         {{"source", words_.name(source)}, {"name", words_.fault(fault)}});
    if (slice_.facts.size() == facts) return;
    slice_.facts.back().events = {firings_.at(fault).event};
    slice_.facts.back().awaited_fault = fault;
}

void Slicer::note_rewrite(const trace::BatchAppended& fact) {
    const std::optional<trace::BatchAppended>& first = progress().first_write;
    if (!first || progress().sends > 1) return;
    Message why = Message::fact_producer_state_missing;
    if (fact.producer_id.value < 0)
        why = Message::fact_no_sequence;
    else if (fact.producer_id != first->producer_id ||
             fact.producer_epoch != first->producer_epoch ||
             fact.base_sequence != first->base_sequence)
        why = Message::fact_new_sequence;
    note(aspect::rewritten, 3, why);
}

void Slicer::about(const trace::BatchAppended& fact) {
    Progress& writing = progress();
    const bool has_it = contains(writing.replicas, event_->node, &Replica::node);
    const bool is_committed = fact.role == trace::Role::follower &&
                              std::ranges::any_of(writing.replicas, [&](const Replica& other) {
                                  return other.committed && other.offset == offset_;
                              });
    writing.replicas.push_back({event_->node, fact.partition, offset_, is_committed});
    if (fact.role == trace::Role::follower) {
        if (writing.replicas.size() == slice_.trail.replicas[fact.partition].size() &&
            fate().writes.size() == 1 && progress_.size() == 1)
            retract(Message::fact_acked_small_isr);
        // Compaction can leave the batch without the record.
        if (!tells_log_ || writing.was_removed) return;
        Step next = step(Message::step_replicated);
        Step* last = steps_.empty() ? nullptr : &steps_.back();
        if (last == nullptr || last->message != next.message || last->record != record_ ||
            last->variety != std::to_string(offset_.value)) {
            next.variety = std::to_string(offset_.value);
            return steps_.push_back(std::move(next));
        }
        // Two followers in a row share a sentence.
        next = step(Message::step_replicated_by_two, {{"other", words_.name(last->node)}});
        next.sentence.events.insert(next.sentence.events.begin(), last->sentence.events.front());
        *last = std::move(next);
        return;
    }
    if (const core::BrokerId elected = leadership_[fact.partition].last_leader;
        elected != core::no_broker && words_.broker(elected) != words_.name(event_->node)) {
        tell(Message::step_written_by_deposed);
        note_hindrance(roles_.active_controller());
        note(aspect::erased, 3, Message::fact_stale_leader, {{"broker", words_.broker(elected)}});
    } else {
        tell(writing.first_write ? Message::step_written_again : Message::step_written);
    }
    writing.is_last_write_cut = fate().readable.size() > 1 &&
                                fate().polled_copies.size() <= fate().readable.size() &&
                                !contains(fate().readable, fact.epoch, &Placement::epoch);
    if (has_it && latest_transaction() == nullptr && !writing.is_last_write_cut) note_rewrite(fact);
    note_late_write();
    if (const auto& kept = fate().readable;
        !kept.empty() && kept.front().offset == offset_ && !has_it) {
        writing.kept_a_retry = writing.attempts > 1;
        writing.kept_at = place_;
    }
    // A retry has brought the record into the new topic.
    if (aspects_ == aspect::skipped &&
        contains(slice_.facts, std::optional(Message::fact_log_deleted), &Fact::message)) {
        writing.was_removed = false;
        retract(Message::fact_log_deleted);
        retract(Message::fact_topic_deleted);
    }
    last_leader_write_ = place_;
    writing.writer = event_->node;
    if (fact.partition != fate().partition && focus_.found_at)
        note(aspect::all, 3, Message::fact_wrong_partition,
             {{"intended", words_.partition(fate().partition)}});
    if (!has_it) writing.written = event_->time;
    if (!writing.first_write || !has_it) writing.first_write = fact;
    for (const auto& [key, cursor] : cursors_)
        if (key.second == fact.partition && std::max(cursor.position, cursor.committed) > offset_)
            note(aspect::skipped, 3, Message::fact_written_behind_consumer,
                 {{"who", words_.consumer(key.first)},
                  {"position", std::max(cursor.position, cursor.committed)}});
}

void Slicer::on(const trace::HwAdvanced& fact) {
    if (fact.role == trace::Role::leader)
        high_watermarks_[fact.partition] = std::max(high_watermarks_[fact.partition], fact.hw);
    if (fact.role != trace::Role::leader || !concerns(fact.partition)) return;
    for_each_record([&] {
        for (Replica& replica : progress().replicas) {
            if (replica.node != event_->node || replica.partition != fact.partition ||
                replica.committed || replica.offset >= fact.hw)
                continue;
            for (Replica& other : progress().replicas)
                other.committed = other.committed || other.offset == replica.offset;
            if (!tells_log_) continue;
            // In a transaction, "committed" would be taken for its outcome.
            tell(latest_transaction() != nullptr ? Message::step_below_watermark
                                                 : Message::step_committed);
        }
    });
}

/// The replica's log now ends at `end`. Returns whether that removed one of the records.
bool Slicer::drop_from(trace::Partition partition, core::Offset end, Message step, Message fact) {
    bool dropped = false;
    for_each_record([&] {
        const auto is_cut = [&](const Replica& replica) {
            return replica.node == event_->node && replica.partition == partition &&
                   replica.offset >= end;
        };
        std::vector<Replica>& replicas = progress().replicas;
        const auto cut = std::ranges::find_if(replicas, is_cut);
        if (cut == replicas.end()) return;
        offset_ = cut->offset;
        std::erase_if(replicas, is_cut);
        dropped = true;
        // That one replica has to fetch it again does not matter to a consumer.
        if (tells_log_ || replicas.empty() || fate().readable.empty() || fate().writes.size() > 1)
            tell(step, {{"end", end}});
        note(aspect::erased, replicas.empty() && fact != Message::fact_truncated ? 3 : 2, fact,
             {{"end", end}});
    });
    return dropped;
}

void Slicer::on(const trace::LogTruncated& fact) {
    if (!concerns(fact.partition)) return;
    damaged_.erase(event_->node);
    if (!drop_from(fact.partition, fact.to, Message::step_truncated_record,
                   Message::fact_truncated) &&
        fact.to < fact.from)
        tell(Message::step_truncated);
}

void Slicer::on(const trace::LogRecovered& fact) {
    if (!concerns(fact.partition)) return;
    // Recovery may have removed the damage.
    damaged_.erase(event_->node);
    Message why = Message::fact_lost_in_recovery;
    if (lost_unsynced_.contains(event_->node) && !ever_damaged_.contains(event_->node))
        why = Message::fact_lost_unsynced;
    if (wiped_.contains(event_->node)) why = Message::fact_lost_to_wipe;
    drop_from(fact.partition, fact.log_end_offset, Message::step_recovered_without, why);
    if (why == Message::fact_lost_unsynced && power_losses_.contains(event_->node) &&
        !harmlessly_down_.contains(event_->node))
        cite(power_losses_[event_->node]);
}

void Slicer::on(const trace::FollowerStarted& fact) {
    if (concerns(fact.partition))
        drop_from(fact.partition, fact.log_end_offset, Message::step_recovered_without,
                  wiped_.contains(event_->node) ? Message::fact_lost_to_wipe
                                                : Message::fact_lost_in_recovery);
}

/// A coordinator knows only what its partition of an internal topic has kept.
void Slicer::note_lost_state(const trace::LeaderStarted& fact) {
    core::Offset& committed = high_watermarks_[fact.partition];
    if (fact.log_end_offset >= committed) return;
    committed = fact.log_end_offset;
    if (focus_.needed_faults.empty() && !focus_.irrelevant_faults.empty()) return;
    const auto check = [&](const std::string& id, std::string_view partitions, unsigned aspects) {
        const std::int64_t count = cause::number_in(
            cause::in_force(core::ConfigRole::broker, words_.scenario.cluster.config, partitions));
        if (id.empty() || (aspects & aspects_) == 0 ||
            partition_for_id(id, static_cast<std::int32_t>(count)) != fact.partition.index)
            return;
        const std::size_t known = slice_.facts.size();
        note(aspects, 3, Message::fact_state_lost, {{"id", id}});
        // The slice has the events of a group's log, but none of a transaction coordinator's.
        if (words_.name(fact.partition.topic) == "__consumer_offsets")
            tell(Message::fact_state_lost, {{"id", id}});
        else if (slice_.facts.size() > known)
            slice_.facts.back().events.clear();
    };
    const std::string topic = words_.name(fact.partition.topic);
    for (const trace::Name node : slice_.nodes) {
        const scenario::Client* client = words_.scenario.client(words_.names.text(node));
        if (topic == "__consumer_offsets" && readers_.contains(node))
            check(words_.group_of(node), "offsets.topic.num.partitions",
                  aspect::reread | (progress_.empty() ? aspect::delayed : 0));
        if (topic == "__transaction_state" && client != nullptr &&
            (follows(node) || members_.empty()))
            check(scenario::transactional_id_of(*client), "transaction.state.log.num.partitions",
                  aspect::undecided | aspect::unwritten | aspect::delayed);
    }
}

void Slicer::on(const trace::LeaderStarted& fact) {
    note_lost_state(fact);
    if (!concerns(fact.partition)) return;
    on(trace::FollowerStarted{.partition = fact.partition, .log_end_offset = fact.log_end_offset});
    Leadership& leadership = leadership_[fact.partition];
    for (const auto& [producer, offset] : leadership.last_batches)
        if (offset >= fact.log_end_offset) leadership.forgotten.insert(producer);
    if (damaged_.erase(event_->node) > 0) {
        tell(Message::step_damaged_leader);
        note(aspect::erased | aspect::skipped | aspect::delayed, 3, Message::fact_damaged_leader);
    }
    for_each_record([&] {
        // The record has survived the leaders that lacked it.
        if (progress_.size() == 1 && fate().writes.size() == 1 &&
            contains(progress().replicas, event_->node, &Replica::node))
            for (const Message lack :
                 {Message::fact_leader_lacks, Message::step_leader_lacks,
                  Message::fact_elected_unclean, Message::fact_only_holder_interrupted})
                retract(lack);
        const Progress& writing = progress();
        if (!writing.first_write || writing.first_write->partition != fact.partition ||
            writing.was_removed || contains(writing.replicas, event_->node, &Replica::node))
            return;
        // It was already truncated everywhere, to match an earlier leader.
        if (writing.replicas.empty() &&
            noted_.contains({Message::fact_truncated, record_, writing.writer}))
            return;
        if (!noted_.insert({Message::step_leader_lacks, record_, trace::Name{}}).second) return;
        tell(fact.log_end_offset > writing.first_write->base_offset ? Message::step_leader_diverges
                                                                    : Message::step_leader_lacks);
        const auto lost_by = [&](Message loss) {
            return noted_.contains({loss, record_, event_->node});
        };
        Message why = Message::fact_leader_lacks;
        if (lost_by(Message::fact_lost_unsynced)) why = Message::fact_unsynced_leader;
        if (lost_by(Message::fact_wiped) || lost_by(Message::fact_lost_to_wipe))
            why = Message::fact_wiped_leader;
        if (why == Message::fact_leader_lacks) note_hindrance(writing.writer);
        note(aspect::erased | aspect::reordered, aspects_ == aspect::reordered ? 2 : 3, why);
    });
}

/// A deletion after the consumer has gone past the record is not why it missed it.
bool Slicer::is_skipped_already() const {
    constexpr Message skips[] = {Message::fact_moved_past, Message::fact_failed_and_skipped,
                                 Message::fact_dead_letter};
    return aspects_ == aspect::skipped && std::ranges::any_of(skips, [&](Message skip) {
               return noted_.contains({skip, 0, trace::Name{}});
           });
}

/// Retention, compaction or a deletion removed [from, to) on purpose. All replicas do the same.
void Slicer::remove(trace::Partition partition, core::Offset from, core::Offset to, Message step,
                    Message fact, const Arguments& arguments) {
    if (!concerns(partition)) return;
    for_each_record([&] {
        Progress& writing = progress();
        const auto gone = std::ranges::find_if(writing.replicas, [&](const Replica& replica) {
            return replica.node == event_->node && replica.partition == partition &&
                   from <= replica.offset && replica.offset < to;
        });
        if (gone == writing.replicas.end()) return;
        offset_ = gone->offset;
        writing.replicas.erase(gone);
        const auto is_kept_duplicate = [&](const Replica& one) {
            return one.node == event_->node && one.partition == partition && one.offset >= to;
        };
        if (aspects_ == aspect::skipped && std::ranges::any_of(writing.replicas, is_kept_duplicate))
            return;
        // A consumer can read the record for as long as the leader has it.
        const std::string leader = words_.broker(leadership_[partition].last_leader);
        const bool is_served = step == Message::step_deleted &&
                               std::ranges::any_of(writing.replicas, [&](const Replica& one) {
                                   return words_.name(one.node) == leader &&
                                          one.offset == offset_ && !down_.contains(one.node) &&
                                          !unregistered_.contains(leader);
                               });
        if (is_served || std::exchange(writing.was_removed, true)) return;
        const core::Duration age = event_->time - writing.written;
        Arguments all = arguments;
        all.emplace_back("age", duration_text(age));
        tell(step, all);
        // Nor does a consumer need the log for a record that it has polled.
        if (is_skipped_already() ||
            (aspects_ == aspect::skipped && focus_.until != no_place && !writing.readings.empty()))
            return;
        if (writing.sends == 1 &&
            (noted_.contains({Message::fact_abort_marker, record_, trace::Name{}}) ||
             (focus_.aspects == (aspect::unwritten | aspect::erased) && writing.ends_up_aborted)))
            return;
        note(aspect::erased | aspect::skipped | aspect::delayed, 3, fact, all);
        const auto limit = retention_of(words_, partition.topic, "retention.ms");
        const std::int64_t limit_ms = scenario::parse_integer(limit.value_or("")).value_or(0);
        const bool waited_long = writing.written - writing.sent > age / 4;
        if (fact == Message::fact_deleted_by_time && age.ns / 1'000'000 < limit_ms &&
            (waited_long || (event_->time - writing.sent).ns / 1'000'000 < limit_ms))
            note(aspect::erased | aspect::skipped | aspect::delayed, 3,
                 waited_long ? Message::fact_aged_in_producer
                             : Message::fact_retention_uses_timestamps,
                 {{"length", duration_text(writing.written - writing.sent)}});
    });
}

void Slicer::on(const trace::LogStartAdvanced& fact) {
    if (!concerns(fact.partition) || fact.reason == trace::StartMove::leader) return;
    const std::string_view key = trace::name_of(fact.reason);
    const auto value = retention_of(words_, fact.partition.topic, key);
    Message why = Message::fact_deleted_on_request;
    if (fact.reason == trace::StartMove::time) why = Message::fact_deleted_by_time;
    if (fact.reason == trace::StartMove::size) why = Message::fact_deleted_by_size;
    remove(fact.partition, fact.from, fact.log_start_offset, Message::step_deleted, why,
           {{"setting", std::string(key) + (value ? "=" + *value : "")}});
}

void Slicer::on(const trace::RecordsCompacted& fact) {
    remove(fact.partition, fact.from, fact.to, Message::step_compacted, Message::fact_compacted,
           {});
}

/// A controller that restarts applies the same metadata records again.
void Slicer::tell_once(Message message, const Arguments& arguments) {
    Step next = step(message, arguments);
    if (!contains(steps_, next.sentence.text, [](const Step& one) { return one.sentence.text; }))
        steps_.push_back(std::move(next));
}

/// A move competes with all other replication of its brokers, so any partition's may delay a
/// record.
void Slicer::on(const trace::ReassignmentStarted& fact) {
    const auto is_followed = [&](std::int32_t id) {
        const trace::Name* node = words_.names.find(words_.broker(core::BrokerId{id}));
        return node != nullptr && follows(*node);
    };
    if (!concerns(fact.partition) && std::ranges::none_of(fact.adding.view(), is_followed)) return;
    // Every controller of a quorum applies it.
    const bool adds = std::ranges::any_of(fact.adding.view(), [&](std::int32_t id) {
        return !fact.removing.contains(core::BrokerId{id});
    });
    if (!adds || event_->node != roles_.active_controller()) return;
    const Arguments arguments{{"brokers", words_.brokers(fact.adding)}};
    if (concerns(fact.partition)) tell_once(Message::step_reassignment_started, arguments);
    const bool is_needed = std::ranges::any_of(firings_, [&](const auto& entry) {
        return focus_.needed_faults.contains(entry.first) &&
               words_.name(entry.second.fact.action) == scenario::Reassign::word;
    });
    if (is_needed) note(aspect::delayed, 3, Message::fact_reassignment_competes, arguments);
}

void Slicer::on(const trace::ReassignmentEnded& fact) {
    if (!concerns(fact.partition)) return;
    reassigned_.insert(fact.partition);
    // A move that is complete when a stall has barely started competes with nothing.
    if (progress_.empty() && focus_.from < reader_.size() &&
        event_->time < stall_start_ + core::seconds(1))
        retract(Message::fact_reassignment_competes);
    if (event_->node != roles_.active_controller()) return;
    tell_once(
        fact.canceled ? Message::step_reassignment_canceled : Message::step_reassignment_completed,
        {{"brokers", words_.brokers(fact.replicas)}});
}

void Slicer::on(const trace::LogDeleted& fact) {
    if (reassigned_.contains(fact.partition) && !deleted_topics_.contains(fact.partition.topic)) {
        drop_from(fact.partition, core::Offset{0}, Message::step_log_deleted,
                  Message::fact_replica_removed);
        return;
    }
    remove(fact.partition, core::Offset{0}, fact.log_end_offset, Message::step_log_deleted,
           Message::fact_log_deleted, {});
}

bool Slicer::is_written_later() const {
    return !progress_.empty() && !progress_.front().first_write &&
           !slice_.trail.fates.front().writes.empty();
}

void Slicer::on(const trace::TopicDeleted& fact) {
    if (!concerns_topic(fact.topic)) return;
    deleted_topics_.insert(fact.topic);
    tell(Message::step_topic_deleted);
    if (!is_irrelevant_deletion(fact.topic) && !is_skipped_already())
        note(aspect::all, is_written_later() ? 2 : 3, Message::fact_topic_deleted);
}

void Slicer::on(const trace::TopicCreated& fact) {
    if (!concerns_topic(fact.topic)) return;
    tell(Message::step_topic_created);
    if (deleted_topics_.contains(fact.topic)) recreated_[words_.name(fact.topic)] = fact.partitions;
    if (deleted_topics_.contains(fact.topic) && !is_irrelevant_deletion(fact.topic))
        note(aspect::unwritten | aspect::skipped | aspect::reread | aspect::erased,
             aspects_ == aspect::erased && fact.replication_factor == 1 && is_written_later() ? 3
                                                                                              : 2,
             Message::fact_topic_recreated);
    // A record that is sent later finds its partition again.
    if (aspects_ == aspect::unwritten && progress_.size() == 1 && progress_.front().sends == 0 &&
        slice_.trail.fates.front().sends > 0 &&
        slice_.trail.fates.front().partition.index < fact.partitions)
        retract(Message::fact_topic_deleted);
    // Another number of partitions moves the keys.
    if (deleted_topics_.contains(fact.topic) && !is_irrelevant_deletion(fact.topic) &&
        aspects_ == aspect::reordered && slice_.partitions.size() > 1) {
        retract(Message::fact_topic_deleted);
        note(aspect::reordered, 3, Message::fact_topic_recreated);
    }
}

void Slicer::on(const trace::ProducersExpired& fact) {
    if (!concerns(fact.partition) || !tells_log_) return;
    tell(Message::step_producers_expired);
    for_each_record([&] {
        if (progress().pending) note(aspect::rewritten, 3, Message::fact_producers_expired);
    });
}

void Slicer::on(const trace::ReplicaOffline& fact) {
    if (!concerns(fact.partition)) return;
    tell(Message::step_replica_offline);
    if (!is_irrelevant_disk_trouble())
        note(aspect::unwritten | aspect::delayed, 2, Message::fact_replica_offline);
}

/// The controller tries the last known leader first (KIP-966), and other replicas only if it may.
Message Slicer::unclean_reason(const trace::LeaderElected& fact) const {
    const Firing* firing = firing_behind();
    if (firing != nullptr && words_.name(firing->fact.action) == scenario::Elect::word)
        return Message::unclean_requested;
    const std::string topic = words_.name(fact.partition.topic);
    if (topic_setting(words_.scenario, topic, "unclean.leader.election.enable", "false") == "true")
        return Message::unclean_enabled;
    const auto known = leadership_.find(fact.partition);
    const bool led_last = known != leadership_.end() && known->second.last_leader == fact.leader;
    return led_last ? Message::unclean_last_leader : Message::unclean_requested;
}

void Slicer::on(const trace::LeaderElected& fact) {
    if (!concerns(fact.partition)) return;
    const Arguments arguments{{"broker", words_.broker(fact.leader)},
                              {"isr", words_.brokers(fact.isr)},
                              {"reason", words_.say(unclean_reason(fact))}};
    Leadership& leadership = leadership_[fact.partition];
    const bool is_from_elr = !fact.unclean && leadership.isr.count == 0;
    leadership.isr = fact.isr;
    if (fact.leader == core::no_broker) return tell(Message::step_no_leader);
    if (leadership.last_leader != fact.leader && leadership.last_leader != core::no_broker)
        leadership.replaced[words_.broker(leadership.last_leader)] = event_->id;
    leadership.replaced.erase(words_.broker(fact.leader));
    leadership.last_leader = fact.leader;
    if (fact.first) return;
    // A clean election has already chosen a leader without the record.
    if (!fact.unclean && progress_.size() == 1 && progress_.front().first_write)
        leadership.was_passed_over =
            std::ranges::none_of(progress_.front().replicas, [&](const Replica& one) {
                return words_.name(one.node) == words_.broker(fact.leader);
            });
    leadership.elected = event_->id;
    tell(fact.unclean ? Message::step_elected_unclean : Message::step_elected, arguments,
         words_.broker(fact.leader));
    if (is_from_elr) steps_.back().sentence.text += words_.say(Message::word_from_elr);
    const bool is_written = progress_.empty() || progress_.front().first_write.has_value();
    const bool is_lost_anyway =
        !progress_.empty() &&
        std::ranges::all_of(progress_.front().replicas,
                            [&](const Replica& one) { return lost_unsynced_.contains(one.node); });
    const bool is_truncated =
        progress_.size() == 1 && progress_.front().replicas.empty() &&
        noted_.contains({Message::fact_stale_leader, 0, progress_.front().writer});
    if (fact.unclean && is_written && !is_truncated &&
        slice_.trail.replicas[fact.partition].size() > 1)
        note(aspect::erased,
             is_lost_anyway || leadership.was_passed_over ||
                     noted_.contains({Message::fact_stale_leader, 0,
                                      progress_.empty() ? trace::Name{} : progress_.front().writer})
                 ? 2
                 : 3,
             Message::fact_elected_unclean, arguments);
}

void Slicer::on(const trace::IsrShrunk& fact) {
    if (!concerns(fact.partition)) return;
    leadership_[fact.partition].isr = fact.isr;
    const std::string broker = words_.broker(fact.removed);
    if (tells_log_)
        tell(Message::step_isr_shrunk, {{"broker", broker}, {"isr", words_.brokers(fact.isr)}},
             broker);
}

void Slicer::on(const trace::IsrExpanded& fact) {
    if (!concerns(fact.partition)) return;
    leadership_[fact.partition].isr = fact.isr;
    const std::string broker = words_.broker(fact.added);
    if (tells_log_)
        tell(Message::step_isr_expanded, {{"broker", broker}, {"isr", words_.brokers(fact.isr)}},
             broker);
}

void Slicer::tell_broker(core::BrokerId broker, Message message) {
    const std::string name = words_.broker(broker);
    const trace::Name* node = words_.names.find(name);
    if (node != nullptr && follows(*node)) tell(message, {{"broker", name}}, name);
}

void Slicer::on(const trace::BrokerRegistered& fact) {
    registering_.erase(words_.broker(fact.broker));
}

void Slicer::on(const trace::BrokerFenced& fact) {
    fenced_.insert(words_.broker(fact.broker));
    tell_broker(fact.broker, Message::step_fenced);
}

void Slicer::on(const trace::BrokerUnfenced& fact) {
    fenced_.erase(words_.broker(fact.broker));
    unregistered_.erase(words_.broker(fact.broker));
    tell_broker(fact.broker, Message::step_unfenced);
}

/// A broker that never restarts shows no recovery, but the verdict has found the record on no disk.
void Slicer::note_lost_while_down() {
    if (focus_.aspects != aspect::erased) return;
    for_each_record([&] {
        for (const Replica& replica : progress().replicas) {
            if (!lost_unsynced_.contains(replica.node) || !down_.contains(replica.node) ||
                ever_damaged_.contains(replica.node) || !power_losses_.contains(replica.node))
                continue;
            const trace::EventId loss = power_losses_.at(replica.node);
            slice_.facts.push_back(
                {.place = static_cast<Place>(reader_.lower_bound(loss)),
                 .weight = 3,
                 .statement = words_.state(Message::fact_lost_unsynced,
                                           with_record({{"node", words_.name(replica.node)}})),
                 .events = {loss}});
        }
    });
    event_ = &reader_.at(place_);
}

void Slicer::on(const trace::AuditEnded& fact) {
    if (!concerns(fact.partition) || focus_.until != no_place) return;
    const auto conclude = [&](Message message, const Arguments& arguments) {
        ending_.push_back({.text = words_.sentence(step(message, arguments).sentence.text),
                           .events = {event_->id}});
    };
    if (fact.leader == core::no_broker) {
        conclude(Message::end_unreadable, {});
        std::vector<std::string> down;
        for (const trace::Name replica : slice_.trail.replicas[fact.partition])
            if (down_.contains(replica)) down.push_back(words_.name(replica));
        if (!down.empty())
            note(aspect::erased | aspect::delayed, 2, Message::fact_down_at_end,
                 {{"brokers", words_.list(down)}});
        // Last, because it moves the reader away from the current event.
        return note_lost_while_down();
    }
    for_each_record([&] {
        std::vector<core::Offset> offsets;
        for (const Placement& at : fate().readable)
            if (at.partition == fact.partition) offsets.push_back(at.offset);
        if (!offsets.empty())
            conclude(Message::end_readable, {{"offsets", words_.offsets(offsets)}});
        else if (fate().partition == fact.partition && fate().readable.empty())
            conclude(fate().is_aborted ? Message::end_aborted : Message::end_not_readable, {});
    });
}

}  // namespace brokerscope::sim::narrative
