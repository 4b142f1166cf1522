#include "sim/tell/report/figure_text.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"

#include <fmt/format.h>
#include <utf8proc.h>

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace brokerscope::sim {

namespace {

/// Three digits are as many as anybody compares: `1.23`, `12.3`, `123`, `12345`.
std::string short_number(double value) {
    return fmt::format("{:.{}f}", value, value >= 99.95 ? 0 : value >= 9.995 ? 1 : 2);
}

/// `value` in the largest of `units` of which it has one.
std::string in_units(std::int64_t value,
                     std::initializer_list<std::pair<std::int64_t, std::string_view>> units) {
    for (const auto& [size, name] : units)
        if (value >= size && size > 1)
            return fmt::format("{} {}",
                               short_number(static_cast<double>(value) / static_cast<double>(size)),
                               name);
    return fmt::format("{} {}", value, (units.end() - 1)->second);
}

}  // namespace

std::size_t columns_of(std::string_view text) {
    std::size_t columns = 0;
    while (!text.empty())
        columns += static_cast<std::size_t>(
            utf8proc_charwidth(static_cast<std::int32_t>(core::take_character(text))));
    return columns;
}

std::string value_text(std::string_view name, std::int64_t value) {
    if (name.ends_with("_ns"))
        return in_units(value, {{1'000'000'000, "s"}, {1'000'000, "ms"}, {1'000, "us"}, {1, "ns"}});
    const bool is_rate = name.ends_with("_per_s");
    const std::string_view per_second = is_rate ? "/s" : "";
    if (name.find("bytes") == std::string_view::npos) return fmt::format("{}{}", value, per_second);
    return in_units(value, {{1'000'000'000, "GB"}, {1'000'000, "MB"}, {1'000, "kB"}, {1, "B"}}) +
           std::string(per_second);
}

std::string factor_text(std::int64_t value, std::int64_t first) {
    if (value == 0 || first == 0) return "";
    const double times = static_cast<double>(value) / static_cast<double>(first);
    return times > 1 ? short_number(times) + "x" : "1/" + short_number(1 / times);
}

std::string_view plain(std::string_view name) {
    for (const std::string_view unit : {"_ns", "_bytes", "_per_s"})
        if (name.ends_with(unit)) return name.substr(0, name.size() - unit.size());
    return name;
}

void TextTable::add(std::vector<std::string> cells) {
    for (std::string& cell : cells) cell = core::printable(cell);
    widths_.resize(std::max(widths_.size(), cells.size()));
    for (std::size_t i = 0; i < cells.size(); ++i)
        widths_[i] = std::max(widths_[i], columns_of(cells[i]));
    lines_.push_back(std::move(cells));
}

std::string TextTable::text() const {
    std::string text;
    for (const std::vector<std::string>& cells : lines_) {
        std::string line;
        for (std::size_t i = 0; i < cells.size(); ++i) {
            const std::string space(widths_[i] - columns_of(cells[i]), ' ');
            line += "  " + (i < to_the_right_ ? cells[i] + space : space + cells[i]);
        }
        line.erase(line.find_last_not_of(' ') + 1);
        text += line + '\n';
    }
    return text;
}

}  // namespace brokerscope::sim
