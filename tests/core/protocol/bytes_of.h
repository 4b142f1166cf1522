#pragma once
// Bytes as a test writes them down.

#include "core/base/bytes.h"

#include <initializer_list>

namespace brokerscope::core {

inline Bytes bytes_of(std::initializer_list<int> values) {
    Bytes bytes;
    for (const int value : values) bytes.push_back(static_cast<std::byte>(value));
    return bytes;
}

}  // namespace brokerscope::core
