#include "core/base/api_key.h"

#include <utility>

namespace brokerscope::core {

namespace {
#define BROKERSCOPE_NAME(key, enumerator, name, ...) {ApiKey::enumerator, #name},
#define BROKERSCOPE_UNSUPPORTED_NAME(key, enumerator, name) {ApiKey::enumerator, #name},
constexpr std::pair<ApiKey, std::string_view> names[] = {
    BROKERSCOPE_KAFKA_APIS(BROKERSCOPE_NAME, BROKERSCOPE_UNSUPPORTED_NAME)
    // No request of Kafka: one service calls another without a broker between them. Only simulated
    // networks carry it.
    {ApiKey{1000}, "Call"},
};
#undef BROKERSCOPE_NAME
#undef BROKERSCOPE_UNSUPPORTED_NAME
}  // namespace

std::string_view to_string(ApiKey api) {
    for (const auto& [key, name] : names)
        if (key == api) return name;
    return "?";
}

std::optional<ApiKey> api_key_from(std::string_view name) {
    for (const auto& [key, candidate] : names)
        if (candidate == name) return key;
    return std::nullopt;
}

}  // namespace brokerscope::core
