#pragma once
// Kafka's settings among the paths of a scenario. The other paths are options of the simulator,
// which a student must not take for something to look up in Kafka's documentation.

#include <string>
#include <string_view>

namespace brokerscope::sim::lesson {

/// `linger.ms` for `clients.shop.producer."linger.ms"`. Empty for an option of the simulator.
std::string_view kafka_setting_at(std::string_view path);

/// What goes before the value: `linger.ms=` for a setting of Kafka, but `threads count:` otherwise.
std::string setting_label(std::string_view path);
/// For a challenge's list, with its client: `shop: linger.ms`, `billing: commit when`.
std::string setting_name(std::string_view path);

/// As a whole word: "racks" does not name `acks`.
bool names_setting(std::string_view text, std::string_view name);

}  // namespace brokerscope::sim::lesson
