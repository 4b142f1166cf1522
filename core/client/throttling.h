#pragma once
// Which answers a client waits after, if they say that it has had more than its quota: from those
// versions on the broker answers at once and hears nothing more for so long; before them it had
// waited itself (KIP-219, shouldClientThrottle of Kafka's responses).

#include "core/protocol/api.h"

#include <cstdint>

namespace brokerscope::core {

constexpr bool heeds_throttle_time(ApiKey api, std::int16_t version) {
    const Api* const row = find_api(api);
    return row != nullptr && version >= row->first_client_throttled;
}

}  // namespace brokerscope::core
