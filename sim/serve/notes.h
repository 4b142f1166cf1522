#pragma once
// What a server reports about its connections. Rejected clients retry many times a second, so
// repeats are only counted.

#include <chrono>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace brokerscope::sim {

class Notes {
public:
    /// Drops `line` if one of the same `kind` was added a moment ago.
    void add(std::string_view kind, std::string_view line);
    std::vector<std::string> take() { return std::exchange(lines_, {}); }

private:
    struct Reported {
        std::chrono::steady_clock::time_point at;
        int dropped = 0;
    };
    std::map<std::string, Reported, std::less<>> by_kind_;
    std::vector<std::string> lines_;
};

}  // namespace brokerscope::sim
