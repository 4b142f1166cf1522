#include "sim/lessons/model/figure_value.h"

#include "sim/lessons/model/challenge_words.h"
#include "sim/picture/scene/disk/disk_plan.h"
#include "sim/scenario/metric_names.h"

#include <fmt/format.h>

namespace brokerscope::sim::lesson {

namespace {

/// `784 000`: by thousands, where there are more than four digits.
std::string count_text(std::int64_t value) {
    std::string text = fmt::format("{}", value);
    const std::size_t first = value < 0 ? 1 : 0;
    if (text.size() - first <= 4) return text;
    for (std::size_t at = text.size(); at > first + 3;) text.insert(at -= 3, "\u00a0");
    return text;
}

}  // namespace

std::string figure_text(std::string_view name, std::int64_t value) {
    if (scenario::find_metric_fault(name)) return count_text(value);
    const bool is_rate = scenario::metric_key(name).ends_with("_per_s");
    switch (scenario::metric_unit(name)) {
        case scenario::MetricUnit::time: return time_words(core::nanoseconds(value));
        case scenario::MetricUnit::bytes: return scene::bytes_text(value) + (is_rate ? "/s" : "");
        case scenario::MetricUnit::count: break;
    }
    if (!is_rate) return count_text(value);
    std::int64_t cut = 1;
    while (value / cut >= 1'000) cut *= 10;
    return count_text(value / cut * cut) + "/s";
}

}  // namespace brokerscope::sim::lesson
