#include "sim/experiment/rerun/delivery.h"

#include <algorithm>

namespace brokerscope::sim::cause {

Delivery delivery_of(const Report& report, std::string_view topic) {
    Delivery sum;
    for (const AccountEntry& entry : report.account) {
        if (!topic.empty() && entry.topic != topic) continue;
        sum.total += entry.total;
        sum.delivered += entry[RecordEnd::once].count + entry[RecordEnd::repeated].count;
    }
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
        return is.delivered >= was.delivered || (has_dead_letters && is.missing() <= was.missing());
    });
}

}  // namespace brokerscope::sim::cause
