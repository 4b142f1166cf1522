#include "sim/judge/invariant/invariants.h"

#include "sim/events/dispatch.h"
#include "sim/judge/invariant/broker_number.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <utility>
#include <variant>

namespace brokerscope::sim {

namespace {

void note_overtaken(trace::Partition partition, core::ProducerId producer, trace::EventId appended,
                    Circumstances& circumstances) {
    circumstances.incidents.sequence_breaks[partition].push_back(
        {SequenceBreak::Kind::first_batch_overtaken, producer, appended});
}

/// Does `log` continue at `offset` with a batch from before `epoch` that was never committed?
bool is_obsolete_from(const TracedLog& log, core::Offset offset, core::LeaderEpoch epoch,
                      const TracedLog& committed) {
    const auto batch = std::ranges::lower_bound(log.batches(), offset, {}, &TracedLog::Batch::base);
    return batch != log.batches().end() && batch->base == offset && batch->epoch < epoch &&
           log.hash_between(offset, batch->end()) != committed.hash_between(offset, batch->end());
}

}  // namespace

Invariants::Invariants(const trace::NameTable& names)
    : names_(names),
      owners_(names),
      responses_(names),
      blocked_flushes_(names),
      decisions_(names),
      quorum_(names) {}

void Invariants::on_event(const trace::Event& event) {
    circumstance_finder_.on_event(event, circumstances_);
    if (is_record_step(event.payload)) return;  // the invariants are about brokers and groups
    renumbering_finder_.on_event(event, circumstances_);
    const std::vector<DamagedFile>& damaged = circumstances_.incidents.damaged_files;
    while (damage_noted_ < damaged.size()) note_damage(damaged[damage_noted_++]);
    has_transactions_ |= std::holds_alternative<trace::TxnChanged>(event.payload);
    if (has_transactions_) check_transactions(event);
    if (const auto violation = share_locks_.on_event(event)) report(event, *violation);
    check_quorum(event);
    if (blocked_flushes_.on_event(event)) return;
    if (!deleted_logs_.on_event(event))
        visit_handled(event.payload, [&](const auto& fact) -> decltype(this->on(event, fact)) {
            if constexpr (requires { fact.partition.topic; }) {
                if (!damaged.empty() || circumstances_.incidents.damaged_controller)
                    exemption_ = damage_of(fact.partition, event.node);
            }
            on(event, fact);
        });
    exemption_.reset();
    if (auto fault = responses_.on_event(event)) broke(Invariant::pid, event, std::move(*fault));
    if (auto fault = owners_.on_event(event)) broke_group(event.id, event.time, std::move(*fault));
}

Invariants::PartitionModel& Invariants::model(trace::Partition partition) {
    const auto [at, fresh] = models_.try_emplace(partition);
    if (fresh) {
        const auto own = topic_rules_.find(partition.topic);
        const PartitionRule& rule = own == topic_rules_.end() ? others_ : own->second;
        at->second.min_insync_replicas = rule.min_insync_replicas;
        at->second.unclean_elections = rule.unclean_elections;
    }
    return at->second;
}

std::string Invariants::name(trace::Partition partition) const {
    return fmt::format("{}/{}", names_.text(partition.topic), partition.index);
}

std::string Invariants::node_name(const trace::Event& event) const {
    return std::string(names_.text(event.node));
}

void Invariants::broke(Invariant invariant, trace::EventId event, core::Instant time,
                       std::string what) {
    if (exemption_) return leave_unjudged(invariant, *exemption_);
    ++counts_[static_cast<std::size_t>(invariant)];
    if (breaks_.size() < breaks_max) breaks_.push_back({invariant, event, time, std::move(what)});
}

/// A producer's records come one after the other, or not at all (KIP-98).
void Invariants::check_sequence(const trace::Event& event, PartitionModel& model, Replica& leader,
                                const trace::BatchAppended& fact) {
    // A group coordinator writes the offsets of every transaction with sequence number 0.
    if (fact.control || fact.producer_id == core::no_producer_id ||
        names_.text(fact.partition.topic) == "__consumer_offsets")
        return;
    const core::Sequence next = core::advance(fact.base_sequence, fact.count);
    const auto [known, fresh] =
        model.next_sequence.try_emplace({fact.producer_id, fact.producer_epoch}, next);
    const core::Sequence expected = std::exchange(known->second, next);
    // From a producer that is not in its log a leader takes any batch as the first: one that was
    // refused before, or went to a leader whose end is forgotten, comes behind it
    // (ProducerAppendInfo.checkSequence).
    if (!leader.producers.contains(fact.producer_id) && fact.base_sequence != core::Sequence{0})
        note_overtaken(fact.partition, fact.producer_id, event.id, circumstances_);
    if (fresh || expected == fact.base_sequence) return;
    broke(Invariant::pid, event,
          fmt::format("{} appended sequence number {} from producer {} to {}, but the previous "
                      "sequence number was not {}",
                      node_name(event), fact.base_sequence.value, fact.producer_id.value,
                      name(fact.partition), fact.base_sequence.value - 1));
}

bool Invariants::is_legitimate(const PartitionModel& model, const Replica& replica) const {
    return replica.leads && !model.leader_of.empty() &&
           model.leader_of.rbegin()->first == replica.epoch;
}

/// Does `log` hold, below `to`, all that is canonical and nothing else?
bool Invariants::is_canonical(const PartitionModel& model, const TracedLog& log, core::Offset to) {
    // What a log need not keep any more proves nothing.
    const core::Offset start =
        std::max({model.canonical.start(), log.start(), model.kept_from, model.clean_to});
    return log.hash_between(start, to) == model.canonical.hash_between(start, to);
}

/// From here on the canonical log is what `leader` holds below `true_hw`.
void Invariants::adopt(PartitionModel& model, const Replica& leader, core::Offset true_hw) {
    for (const TracedLog::Batch& batch : model.canonical.batches())
        if (batch.base < model.kept_from) model.let_go_before.push_back(batch);
    model.canonical.copy_prefix(leader.log, std::min(true_hw, leader.log.end()));
    model.true_hw = model.canonical.end();
}

void Invariants::check_members(const trace::Event& event, trace::Partition partition,
                               PartitionModel& model) {
    for (auto& [node, replica] : model.replicas) {
        const core::BrokerId id = number_of_broker(names_.text(node));
        const auto registered = registered_.find(node);
        if (!replica.running || registered == registered_.end() || !registered->second) continue;
        if (!model.isr.contains(id)) continue;
        if (replica.log.end() >= model.true_hw && is_canonical(model, replica.log, model.true_hw))
            continue;
        if (is_exempt_by_loss(Invariant::strong, partition, model)) continue;
        if (const auto damage = damage_of(partition, node)) {
            leave_unjudged(Invariant::strong, *damage);
            continue;
        }
        broke(Invariant::strong, event,
              fmt::format("{} is in the ISR of {} with log end offset {}, but lacks committed "
                          "records below offset {}",
                          names_.text(node), name(partition), replica.log.end().value,
                          model.true_hw.value));
    }
}

void Invariants::check_match(const trace::Event& event, trace::Partition partition,
                             PartitionModel& model, const Replica& replica) {
    // An answer of a leader from before may come late, and speaks of what was committed then.
    if (replica.epoch < model.replaced_in) return;
    if (replica.hw > model.true_hw || is_canonical(model, replica.log, replica.hw)) return;
    if (is_exempt_by_loss(Invariant::match, partition, model)) return;
    broke(Invariant::match, event,
          fmt::format("on {}, the records of {} below its high watermark {} differ from the "
                      "committed records",
                      node_name(event), name(partition), replica.hw.value));
}

void Invariants::on(const trace::Event& event, const trace::NodeStarted&) {
    registered_[event.node] = false;
    for (auto& [partition, model] : models_)
        if (const auto at = model.replicas.find(event.node); at != model.replicas.end()) {
            at->second.running = true;
            at->second.storage_open = false;
        }
}

void Invariants::on(const trace::Event& event, const trace::NodeStopped&) {
    end_process(event.node);
}

void Invariants::on(const trace::Event& event, const trace::NodeCrashed& fact) {
    end_process(event.node);
    for (auto& [partition, model] : models_) {
        const auto at = model.replicas.find(event.node);
        if (at == model.replicas.end()) continue;
        at->second.ended_badly = true;
        at->second.hit(
            {fact.power ? Hit::Kind::power_loss : Hit::Kind::crash, event.node, event.id});
        if (fact.power) at->second.storage_lost = true;
    }
}

void Invariants::end_process(trace::Name node) {
    registered_[node] = false;
    for (auto& [partition, model] : models_) {
        const auto at = model.replicas.find(node);
        if (at == model.replicas.end()) continue;
        at->second.running = false;
        at->second.storage_open = false;
        at->second.leads = false;
    }
}

void Invariants::on(const trace::Event& event, const trace::ReplicaOffline& fact) {
    Replica& replica = model(fact.partition).replicas[event.node];
    replica.running = replica.storage_open = replica.leads = false;
    replica.ended_badly = true;
    replica.hit({Hit::Kind::disk_failure, event.node, event.id});
}

void Invariants::on(const trace::Event& event, const trace::DiskLost& fact) {
    const std::string_view file = names_.text(fact.file);
    // One of several disks may have held any of the node's logs.
    const bool took_all = file.empty() || file.ends_with('/');
    if (took_all) circumstances_.incidents.wiped.try_emplace(event.node, event.id);
    if (took_all && quorum_.is_voter(event.node) && !voter_data_lost_)
        voter_data_lost_ = {Hit::Kind::wipe, event.node, event.id};
    // A single controller has no other replica of the metadata.
    if (std::optional<Hit>& damaged = circumstances_.incidents.damaged_controller;
        took_all && event.node == controller_ && !quorum_.is_voter(event.node) && !damaged)
        damaged = {Hit::Kind::wipe, event.node, event.id};
    for (auto& [partition, model] : models_)
        if (const auto at = model.replicas.find(event.node); at != model.replicas.end()) {
            at->second.storage_lost = true;
            if (!took_all) continue;
            at->second.synced = core::Offset{0};
            at->second.ended_badly = true;
            at->second.hit({Hit::Kind::wipe, event.node, event.id});
        }
}

void Invariants::on(const trace::Event& event, const trace::LogFlushed& fact) {
    if (names_.text(fact.partition.topic) == "__cluster_metadata") return;
    Replica& replica = model(fact.partition).replicas[event.node];
    replica.synced = fact.offset;
    replica.uncut.reset();
}

void Invariants::on(const trace::Event& event, const trace::BrokerRegistered& fact) {
    controller_ = event.node;
    for (auto& [node, registered] : registered_) {
        if (number_of_broker(names_.text(node)) != fact.broker) continue;
        const core::BrokerEpoch before = std::exchange(broker_epochs_[node], fact.broker_epoch);
        if (!registered) superseded_.erase(fact.broker);
        if (registered && before != fact.broker_epoch) superseded_.insert(fact.broker);
        registered = true;
    }
    if (starting_.insert(fact.broker).second) return;
    // The previous process registered but never started up, so it did not store its epoch. The
    // controller takes that for an unclean shutdown (ClusterControlManager.registerBroker).
    for (PartitionModel& model : models_ | std::views::values)
        for (auto& [node, replica] : model.replicas)
            if (number_of_broker(names_.text(node)) == fact.broker) replica.ended_badly = true;
}

void Invariants::on(const trace::Event&, const trace::BrokerUnfenced& fact) {
    starting_.erase(fact.broker);
    superseded_.erase(fact.broker);
}

/// One that comes back because a client asked for it may have fewer copies than it was declared
/// with.
void Invariants::on(const trace::Event&, const trace::TopicCreated& fact) {
    for (auto at = models_.lower_bound({fact.topic, INT32_MIN});
         at != models_.end() && at->first.topic == fact.topic; ++at)
        at->second.min_insync_replicas =
            std::min(at->second.min_insync_replicas, fact.replication_factor);
}

/// What its replicas still do concerns nobody. A topic of that name that is made later has nothing
/// of it but the rules.
void Invariants::on(const trace::Event& event, const trace::TopicDeleted& fact) {
    for (auto& [partition, model] : models_) {
        if (partition.topic != fact.topic) continue;
        note_deleted(partition, model, event.id);
        PartitionModel fresh;
        fresh.min_insync_replicas = model.min_insync_replicas;
        fresh.unclean_elections = model.unclean_elections;
        fresh.is_deleted = true;
        model = std::move(fresh);
    }
}

void Invariants::on(const trace::Event& event, const trace::LogDeleted& fact) {
    // A log whose partition.metadata did not survive a power loss is a stray, and starts over.
    const auto known = models_.find(fact.partition);
    if (known == models_.end() || forget_if_removed(known->second, event.node)) return;
    const auto replica = known->second.replicas.find(event.node);
    if (replica == known->second.replicas.end()) return;
    const std::vector<Hit>& hits = replica->second.hits;
    if (std::ranges::find(hits, Hit::Kind::power_loss, &Hit::kind) != hits.end())
        replica->second.storage_lost = true;
}

/// From a producer that it does not know a leader takes any sequence (KIP-360).
void Invariants::on(const trace::Event& event, const trace::ProducersExpired& fact) {
    model(fact.partition).forgets_producers = true;
    model(fact.partition).next_sequence.clear();
    model(fact.partition).replicas[event.node].producers.clear();
}

void Invariants::on(const trace::Event& event, const trace::LeaderElected& fact) {
    PartitionModel& model = this->model(fact.partition);
    model.is_deleted = false;
    if (fact.epoch < model.controller_epoch)
        broke(Invariant::epoch, event,
              fmt::format("the controller lowered the leader epoch from {} to {} for {}",
                          model.controller_epoch.value, fact.epoch.value, name(fact.partition)));
    model.controller_epoch = fact.epoch;
    if (fact.leader != core::no_broker && model.committed_below_raised && !fact.unclean &&
        std::ranges::count(model.isr.view(), fact.leader.value) == 0)
        model.is_led_from_stale_elr = true;
    model.eligible_before = model.eligible;
    model.cleared_before = model.cleared;
    model.set_isr(fact.isr);
    // Where nobody allowed it, an unclean election is the controller's mistake, and excuses
    // nothing.
    if (fact.unclean &&
        (model.unclean_elections || unclean_elections_ || forced_.contains(name(fact.partition))))
        model.is_led_uncleanly = true;
}

void Invariants::on(const trace::Event& event, const trace::IsrShrunk& fact) {
    PartitionModel& model = this->model(fact.partition);
    model.set_isr(fact.isr);
    check_members(event, fact.partition, model);
}

void Invariants::on(const trace::Event& event, const trace::IsrExpanded& fact) {
    PartitionModel& model = this->model(fact.partition);
    model.set_isr(fact.isr);
    if (std::cmp_greater_equal(fact.isr.count, model.min_insync_replicas))
        model.canceled_copies = 0;
    for (auto& [node, replica] : model.replicas) {
        if (number_of_broker(names_.text(node)) != fact.added) continue;
        // Until the new process registers, the controller has not learned of the unclean shutdown.
        const auto process = registered_.find(node);
        if (process == registered_.end() || process->second) replica.mark_complete();
    }
    check_members(event, fact.partition, model);
}

/// A replica takes up a part: its log must be what it was, unless its storage was hit.
void Invariants::take_up(const trace::Event& event, trace::Partition partition, Replica& replica,
                         core::Offset log_end, core::LeaderEpoch epoch) {
    replica.running = true;
    if (epoch < replica.epoch)
        broke(Invariant::epoch, event,
              fmt::format("{} lowered the leader epoch from {} to {} for {}", node_name(event),
                          replica.epoch.value, epoch.value, name(partition)));
    replica.epoch = epoch;
    if (log_end == replica.log.end()) return;
    reopen(event, partition, replica, core::Offset{0}, log_end);
}

/// A process that died in a write, or was refused one, may have done a part of it and told nobody.
/// Such batches came from a replica that has them.
void Invariants::add_untold(const PartitionModel& model, Replica& replica, core::Offset log_end) {
    for (const auto& [node, other] : model.replicas) {
        const auto& batches = other.log.batches();
        auto next =
            std::ranges::lower_bound(batches, replica.log.end(), {}, &TracedLog::Batch::base);
        const auto last = std::ranges::find(next, batches.end(), log_end, &TracedLog::Batch::end);
        if (last == batches.end() || next->base != replica.log.end()) continue;
        for (; next <= last; ++next)
            replica.log.append(next->base, next->count, next->epoch, next->content);
        return;
    }
}

/// The log of a replica is read again and ends at `log_end`.
void Invariants::reopen(const trace::Event& event, trace::Partition partition, Replica& replica,
                        core::Offset log_start, core::Offset log_end) {
    const bool cut_is_undone =
        replica.storage_lost && replica.uncut && log_end <= replica.uncut->log.end();
    if (log_end > replica.log.end() && !cut_is_undone)
        add_untold(model(partition), replica, log_end);
    // A follower that failed while it truncated its log may not have reported the truncation.
    if (replica.ended_badly && !replica.storage_lost &&
        is_obsolete_from(replica.log, log_end, replica.epoch, model(partition).canonical))
        replica.truncate(log_end);
    const core::Offset before = replica.log.end();
    if (log_end == before) return;
    if (replica.storage_lost && log_end < replica.synced)
        broke(Invariant::disk, event,
              fmt::format("{} recovered {} with log end offset {}, but the log had been flushed up "
                          "to offset {}",
                          node_name(event), name(partition), log_end.value, replica.synced.value));
    replica.synced = std::min(replica.synced, log_end);
    if (log_end < before && replica.storage_lost) {
        replica.ended_badly = replica.lost_a_part = true;
    } else if (log_end > before && cut_is_undone) {
        replica.log = replica.uncut->log;
        replica.producers = replica.uncut->producers;
    } else if (log_end != before) {
        broke(Invariant::disk, event,
              fmt::format("{} recovered {} with log end offset {} instead of {}, although its disk "
                          "lost no data",
                          node_name(event), name(partition), log_end.value, before.value));
    }
    replica.storage_lost = false;
    replica.truncate(log_end);
    if (replica.log.end() != log_end) replica.log.restart_at(log_start);
}

void Invariants::on(const trace::Event& event, const trace::LeaderStarted& fact) {
    PartitionModel& model = this->model(fact.partition);
    Replica& replica = model.replicas[event.node];
    const auto [leader, fresh] = model.leader_of.try_emplace(fact.epoch, event.node);
    if (!fresh && leader->second != event.node)
        broke(Invariant::epoch, event,
              fmt::format("{} and {} are both leaders of {} in leader epoch {}",
                          names_.text(leader->second), node_name(event), name(fact.partition),
                          fact.epoch.value));
    take_up(event, fact.partition, replica, fact.log_end_offset, fact.epoch);
    replica.leads = true;
    note_damaged_leader(fact.partition, replica);
    replica.hw = fact.hw;
    model.next_sequence.clear();
    if (!is_legitimate(model, replica)) return;
    circumstances_.incidents.leader_starts[fact.partition].push_back(
        {event.id, fact.log_end_offset});
    for (const auto& [first, appended] : model.overtaken_on_deposed) {
        const auto kept = replica.producers.find(first.first);
        if (kept != replica.producers.end() && kept->second == first.second)
            note_overtaken(fact.partition, first.first, appended, circumstances_);
    }
    const bool complete =
        replica.log.end() >= model.true_hw && is_canonical(model, replica.log, model.true_hw);
    const bool is_allowed = complete || may_lead_incomplete(model, replica);
    if (model.is_led_uncleanly)
        note_loss(event, fact.partition, model, replica, LogLoss::Cause::unclean_election);
    else if (!complete && model.is_led_from_stale_elr)
        note_loss(event, fact.partition, model, replica, LogLoss::Cause::minimum_raised);
    else if (!complete && is_allowed && model.failed_replicas() < model.min_insync_replicas)
        note_loss(event, fact.partition, model, replica, LogLoss::Cause::elr_cleared);
    else if (!complete)
        note_loss(event, fact.partition, model, replica,
                  is_allowed ? LogLoss::Cause::too_many_failures : LogLoss::Cause::defect);
    if (!complete && is_allowed) {
        is_exempt_by_loss(Invariant::truehw, fact.partition, model);
        is_exempt_by_loss(Invariant::leader, fact.partition, model);
    } else if (!complete) {
        broke(Invariant::leader, event,
              fmt::format("{} became leader of {} in epoch {} with log end offset {}, but lacks "
                          "committed records below offset {}",
                          node_name(event), name(fact.partition), fact.epoch.value,
                          replica.log.end().value, model.true_hw.value));
        broke(Invariant::truehw, event,
              fmt::format("committed records of {} below offset {} were lost", name(fact.partition),
                          model.true_hw.value));
    }
    if (!complete) {
        adopt(model, replica, model.true_hw);
        model.replaced_in = fact.epoch;
    }
    // Its log is the reference now, whatever was allowed.
    model.is_led_uncleanly = model.is_led_from_stale_elr = false;
    replica.mark_complete();
    // It may have advanced its high watermark in an earlier epoch, after it had been replaced.
    if (fact.hw > model.true_hw)
        on(event, trace::HwAdvanced{.partition = fact.partition, .hw = fact.hw});
}

void Invariants::on(const trace::Event& event, const trace::FollowerStarted& fact) {
    PartitionModel& model = this->model(fact.partition);
    Replica& replica = model.replicas[event.node];
    replica.leads = false;
    replica.hw = fact.hw;
    take_up(event, fact.partition, replica, fact.log_end_offset, fact.epoch);
}

void Invariants::on(const trace::Event& event, const trace::BatchAppended& fact) {
    PartitionModel& model = this->model(fact.partition);
    Replica& replica = model.replicas[event.node];
    replica.running = true;
    const bool rises = fact.role == trace::Role::leader ? fact.base_offset == replica.log.end()
                                                        : fact.base_offset >= replica.log.end();
    if (!rises)
        broke(Invariant::log, event,
              fmt::format("{} appended offset {} to {}, but the log end offset was {}",
                          node_name(event), fact.base_offset.value, name(fact.partition),
                          replica.log.end().value));
    if (fact.epoch < replica.log.last_epoch())
        broke(
            Invariant::log, event,
            fmt::format(
                "{} appended a batch with leader epoch {} after a batch with leader epoch {} in {}",
                node_name(event), fact.epoch.value, replica.log.last_epoch().value,
                name(fact.partition)));
    if (is_legitimate(model, replica))
        check_sequence(event, model, replica, fact);
    else if (fact.role == trace::Role::leader && fact.base_sequence > core::Sequence{0} &&
             !replica.producers.contains(fact.producer_id))
        model.overtaken_on_deposed[{fact.producer_id, fact.base_offset}] = event.id;
    if (fact.role == trace::Role::leader) {
        model.written_at = event.time;
        model.written_bytes += fact.bytes;
    }
    replica.log.append(fact.base_offset, fact.count, fact.epoch, fact.content);
    if (fact.producer_id != core::no_producer_id)
        replica.producers.try_emplace(fact.producer_id, fact.base_offset);
    replica.last_event = event.id;
}

void Invariants::on(const trace::Event& event, const trace::HwAdvanced& fact) {
    PartitionModel& model = this->model(fact.partition);
    Replica& replica = model.replicas[event.node];
    replica.hw = fact.hw;
    if (fact.hw > replica.log.end())
        broke(Invariant::log, event,
              fmt::format("{} advanced the high watermark of {} to {}, past the log end offset {}",
                          node_name(event), name(fact.partition), fact.hw.value,
                          replica.log.end().value));
    if (is_legitimate(model, replica) && fact.hw > model.true_hw) {
        // What is newly covered becomes canonical.
        const auto& batches = replica.log.batches();
        auto next =
            std::ranges::lower_bound(batches, model.canonical.end(), {}, &TracedLog::Batch::base);
        for (; next != batches.end() && next->end() <= fact.hw; ++next)
            model.canonical.append(next->base, next->count, next->epoch, next->content);
        model.true_hw = fact.hw;
        model.committed_below_raised |= std::cmp_less(model.isr.count, model.raised_minimum);
        check_members(event, fact.partition, model);
    }
    check_match(event, fact.partition, model, replica);
}

void Invariants::on(const trace::Event& event, const trace::HwLowered& fact) {
    model(fact.partition).replicas[event.node].hw = fact.hw;
}

void Invariants::on(const trace::Event& event, const trace::StateDigest& fact) {
    if (exemption_) return leave_unjudged(Invariant::pid, *exemption_);
    PartitionModel& model = this->model(fact.partition);
    // The broker's hash omits deleted records, which were committed, and records that it did not
    // read at startup, which may differ from the committed ones.
    const TracedLog& log = model.replicas[event.node].log;
    const core::Offset own_from = std::min(log.start(), fact.hashed_from);
    const std::uint64_t omitted = model.canonical.hash_between(model.canonical.start(), own_from) +
                                  log.hash_between(own_from, fact.hashed_from);
    const std::pair key{fact.log_end_offset, omitted + fact.log_hash};
    const auto [at, fresh] = model.producers_of.try_emplace(key, fact.producers_hash);
    if (fresh || model.forgets_producers || at->second == fact.producers_hash) return;
    broke(Invariant::pid, event,
          fmt::format("on {}, the producer state of {} at offset {} differs from that of a replica "
                      "with the same log",
                      node_name(event), name(fact.partition), fact.log_end_offset.value));
}

}  // namespace brokerscope::sim
