#pragma once
// The listeners of a broker. Whoever asks where a broker is gets the address of the listener by
// which the question came, as with Kafka's `advertised.listeners`.

#include "core/env/network.h"

#include <array>
#include <cstdint>
#include <string_view>

namespace brokerscope::core {

/// By which clients and brokers of the cluster's own network reach each other.
inline constexpr std::string_view client_listener = "PLAINTEXT";
/// For clients of another network.
inline constexpr std::string_view outside_listener = "EXTERNAL";
/// For the clients of further networks.
inline constexpr auto more_outside_listeners = std::to_array<std::string_view>(
    {"EXTERNAL_2", "EXTERNAL_3", "EXTERNAL_4", "EXTERNAL_5", "EXTERNAL_6"});

struct OutsideListener {
    std::int32_t port = 0;  ///< on which the broker listens
    Endpoint advertised;    ///< what clients are told: where the other network has it
};

}  // namespace brokerscope::core
