#pragma once
// A result whose parts arrive at different times.

#include "core/base/assert.h"

#include <functional>
#include <memory>

namespace brokerscope::core {

/// Calls `done` with `value` when every part that `expect` has announced, and the caller itself,
/// has called `finish`. A part can finish immediately.
template <class Value>
class Gathered {
public:
    explicit Gathered(std::function<void(Value&)> done) : done_(std::move(done)) {}

    void expect() { ++missing_; }
    void finish() {
        ASSERT(missing_ > 0);
        if (--missing_ == 0) done_(value);
    }

    Value value = {};

private:
    std::function<void(Value&)> done_;
    std::size_t missing_ = 1;
};

template <class Value>
std::shared_ptr<Gathered<Value>> gather(std::function<void(Value&)> done) {
    return std::make_shared<Gathered<Value>>(std::move(done));
}

}  // namespace brokerscope::core
