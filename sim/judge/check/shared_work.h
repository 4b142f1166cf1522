#pragma once
// One piece of work, whoever does it: a named side effect in all groups and services, or the
// unnamed work of one group. Duplicates and order are judged on these.

#include "sim/judge/check/effect_sources.h"

#include <map>
#include <string>
#include <vector>

namespace brokerscope::sim {

struct SharedWork {
    const Evidence& evidence;
    std::string name = {};  ///< of the side effect, or else of the group
    /// If one group does it all. Its effects are then not copied, as there may be millions.
    const Scope* only = nullptr;
    std::vector<RecordEffect> merged = {};  ///< otherwise, by event

    /// Calls `visit(effect)` for each `RecordEffect`, in order.
    void for_each(auto&& visit) const {
        if (only != nullptr)
            for_each_work(evidence, *only, [&](RecordSlot record, const Effect& effect) {
                visit(RecordEffect{record, effect, only});
            });
        for (const RecordEffect& one : merged) visit(one);
    }

    /// Calls `on_first(effect)` for each record's first effect, and `on_repeat(effect, witness)`
    /// for the others, in order.
    void for_each_repeat(auto&& on_repeat, auto&& on_first) const {
        RecordMarks done(evidence.history);
        std::map<RecordSlot, std::pair<RecordEffect, RecordEffect>> seen;  // first and latest
        for_each([&](const RecordEffect& one) {
            if (!done.mark(one.record)) seen.try_emplace(one.record);
        });
        if (seen.empty()) return;
        for_each([&](const RecordEffect& one) {
            const auto known = seen.find(one.record);
            if (known == seen.end()) return on_first(one);
            auto& [first, latest] = known->second;
            const RecordEffect previous = std::exchange(latest, one);
            if (first.record) return on_repeat(one, witness_of(first, previous, one));
            first = one;
            on_first(one);
        });
    }
    void for_each_repeat(auto&& on_repeat) const {
        for_each_repeat(on_repeat, [](const RecordEffect&) {});
    }

    /// The witness of `dup-effect` for a record that took effect `again`.
    static Witness witness_of(const RecordEffect& first, const RecordEffect& previous,
                              const RecordEffect& again);
};

/// `scopes` includes the parts of groups. Consumers that only poll do no work.
std::vector<SharedWork> shared_work(const Evidence& evidence, const std::vector<Scope>& scopes);

}  // namespace brokerscope::sim
