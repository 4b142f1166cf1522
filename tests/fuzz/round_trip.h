#pragma once
// What it means that a value survives encoding and decoding.

namespace brokerscope::test {

/// A quota can be NaN, which does not even equal itself. Only then are the encodings compared.
template <class Value>
bool is_unchanged(const Value& before, const Value& after, const auto& encode) {
    return before == after || (before != Value(before) && encode(before) == encode(after));
}

}  // namespace brokerscope::test
