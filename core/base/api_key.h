#pragma once
// The numbers and names of Kafka's requests, from the table in kafka_apis.h.

#include "core/base/kafka_apis.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace brokerscope::core {

#define BROKERSCOPE_ENUMERATOR(key, enumerator, ...) enumerator = key,
enum class ApiKey : std::int16_t {
    none = -1,
    BROKERSCOPE_KAFKA_APIS(BROKERSCOPE_ENUMERATOR, BROKERSCOPE_ENUMERATOR)
};
#undef BROKERSCOPE_ENUMERATOR

/// Kafka's name: `Produce`, `OffsetForLeaderEpoch`; `?` for a number without one.
std::string_view to_string(ApiKey api);
std::optional<ApiKey> api_key_from(std::string_view name);

}  // namespace brokerscope::core
