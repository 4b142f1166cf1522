#include "sim/run/boot.h"

#include <fmt/format.h>

#include <variant>

namespace brokerscope::sim {

namespace trace = core::trace;

void Boot::on_event(const trace::Event& event) {
    if (const auto* started = std::get_if<trace::LeaderStarted>(&event.payload))
        led_.insert(started->partition);
    if (std::holds_alternative<trace::BrokerUnfenced>(event.payload)) ++unfenced_;
}

std::string Boot::missing() const {
    std::string missing;
    const auto add = [&](const std::string& what) {
        missing += (missing.empty() ? "" : "; ") + what;
    };
    if (unfenced_ < scenario_.cluster.initial_brokers())
        add(fmt::format("{} of {} brokers are registered and unfenced", unfenced_,
                        scenario_.cluster.initial_brokers()));
    for (const scenario::Topic& declared : scenario_.cluster.topics) {
        const trace::Name* topic = names_.find(declared.name);
        for (std::int32_t i = 0; i < declared.partitions && !declared.later; ++i)
            if (topic == nullptr || !led_.contains({*topic, i}))
                add(to_string(core::TopicPartition{declared.name, i}) + " has no leader");
    }
    return missing;
}

}  // namespace brokerscope::sim
