#pragma once
// A client's settings as the typed configuration that its producer or consumer runs with, checked
// by the rules of its client library.

#include "core/config/consumer_config.h"
#include "core/config/producer_config.h"
#include "sim/scenario/values.h"

#include <expected>
#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

/// An error says why the library would fail to start. It is empty if a single value is invalid,
/// which `normalize_setting` reports.
std::expected<core::ProducerConfig, std::string> producer_config_of(const Settings& settings,
                                                                    std::string_view profile);
std::expected<core::ConsumerConfig, std::string> consumer_config_of(const Settings& settings);

/// False if the application stores offsets for auto-commit itself, after it has processed them.
bool stores_offsets_when_polled(const Settings& consumer);

}  // namespace brokerscope::sim::scenario
