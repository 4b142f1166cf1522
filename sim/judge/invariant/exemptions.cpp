// When the invariants do not apply to a partition or a replica: after more failures than its
// configuration tolerates, and after a disk corrupted it. See invariants.h.

#include "sim/judge/guarantee/because.h"
#include "sim/judge/invariant/broker_number.h"
#include "sim/judge/invariant/invariants.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <utility>

namespace brokerscope::sim {

namespace {

/// The directory that holds a file: `orders-0` for `disk-1/orders-0/00000000000000000000.log`.
std::string_view directory_of(std::string_view path) {
    const std::size_t last = path.rfind('/');
    if (last == std::string_view::npos) return {};
    path = path.substr(0, last);
    return path.substr(path.rfind('/') + 1);
}

}  // namespace

/// While the ISR is below the minimum, the high watermark stands still, so a replica that leaves it
/// still has all committed records.
void Invariants::PartitionModel::set_isr(const trace::BrokerList& members) {
    isr = members;
    if (std::cmp_greater_equal(members.count, raised_minimum)) committed_below_raised = false;
    if (std::cmp_greater_equal(members.count, min_insync_replicas)) eligible.clear();
    for (const std::int32_t member : members.view()) eligible.insert(core::BrokerId{member});
    note_cleared();
}

std::int32_t Invariants::PartitionModel::failed_replicas() const {
    return canceled_copies + static_cast<std::int32_t>(std::ranges::count_if(
                                 replicas | std::views::values, &Replica::ended_badly));
}

/// What is committed lies on min.insync.replicas copies. Where that many ended without closing
/// their logs, and one of them has lost a part of it, that one may be all that is left to elect
/// (KIP-966: whoever comes back so leaves the ISR and the ELR).
bool Invariants::may_be_replaced(const PartitionModel& model) const {
    if (model.is_led_uncleanly || model.is_led_from_stale_elr) return true;
    std::int32_t in_doubt = model.failed_replicas();
    bool is_a_part_lost = false;
    for (const auto& [node, replica] : model.replicas) {
        if (!replica.ended_badly && model.cleared.contains(number_of_broker(names_.text(node))))
            ++in_doubt;
        is_a_part_lost |= replica.lost_a_part;
    }
    return is_a_part_lost && in_doubt >= model.min_insync_replicas;
}

/// Too many failures excuse a leader only if it lost data itself, and no eligible replica that has
/// all committed records was passed over.
bool Invariants::may_lead_incomplete(const PartitionModel& model, const Replica& leader) const {
    if (model.is_led_uncleanly || model.is_led_from_stale_elr) return true;
    if (!may_be_replaced(model) || !leader.lost_a_part) return false;
    if (!has_eligible_leader_replicas_) return true;
    return std::ranges::none_of(model.replicas, [&](const auto& entry) {
        const Replica& other = entry.second;
        const core::BrokerId id = number_of_broker(names_.text(entry.first));
        return model.eligible_before.contains(id) && !model.cleared_before.contains(id) &&
               !other.ended_badly && !other.storage_lost && other.log.end() >= model.true_hw &&
               is_canonical(model, other.log, model.true_hw);
    });
}

std::vector<Hit> Invariants::hits_of(const PartitionModel& model) {
    std::vector<Hit> hits;
    for (const Replica& replica : model.replicas | std::views::values)
        hits.insert(hits.end(), replica.hits.begin(), replica.hits.end());
    std::ranges::sort(hits, {}, &Hit::event);
    return hits;
}

Promise Invariants::reason(std::string_view why, std::string subject,
                           const std::vector<Hit>& hits) const {
    Promise found{.because = std::string(why), .subject = std::move(subject)};
    for (const Hit& hit : hits)
        found.failures.push_back({hit.kind, std::string(names_.text(hit.node)), hit.event.value});
    return found;
}

void Invariants::leave_unjudged(Invariant invariant, Promise why) {
    std::optional<Promise>& known = unjudged_[static_cast<std::size_t>(invariant)];
    if (!known) known = std::move(why);
}

bool Invariants::is_exempt_by_loss(Invariant invariant, trace::Partition partition,
                                   const PartitionModel& model) {
    if (!may_be_replaced(model)) return false;
    if (unjudged(invariant)) return true;
    std::string_view why = because::too_many_replicas_failed;
    if (!has_eligible_leader_replicas_ && !are_too_many(hits_of(model), model.min_insync_replicas))
        why = because::without_elr;
    if (model.failed_replicas() < model.min_insync_replicas) why = because::elr_cleared_before_loss;
    if (model.is_led_from_stale_elr) why = because::minimum_raised;
    if (model.is_led_uncleanly)
        why =
            model.unclean_elections ? because::unclean_election_enabled : because::unclean_election;
    leave_unjudged(invariant, reason(why, name(partition), hits_of(model)));
    return true;
}

void Invariants::note_loss(const trace::Event& event, trace::Partition partition,
                           const PartitionModel& model, const Replica& leader,
                           LogLoss::Cause cause) {
    const auto& committed = model.canonical.batches();
    const auto first_lost =
        std::ranges::partition_point(committed, [&](const TracedLog::Batch& batch) {
            return batch.end() <= leader.log.end() && is_canonical(model, leader.log, batch.end());
        });
    const bool lost_records = first_lost != committed.end();
    circumstances_.incidents.losses.push_back(
        {.partition = partition,
         .cause = cause,
         .from = lost_records ? first_lost->base : model.true_hw,
         .epoch = leader.epoch,
         .event = event.id,
         .lost_records = lost_records,
         .hits = hits_of(model)});
}

std::vector<LogLoss> Invariants::losses_without_leader() const {
    std::vector<LogLoss> losses;
    for (const auto& [partition, model] : models_) {
        if (leader_of(partition)) continue;
        std::int32_t failed = model.canceled_copies;
        bool has_lost_data = false;
        for (const Replica& replica : model.replicas | std::views::values) {
            failed += replica.ended_badly || replica.storage_lost ? 1 : 0;
            has_lost_data |= replica.storage_lost || replica.lost_a_part;
        }
        if (!has_lost_data || failed < model.min_insync_replicas) continue;
        losses.push_back({.partition = partition,
                          .cause = LogLoss::Cause::too_many_failures,
                          .from = core::Offset{0},
                          .hits = hits_of(model)});
    }
    return losses;
}

/// Raft assumes that a voter keeps what it has synced. With static voters, nothing tells the others
/// that one has forgotten its votes and records, so a single empty disk can break every rule.
void Invariants::check_quorum(const trace::Event& event) {
    auto violation = quorum_.on_event(event);
    if (!violation) return;
    using Rule = QuorumHistory::Rule;
    Invariant invariant = Invariant::meta;
    if (violation->rule == Rule::one_leader) invariant = Invariant::vote;
    if (violation->rule == Rule::nothing_lost) invariant = Invariant::commit;
    if (!voter_data_lost_) return broke(invariant, event, std::move(violation->what));
    leave_unjudged(invariant, reason(because::disk_broke_contract, "__cluster_metadata/0",
                                     {*voter_data_lost_}));
    std::optional<Hit>& damaged = circumstances_.incidents.damaged_controller;
    if (!damaged) damaged = voter_data_lost_;
}

/// A file outside the partitions' directories, such as a checkpoint or the metadata log, concerns
/// every replica on its node.
void Invariants::note_damage(const DamagedFile& file) {
    Incidents& incidents = circumstances_.incidents;
    const bool is_voter = quorum_.is_voter(file.hit.node);
    if (is_voter && !voter_data_lost_) voter_data_lost_ = file.hit;
    if ((is_voter || file.hit.node == controller_) && !incidents.damaged_controller)
        incidents.damaged_controller = file.hit;
    const std::string_view directory = directory_of(names_.text(file.file));
    const auto holds_file = [&](trace::Partition partition) {
        return directory == fmt::format("{}-{}", names_.text(partition.topic), partition.index);
    };
    const bool is_of_one = std::ranges::any_of(models_ | std::views::keys, holds_file);
    for (auto& [partition, model] : models_) {
        const auto replica = model.replicas.find(file.hit.node);
        if (replica == model.replicas.end() || (is_of_one && !holds_file(partition))) continue;
        if (!replica->second.damage) replica->second.damage = file.hit;
        incidents.damaged_replicas.try_emplace(partition, file.hit);
        note_damaged_leader(partition, replica->second);
    }
}

void Invariants::note_damaged_leader(trace::Partition partition, const Replica& replica) {
    if (replica.leads && replica.damage)
        circumstances_.incidents.damaged_leaders.try_emplace(partition, *replica.damage);
}

std::optional<Promise> Invariants::damage_of(trace::Partition partition, trace::Name node) const {
    const Incidents& incidents = circumstances_.incidents;
    std::optional<Hit> hit = incidents.damaged_controller;
    if (const auto led = incidents.damaged_leaders.find(partition);
        led != incidents.damaged_leaders.end()) {
        hit = led->second;
    } else if (const auto model = models_.find(partition); !hit && model != models_.end()) {
        const auto replica = model->second.replicas.find(node);
        if (replica != model->second.replicas.end()) hit = replica->second.damage;
    }
    if (!hit) return std::nullopt;
    return reason(because::disk_broke_contract, name(partition), {*hit});
}

/// Groups are stored in __consumer_offsets, so a corrupted leader of that topic exempts them.
void Invariants::broke_group(trace::EventId event, core::Instant time, std::string what) {
    for (const trace::Partition partition : models_ | std::views::keys)
        if (names_.text(partition.topic).starts_with("__"))
            if (const auto damage = damage_of(partition, {}))
                return leave_unjudged(Invariant::group, *damage);
    broke(Invariant::group, event, time, std::move(what));
}

}  // namespace brokerscope::sim
