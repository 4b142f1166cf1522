#include "sim/picture/scene/disk/disk_plan.h"

#include "sim/picture/scene/drawing/text_metrics.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <utility>

namespace brokerscope::sim::scene {

std::string bytes_text(std::int64_t bytes) {
    static constexpr std::array<std::string_view, 4> units{"KB", "MB", "GB", "TB"};
    if (bytes < 1000) return fmt::format("{} B", bytes);
    auto value = static_cast<double>(bytes) / 1000;
    std::size_t unit = 0;
    for (; value >= 999.5 && unit + 1 < units.size(); ++unit) value /= 1000;
    return fmt::format("{:.{}f} {}", value, value < 9.95 ? 1 : 0, units[unit]);
}

std::string offsets_text(const StoredBatch& batch) {
    return batch.first == batch.last ? fmt::format("{}", batch.first.value)
                                     : fmt::format("{}–{}", batch.first.value, batch.last.value);
}

std::string segment_text(core::Offset base) { return fmt::format("…{}.log", base.value); }

DiskPlan::DiskPlan(const Look& look, const DiskView* view) {
    constexpr double lines_of_log = 17.5;
    constexpr double lines_of_all = 27;
    const Theme& theme = look.theme;
    const bool has_steps = view != nullptr && view->lookup && !view->segments.empty();
    const double lines = look.size.height / theme.text - (has_steps ? 4.5 : 0);
    const double wide = look.size.width / 1280;
    // What has no room is left out before letters become small.
    scale =
        std::clamp(std::min(wide < 1 ? (1 + wide) / 2 : wide,
                            std::max(lines / lines_of_all, std::min(lines / lines_of_log, 0.9))),
                   theme.least * 0.7, 3.0);
    text = theme.text * scale;
    small = theme.small * scale;
    const double margin = text;
    const double label = std::min(text * 10.5, look.size.width * 0.24);
    tabs = {margin, text * 0.5, look.size.width - 2 * margin, text * 1.7};
    labels = {margin, 0, label, look.size.height};
    const double x = margin + label + text * 0.5;
    const double width = look.size.width - x - margin;
    const double apart = text * 6;  // of the other files
    // What is left of the height goes to the lanes first, then to the figures.
    const double left = look.size.height / text - (has_steps ? 4.5 : 0) - lines_of_log - 10;
    const double lane = text * std::clamp(2.4 + left / 3, 2.4, 4.0);
    arm = {x, tabs.bottom() + text * 0.4, width, text * 1.5};
    files = {x, arm.bottom() + text * 0.1, width - apart - text * 0.6, text * 2.9};
    others = {files.right() + text * 0.6, files.y, apart, files.height};
    index = {x, files.bottom() + text * 1.1, width, text * 1.5};
    memory = {x, index.bottom() + text * 0.3, width, lane};
    device = {x, memory.bottom() + text * 0.4, width, lane};
    double rest = device.bottom() + small * 2;
    if (has_steps) steps = {labels.x, rest, x + width - labels.x, text * 4.5};
    rest += steps.height + small * 0.6;
    charts = {x, rest, width, std::max(0.0, look.size.height - rest - text * 0.3)};
    if (view == nullptr || view->segments.empty()) return;
    place_segments(*view);
    place_batches(*view);
}

/// The first segment shows where the log begins, the one that is looked into why, and the last ones
/// what is written; those between are summed up.
void DiskPlan::place_segments(const DiskView& view) {
    const std::size_t count = view.segments.size();
    const double gap = text * 0.4;
    const auto room =
        static_cast<std::size_t>(std::max(3.0, (files.width + gap) / (text * 6.4 + gap)));
    const auto boxes_of = [&](const std::set<std::size_t>& alone) {
        std::vector<SegmentBox> boxes;
        std::size_t next = 0;
        for (const std::size_t one : alone) {
            if (next < one) boxes.push_back({next, one, {}});
            boxes.push_back({one, one + 1, {}});
            next = one + 1;
        }
        if (next < count) boxes.push_back({next, count, {}});
        return boxes;
    };
    std::set<std::size_t> alone{view.close_up.segment};
    segments = boxes_of(alone);
    const auto add = [&](std::size_t one) {
        std::set<std::size_t> more = alone;
        more.insert(one);
        std::vector<SegmentBox> boxes = boxes_of(more);
        if (boxes.size() > room) return false;
        alone = std::move(more);
        segments = std::move(boxes);
        return true;
    };
    add(count - 1);
    add(0);
    for (std::size_t one = count; one > 0 && alone.size() < room && add(one - 1);) --one;
    const auto boxes = static_cast<double>(segments.size());
    const double width = std::min((files.width + gap) / boxes - gap, text * 14);
    double at = files.x;
    for (SegmentBox& box : segments) {
        box.rect = {at, files.y, width, files.height};
        at += width + gap;
    }
}

void DiskPlan::place_batches(const DiskView& view) {
    const std::vector<StoredBatch>& batches = view.close_up.batches;
    if (batches.empty()) return;
    const StoredBatch& last = batches.back();
    const TextStyle style{.size = text, .bold = true, .colour = {}};
    const double least = std::max(text * 2.4, text_width(offsets_text(last), style) + text * 0.8);
    const std::size_t all = batches.size();
    auto fitting = static_cast<std::size_t>(std::max(1.0, memory.width / least));
    const bool has_more = all > fitting || batches.front().position > 0;
    const double wide = text * 6.5;
    if (has_more) fitting = static_cast<std::size_t>(std::max(1.0, (memory.width - wide) / least));
    const std::size_t shown = std::min(all, fitting);
    std::size_t first = all - shown;
    if (view.lookup && view.lookup->found) {
        // What was found has its place, and as much as possible of the way there.
        const auto found =
            std::ranges::find(batches, view.lookup->found->position, &StoredBatch::position);
        const auto at = static_cast<std::size_t>(found - batches.begin());
        first = std::min(first, at + 1 < shown ? 0 : at + 2 - shown);
    }
    const double from = memory.x + (has_more ? wide : 0);
    const double width =
        std::min((memory.right() - from) / static_cast<double>(shown), std::max(least, text * 7));
    if (has_more) earlier = {memory.x, memory.y, wide - text * 0.2, memory.height};
    for (std::size_t i = 0; i < shown; ++i)
        cells.push_back(
            {&batches[first + i],
             {from + static_cast<double>(i) * width, memory.y, width, device.bottom() - memory.y}});
    const StoredBatch& end = *cells.back().batch;
    goes_on = end.position + end.size < view.segments[view.close_up.segment].size;
}

}  // namespace brokerscope::sim::scene
