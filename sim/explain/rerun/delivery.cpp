#include "sim/explain/rerun/delivery.h"

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

/// An effect for the records of several topics cannot stand in for one of them.
bool replaces_entries(const EffectEntry& effect, std::string_view topic) {
    return effect.is_shared() && (topic.empty() || !effect.sum.topic.empty());
}

bool is_shared(const Report& report, const AccountEntry& entry, std::string_view topic) {
    return std::ranges::any_of(report.effects, [&](const EffectEntry& effect) {
        return replaces_entries(effect, topic) && effect.sum.effect == entry.effect;
    });
}

}  // namespace

Delivery delivery_of(const Report& report, std::string_view topic) {
    Delivery sum;
    const auto add = [&](const AccountEntry& entry) {
        sum.total += entry.total;
        sum.delivered += entry[RecordEnd::once].count + entry[RecordEnd::repeated].count;
        sum.once += entry[RecordEnd::once].count;
        sum.withdrawn +=
            entry[RecordEnd::done_but_aborted].count + entry[RecordEnd::done_but_rolled_back].count;
    };
    const auto fits = [&](const AccountEntry& entry) {
        return topic.empty() || entry.topic == topic;
    };
    for (const AccountEntry& entry : report.account)
        if (fits(entry) && !is_shared(report, entry, topic)) add(entry);
    for (const EffectEntry& effect : report.effects)
        if (replaces_entries(effect, topic) &&
            std::ranges::any_of(effect.entries, [&](std::size_t index) {
                const AccountEntry& entry = report.account[index];
                return fits(entry) && entry.effect == effect.sum.effect;
            }))
            add(effect.sum);
    return sum;
}

bool delivers_no_less(const scenario::Scenario& scenario, const Report& before,
                      const Report& after) {
    return std::ranges::all_of(before.account, [&](const AccountEntry& entry) {
        const bool has_dead_letters =
            std::ranges::any_of(scenario.clients, [&](const scenario::Client& client) {
                return !entry.topic.empty() && client.consumer &&
                       client.consumer->process.dead_letter == entry.topic;
            });
        const Delivery was = delivery_of(before, entry.topic), is = delivery_of(after, entry.topic);
        // An aborted record counts as delivered only while it is repeated.
        const bool only_repeats_less =
            is.once >= was.once && is.delivered + is.withdrawn >= was.delivered + was.withdrawn;
        return is.delivered >= was.delivered || only_repeats_less ||
               (has_dead_letters && is.missing() <= was.missing());
    });
}

}  // namespace brokerscope::sim::cause
