#include "sim/tell/report/side_by_side.h"

#include "core/base/assert.h"
#include "core/base/int128.h"

#include <algorithm>
#include <functional>
#include <map>

namespace brokerscope::sim {

namespace {

/// In thousandths.
constexpr std::int64_t noise = 1'100;

std::map<std::string, std::int64_t> found_by_checks(const Report& report) {
    std::map<std::string, std::int64_t> found;
    for (const CheckRow& row : report.checks)
        if (!row.scope && row.is_asked) found[row.name] = row.found;
    return found;
}

std::map<std::string, std::int64_t> figures_of(const Report& report) {
    std::map<std::string, std::int64_t> figures = report.metrics;
    // The cluster's own topics have fifty partitions, which nobody set up.
    std::erase_if(figures,
                  [](const auto& figure) { return figure.first.starts_with("unavailable.__"); });
    for (const char* name : {"acked", "failed", "unknown", "polled", "processed", "alarms",
                             "retries", "elections", "rebalances"})
        figures[name] = count_named(report.counts, name);
    return figures;
}

/// How many thousandths `most` is of `least`; each counts one more than it is, so that there is a
/// difference between nothing and a thousand, and hardly any between nothing and one.
std::int64_t times(std::int64_t most, std::int64_t least) {
    ASSERT(least >= 0 && most >= least, "a figure is a number of something");
    const core::Int128 found = (core::Int128{most} + 1) * 1'000 / (core::Int128{least} + 1);
    return static_cast<std::int64_t>(std::min<core::Int128>(found, INT64_MAX - 1));
}

struct Range {
    std::int64_t least = 0;
    std::int64_t most = 0;
};

std::int64_t beyond_of_check(std::int64_t value, Range chance) {
    return value < chance.least || value > chance.most ? INT64_MAX : 0;
}

std::int64_t beyond_of_figure(std::int64_t value, Range chance) {
    const std::int64_t beyond = value > chance.most ? times(value, chance.most)
                                                    : times(std::max(value, chance.least), value);
    return beyond > noise ? beyond : 0;
}

template <class Read, class Measure>
void add_rows(const SideRuns& all, const Read& read, const Measure& measure,
              std::vector<SideRow>& rows) {
    const std::size_t count = all.runs.size();
    std::map<std::string, std::vector<std::int64_t>> values;  // behind those of the runs, `again`
    const auto add = [&](const Report& report, std::size_t place) {
        for (const auto& [name, value] : read(report))
            values.try_emplace(name, count + all.again.size()).first->second[place] = value;
    };
    for (std::size_t i = 0; i < count; ++i) add(all.runs[i].report, i);
    for (std::size_t i = 0; i < all.again.size(); ++i) add(all.again[i], count + i);
    for (auto& [name, row] : values) {
        Range chance{row[0], row[0]};
        for (std::size_t i = count; i < row.size(); ++i)
            chance = {std::min(chance.least, row[i]), std::max(chance.most, row[i])};
        row.resize(count);
        SideRow made{name, row, {}};
        for (const std::int64_t value : row) made.beyond.push_back(measure(value, chance));
        rows.push_back(std::move(made));
    }
}

}  // namespace

std::int64_t SideRow::weight() const { return std::ranges::max(beyond); }

std::vector<SideRow> put_side_by_side(const SideRuns& all) {
    ASSERT(all.runs.size() >= 2);
    std::vector<SideRow> rows;
    add_rows(all, found_by_checks, beyond_of_check, rows);
    add_rows(all, figures_of, beyond_of_figure, rows);
    std::ranges::stable_sort(rows, std::ranges::greater{}, &SideRow::weight);
    return rows;
}

}  // namespace brokerscope::sim
