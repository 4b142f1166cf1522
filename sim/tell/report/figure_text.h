#pragma once
// Figures of a run as people read them, and tables of them for a terminal.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// `value` with its unit; `key`: its name in a report, which ends in the unit. `12.3 ms`.
std::string value_text(std::string_view key, std::int64_t value);
/// How many times `first` the value is: `5.12x`, or `1/5.12`; empty where it says nothing.
std::string factor_text(std::int64_t value, std::int64_t first);
/// The name that `expect: metrics:` takes, of a key in a report.
std::string_view plain(std::string_view key);

/// How many columns a text takes on a terminal: an ideograph takes two, and an accent none.
std::size_t columns_of(std::string_view text);

/// Columns as wide as what is in them.
class TextTable {
public:
    /// `to_the_right`: those from this one on stand at their right edge.
    explicit TextTable(std::size_t to_the_right) : to_the_right_(to_the_right) {}
    void add(std::vector<std::string> cells);
    std::string text() const;

private:
    std::size_t to_the_right_;
    std::vector<std::size_t> widths_;
    std::vector<std::vector<std::string>> lines_;
};

}  // namespace brokerscope::sim
