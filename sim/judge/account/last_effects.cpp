#include "sim/judge/account/last_effects.h"

#include "sim/judge/account/send_ends.h"
#include "sim/judge/check/effect_sources.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// `for_each` calls its argument with the key, the record and whether `entry` is about it, in the
/// order in which they take effect.
void find_stale(const Evidence& evidence, const auto& for_each, AccountEntry& entry) {
    core::FlatMap index_of;
    std::vector<RecordSlot> lasts;  // an empty one needs no further look
    for_each([&](std::uint64_t key, RecordSlot record, bool is_ours) {
        if (key == 0) return;
        if (index_of.find(key) == core::FlatMap::none) {
            index_of.set(key, static_cast<std::uint32_t>(lasts.size()));
            lasts.emplace_back();
        }
        lasts[index_of.find(key)] = is_ours ? record : RecordSlot{};
    });
    for_each([&](std::uint64_t key, RecordSlot record, bool) {
        if (key == 0) return;
        if (RecordSlot& last = lasts[index_of.find(key)]; last && evidence.is_older(last, record))
            count_record(entry.stale_keys, evidence, std::exchange(last, {}));
    });
}

}  // namespace

void judge_last_effects(const Evidence& evidence, const Scope& scope,
                        std::span<const PartitionIndex> partitions, AccountEntry& entry) {
    const auto for_each = [&](auto&& visit) {
        for_each_work(evidence, scope, [&](RecordSlot record, const Effect& effect) {
            visit(evidence.history.made_as(record).key, record,
                  std::ranges::binary_search(partitions, effect.partition));
        });
    };
    find_stale(evidence, for_each, entry);
}

void judge_last_effects(const Evidence& evidence, std::span<const RecordEffect> effects,
                        AccountEntry& entry) {
    const auto for_each = [&](auto&& visit) {
        for (const RecordEffect& one : effects)
            visit(evidence.history.made_as(one.record).key, one.record, true);
    };
    find_stale(evidence, for_each, entry);
}

std::vector<RecordEffect> effects_in_order(const Evidence& evidence,
                                           std::span<const Scope* const> scopes) {
    std::vector<RecordEffect> effects;
    for (const Scope* scope : scopes)
        for_each_work(evidence, *scope, [&](RecordSlot record, const Effect& effect) {
            effects.push_back({record, effect, scope});
        });
    std::ranges::stable_sort(effects, {}, [](const RecordEffect& one) { return one.effect.event; });
    return effects;
}

void judge_last_writes(const Evidence& evidence, std::span<const PartitionIndex> partitions,
                       AccountEntry& entry) {
    const ClientHistory& history = evidence.history;
    core::FlatMap homes;
    std::set<std::uint64_t> split;
    for (const PartitionIndex partition : partitions) {
        const auto for_each = [&](auto&& visit) {
            evidence.for_each_written(partition, [&](const LogEntry& one) {
                if (one.record)
                    visit(history.made_as(one.record).key, history.origin(one.record), true);
            });
        };
        find_stale(evidence, for_each, entry);
        if (history.is_deleted(partition)) continue;
        for_each([&](std::uint64_t key, RecordSlot record, bool) {
            if (key == 0) return;
            if (homes.find(key) == core::FlatMap::none) homes.set(key, partition);
            if (homes.find(key) != partition && split.insert(key).second)
                count_record(entry.split_keys, evidence, record);
        });
    }
}

}  // namespace brokerscope::sim
