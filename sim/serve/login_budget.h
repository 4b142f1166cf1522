#pragma once
// Bounds the memory of all connections that have not logged in. A real login takes milliseconds, so
// the connection that has waited the longest is the one to close.

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

namespace brokerscope::sim {

template <class Connection>
class LoginBudget {
public:
    explicit LoginBudget(std::size_t bytes_max) : bytes_max_(bytes_max) {}

    /// A later connection has a higher `number`. `bytes` replaces its earlier charge.
    void charge(std::uint64_t number, Connection& connection, std::size_t bytes) {
        Charge& known = charges_[number];
        bytes_ += bytes - known.bytes;
        known = {&connection, bytes};
    }
    void forget(std::uint64_t number) {
        if (const auto known = charges_.extract(number)) bytes_ -= known.mapped().bytes;
    }
    /// Null while all fit.
    Connection* one_too_many() const {
        return bytes_ > bytes_max_ ? charges_.begin()->second.connection : nullptr;
    }

private:
    struct Charge {
        Connection* connection = nullptr;
        std::size_t bytes = 0;
    };

    std::size_t bytes_max_;
    std::size_t bytes_ = 0;
    std::map<std::uint64_t, Charge> charges_;
};

}  // namespace brokerscope::sim
