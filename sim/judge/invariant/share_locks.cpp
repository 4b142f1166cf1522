#include "sim/judge/invariant/share_locks.h"

#include "core/protocol/coordinator_partition.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/invariant/invariants.h"

#include <fmt/format.h>

namespace brokerscope::sim {

std::optional<ShareLocks::Violation> ShareLocks::on_event(const trace::Event& event) {
    const trace::Payload& payload = event.payload;
    if (const auto* loaded = std::get_if<trace::ShareLoaded>(&payload)) {
        Known& state = known(*loaded);
        if (!state.start.load(event.node, *loaded)) return std::nullopt;
        state.locked.clear();
        if (state.is_reset) state.accepted.clear();
    }
    if (known_.empty()) return std::nullopt;
    const auto unlock = [&](const auto* fact) {
        if (fact == nullptr || known(*fact).start.leader != event.node) return false;
        known(*fact).locked.erase(fact->offset, fact->count);
        return true;
    };
    unlock(std::get_if<trace::ShareReleased>(&payload));
    unlock(std::get_if<trace::ShareArchived>(&payload));
    if (const auto* accepted = std::get_if<trace::ShareAccepted>(&payload); unlock(accepted))
        known(*accepted).accepted.insert(accepted->offset, accepted->count);
    if (const auto* reset = std::get_if<trace::ShareReset>(&payload)) known(*reset).is_reset = true;
    if (const auto* deleted = std::get_if<trace::TopicDeleted>(&payload))
        std::erase_if(
            known_, [&](const auto& entry) { return entry.first.second.topic == deleted->topic; });

    const auto* acquired = std::get_if<trace::ShareAcquired>(&payload);
    if (acquired == nullptr || known(*acquired).start.leader != event.node) return std::nullopt;
    Known& state = known(*acquired);
    if (const auto at = state.accepted.first_in(acquired->offset, acquired->count))
        return Violation{*at, true};
    if (const auto at = state.locked.first_in(acquired->offset, acquired->count))
        return Violation{*at, false};
    state.locked.insert(acquired->offset, acquired->count);
    return std::nullopt;
}

void Invariants::report(const trace::Event& event, ShareLocks::Violation violation) {
    const Invariant invariant = violation.was_accepted ? Invariant::accept : Invariant::lock;
    for (const auto& [partition, known] : models_) {
        if (!violation.was_accepted || names_.text(partition.topic) != core::share_state_topic)
            continue;
        if (const auto damage = damage_of(partition, {})) return leave_unjudged(invariant, *damage);
        if (known.replaced_in != core::no_leader_epoch)
            return leave_unjudged(invariant,
                                  reason(because::committed_records_lost, name(partition), {}));
    }
    const auto& fact = std::get<trace::ShareAcquired>(event.payload);
    broke(invariant, event,
          fmt::format("{} delivers offset {} of {} to {}, although it {} in group {}",
                      names_.text(event.node), violation.offset.value, name(fact.partition),
                      names_.text(fact.client),
                      violation.was_accepted ? "was accepted" : "is still locked",
                      names_.text(fact.group)));
}

}  // namespace brokerscope::sim
