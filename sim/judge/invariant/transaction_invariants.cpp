// I-lso and I-txn. See invariants.h.

#include "sim/judge/guarantee/because.h"
#include "sim/judge/invariant/invariants.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <variant>

namespace brokerscope::sim {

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
    const core::Offset first =
        stable.open.empty() ? model.true_hw : std::ranges::min(stable.open | std::views::values);
    const auto held = stable.held_at.find(*leader);
    const core::Offset reported = held == stable.held_at.end() ? model.true_hw : held->second;
    // Replicas know different parts of a transaction whose start was deleted.
    if (reported == first || (first < model.kept_from && reported >= first)) return;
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
