#pragma once
// The client library that a producer or consumer follows where libraries differ.

#include <cstdint>

namespace brokerscope::core {

enum class ClientProfile : std::uint8_t { java, librdkafka };

}  // namespace brokerscope::core
