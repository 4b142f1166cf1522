#pragma once
// What a client may do with a resource, a bit for each AclOperation. Handlers report all
// operations (AclEntry.supportedOperations), and core/authorizer removes the denied ones.

#include <cstdint>

namespace brokerscope::core {

constexpr std::int32_t all_of_cluster = 0b1'1111'1010'0000;
constexpr std::int32_t all_of_topic = 0b1101'1111'1000;
constexpr std::int32_t all_of_group = 0b1101'0100'1000;

}  // namespace brokerscope::core
