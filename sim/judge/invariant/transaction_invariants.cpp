// I-lso and I-txn. See invariants.h.

#include "core/protocol/coordinator_partition.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/invariant/invariants.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <variant>

namespace brokerscope::sim {

namespace {

/// The transactional ID of an event that repeats what a coordinator knows, and changes nothing.
std::optional<trace::Name> restated_id(const trace::Payload& payload) {
    if (const auto* added = std::get_if<trace::TxnPartitionAdded>(&payload))
        return added->transactional_id;
    const auto* change = std::get_if<trace::TxnChanged>(&payload);
    if (change == nullptr || change->cause != trace::TxnCause::loaded) return std::nullopt;
    return change->transactional_id;
}

core::Offset first_of(const std::map<core::ProducerId, core::Offset>& open, core::Offset hw) {
    return open.empty() ? hw : std::ranges::min(open | std::views::values);
}

}  // namespace

void Invariants::check_transactions(const trace::Event& event) {
    const trace::Payload& payload = event.payload;
    if (const auto* opened = std::get_if<trace::TxnOpened>(&payload)) {
        PartitionModel& known = model(opened->partition);
        const TracedLog& log = known.replicas[event.node].log;
        if (!log.empty() && log.batches().back().base == opened->first_offset)
            known.stable.bounds[{opened->first_offset, log.batches().back().content}] = {
                opened->producer_id, false};
    } else if (const auto* marker = std::get_if<trace::MarkerAppended>(&payload)) {
        model(marker->partition).stable.bounds[{marker->offset, marker->content}] = {
            marker->producer_id, true};
    } else if (const auto* changed = std::get_if<trace::LsoChanged>(&payload)) {
        StableOffset& stable = model(changed->partition).stable;
        stable.held_at.erase(event.node);
        if (changed->lso != changed->hw) stable.held_at[event.node] = changed->lso;
    } else if (const auto* started = std::get_if<trace::LeaderStarted>(&payload)) {
        model(started->partition).stable.held_at.erase(event.node);
    } else if (const auto* advanced = std::get_if<trace::HwAdvanced>(&payload)) {
        // A leader reports its last stable offset after its high watermark, so it is judged here.
        if (advanced->role == trace::Role::leader)
            check_stable_offset(event, advanced->partition, model(advanced->partition));
    } else if (std::holds_alternative<trace::RunPhase>(payload)) {
        for (auto& [partition, known] : models_) check_stable_offset(event, partition, known);
    }
    // A broker can act on an old election, and load its log after its successor has.
    if (const auto id = restated_id(payload)) {
        const trace::Name* const topic = names_.find(core::transaction_state_topic);
        std::int32_t partitions = 0;
        while (topic != nullptr && knows({*topic, partitions})) ++partitions;
        const auto coordinator =
            partitions == 0
                ? std::nullopt
                : leader_of({*topic, core::coordinator_partition(names_.text(*id), partitions)});
        if (coordinator && *coordinator != event.node) return;
    }
    std::optional<std::string> fault = decisions_.on_event(event);
    if (!fault) return;
    for (const auto& [partition, known] : models_) {
        if (names_.text(partition.topic) != "__transaction_state") continue;
        if (const auto damage = damage_of(partition, {}))
            return leave_unjudged(Invariant::txn, *damage);
        if (known.replaced_in != core::no_leader_epoch)
            return leave_unjudged(Invariant::txn,
                                  reason(because::committed_records_lost, name(partition), {}));
    }
    broke(Invariant::txn, event, std::move(*fault));
}

void Invariants::check_stable_offset(const trace::Event& event, trace::Partition partition,
                                     PartitionModel& model) {
    StableOffset& stable = model.stable;
    const std::optional<trace::Name> leader =
        stable.bounds.empty() ? std::nullopt : leader_of(partition);
    if (!leader || model.replicas.at(*leader).hw != model.true_hw) return;
    const auto& batches = model.canonical.batches();
    for (auto batch =
             std::ranges::lower_bound(batches, stable.read_to, {}, &TracedLog::Batch::base);
         batch != batches.end(); ++batch) {
        const auto bound = stable.bounds.find({batch->base, batch->content});
        if (bound == stable.bounds.end()) continue;
        if (bound->second.is_marker)
            stable.open.erase(bound->second.producer);
        else
            stable.open.try_emplace(bound->second.producer, batch->base);
    }
    stable.read_to = model.canonical.end();
    const core::Offset first = first_of(stable.open, model.true_hw);
    const auto held = stable.held_at.find(*leader);
    const core::Offset reported = held == stable.held_at.end() ? model.true_hw : held->second;
    // Replicas know different parts of a transaction whose start was deleted.
    if (reported == first || (first < model.kept_from && reported >= first)) return;
    // A snapshot of the producer state omits decided transactions whose marker is not replicated
    // yet, so a restarted leader does not wait for them (ProducerStateManager.unreplicatedTxns).
    const Replica& replica = model.replicas.at(*leader);
    std::map<core::ProducerId, core::Offset> awaited = stable.open;
    for (const TracedLog::Batch& batch : replica.log.batches()) {
        if (batch.base < model.true_hw || batch.end() > replica.synced) continue;
        const auto bound = stable.bounds.find({batch.base, batch.content});
        if (bound != stable.bounds.end() && bound->second.is_marker)
            awaited.erase(bound->second.producer);
    }
    if (reported > first && reported <= first_of(awaited, model.true_hw)) return;
    if (const auto damage = damage_of(partition, *leader))
        return leave_unjudged(Invariant::lso, *damage);
    if (model.replaced_in != core::no_leader_epoch)
        return leave_unjudged(Invariant::lso,
                              reason(because::committed_records_lost, name(partition), {}));
    broke(Invariant::lso, event,
          fmt::format("the last stable offset of {} on {} is {} instead of {}", name(partition),
                      names_.text(*leader), reported.value, first.value));
}

}  // namespace brokerscope::sim
