#pragma once
// The broker ID in a node's name.

#include "core/base/types.h"

#include <string_view>

namespace brokerscope::sim {

/// `broker-2` is broker 2: node ids end in their number.
inline core::BrokerId number_of_broker(std::string_view node) {
    const std::size_t dash = node.rfind('-');
    if (dash == std::string_view::npos) return core::no_broker;
    std::int32_t number = 0;
    for (const char digit : node.substr(dash + 1)) {
        if (digit < '0' || digit > '9' || number > 100'000) return core::no_broker;
        number = 10 * number + (digit - '0');
    }
    return core::BrokerId{number};
}

}  // namespace brokerscope::sim
