#include "sim/session/inspect/figure_series.h"

namespace brokerscope::sim {

void FigureSeries::tell(std::string_view node, const MetricValues& values) {
    for (const auto& [name, value] : values) {
        const auto [told, is_new] = told_.try_emplace({std::string(node), name}, value);
        if (!is_new && told->second == value) continue;
        told->second = value;
        tell_({run_.now(), node, name, value});
    }
}

void FigureSeries::look() {
    const scenario::Scenario& scenario = run_.scenario();
    for (std::size_t i = 0; i < scenario.cluster.brokers.size(); ++i)
        tell(scenario.cluster.brokers[i].id, run_.disks().values_of(i));
    for (const scenario::Client& client : scenario.clients) {
        const trace::Name* name = run_.world().names().find(client.id);
        if (name == nullptr) continue;
        const Counts& counts = run_.history().counts_of(*name);
        MetricValues values;
        for (const char* count : {"sent", "acked", "failed", "unknown", "retries"})
            if (client.producer) values[count] = count_named(counts, count);
        for (const char* count : {"polled", "processed"})
            if (client.consumer) values[count] = count_named(counts, count);
        tell(client.id, values);
    }
}

void FigureSeries::finish(core::Duration interval, const std::function<bool()>& go_on) {
    core::Instant next{0};
    while (run_.step()) {
        if (run_.now() < next) continue;
        if (!go_on()) return;
        look();
        next = run_.now() + interval;
    }
    if (!run_.error().empty()) return;
    look();
    tell("", run_.figures());
}

}  // namespace brokerscope::sim
