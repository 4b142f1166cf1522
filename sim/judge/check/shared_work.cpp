#include "sim/judge/check/shared_work.h"

#include <algorithm>

namespace brokerscope::sim {

Witness SharedWork::witness_of(const RecordEffect& first, const RecordEffect& previous,
                               const RecordEffect& again) {
    // An effect that repeats the previous one's offset is a redelivery, wherever the first was.
    const bool is_redelivery = previous.by == again.by &&
                               previous.effect.partition == again.effect.partition &&
                               previous.effect.offset == again.effect.offset;
    const RecordEffect& earlier = is_redelivery ? previous : first;
    Witness witness{.records = {again.record},
                    .partition = again.effect.partition,
                    .event = again.effect.event,
                    .earlier_partition = earlier.effect.partition,
                    .earlier_event = previous.effect.event,
                    .is_across = earlier.by != again.by};
    if (again.effect.partition != core::FlatMap::none)
        witness.offsets = {earlier.effect.offset, again.effect.offset};
    if (again.by != nullptr) {
        witness.consumer = again.by->name;
        witness.is_upstream = again.by->rule.passes_on;
    }
    return witness;
}

std::vector<SharedWork> shared_work(const Evidence& evidence, const std::vector<Scope>& scopes) {
    std::vector<SharedWork> all;
    std::map<std::string, std::size_t, std::less<>> by_effect;
    const auto work_for = [&](std::string_view effect) -> SharedWork& {
        const auto [known, is_new] = by_effect.try_emplace(std::string(effect), all.size());
        if (is_new) all.push_back({evidence, known->first});
        return all[known->second];
    };
    const auto merge = [&](SharedWork& work, const Scope* scope) {
        if (scope == nullptr) return;
        for_each_work(evidence, *scope, [&](RecordSlot record, const Effect& effect) {
            work.merged.push_back({record, effect, scope});
        });
    };
    for (const CalledEffect& call : evidence.history.called_effects())
        work_for(evidence.names.text(call.effect))
            .merged.push_back({call.record, {{}, core::FlatMap::none, call.effect, call.event}});
    for (const Scope& scope : scopes) {
        if (!scope.rule.processes || !scope.rule.parts.empty()) continue;
        if (scope.rule.effect.empty()) {
            all.push_back({evidence, scope.name, &scope});
            continue;
        }
        SharedWork& work = work_for(scope.rule.effect);
        if (work.only == nullptr && work.merged.empty()) {
            work.only = &scope;
            continue;
        }
        merge(work, std::exchange(work.only, nullptr));
        merge(work, &scope);
    }
    for (SharedWork& work : all)
        std::ranges::stable_sort(work.merged, {},
                                 [](const RecordEffect& one) { return one.effect.event; });
    return all;
}

}  // namespace brokerscope::sim
