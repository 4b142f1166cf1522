#pragma once
// A set of records, by the names that a report gives them. Consecutive records take the memory of
// one.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

class RecordSet {
public:
    void add(std::string_view client, std::int64_t first, std::int64_t count = 1);
    /// Sorts and joins the ranges. The functions below need this after the last `add`.
    void close();

    bool contains(std::string_view client, std::int64_t number) const;
    /// Calls `visit(client, number)` for each record, in order.
    void for_each(auto&& visit) const {
        for (const auto& [client, ranges] : by_client_)
            for (const Range& range : ranges)
                for (std::int64_t number = range.first; number < range.end; ++number)
                    visit(client, number);
    }

private:
    struct Range {
        std::int64_t first = 0;
        std::int64_t end = 0;
    };
    std::map<std::string, std::vector<Range>, std::less<>> by_client_;
};

}  // namespace brokerscope::sim
