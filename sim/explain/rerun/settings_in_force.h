#pragma once
// The value that a Kafka setting has in a scenario, defaults included.

#include "core/config/config_table.h"
#include "sim/scenario/scenario.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace brokerscope::sim::cause {

/// In Kafka's own notation; empty if the setting is not given and has no default.
std::string in_force(core::ConfigRole role, const scenario::Settings& own, std::string_view key);
/// The topic's own value, else the cluster's, else the default.
std::string in_force(const scenario::Scenario& scenario, const scenario::Topic& topic,
                     std::string_view key);
/// The setting that gives a topic its minimum ISR, and its value. The topic may be internal.
std::pair<std::string, std::string> min_isr_setting(const scenario::Scenario& scenario,
                                                    std::string_view topic);
/// 0 if `text` is not a number.
std::int64_t number_in(std::string_view text);
/// `orders` for `orders/0`.
std::string_view topic_of(std::string_view partition);

}  // namespace brokerscope::sim::cause
