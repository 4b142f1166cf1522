#include "sim/cli/export_picture.h"

#include "sim/cli/command.h"
#include "sim/picture/export/svg.h"
#include "sim/picture/scene/camera.h"
#include "sim/picture/scene/partition_nodes.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/picture/scene/visible.h"
#include "sim/picture/stage/stage.h"
#include "sim/scenario/format/forms.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace brokerscope::sim::cli {

namespace {

std::optional<scene::Size> parse_size(const std::string& text) {
    const char* end = text.data() + text.size();
    int width = 0;
    int height = 0;
    const auto first = std::from_chars(text.data(), end, width);
    if (first.ec != std::errc{} || first.ptr == end || *first.ptr != 'x') return std::nullopt;
    const auto second = std::from_chars(first.ptr + 1, end, height);
    if (second.ec != std::errc{} || second.ptr != end) return std::nullopt;
    if (width < 200 || height < 100 || width > 10000 || height > 10000) return std::nullopt;
    return scene::Size{static_cast<double>(width), static_cast<double>(height)};
}

/// The moment that a person means by `--at`.
std::optional<scene::Moment> moment_at(scene::Camera& camera, const Recording& recording,
                                       const std::string& text) {
    if (text.empty()) return camera.at(recording.end());
    TraceReader& reader = camera.reader();
    if (text.front() == '#') {
        std::uint64_t id = 0;
        const char* end = text.data() + text.size();
        const auto parsed = std::from_chars(text.data() + 1, end, id);
        if (parsed.ec != std::errc{} || parsed.ptr != end) {
            report_problem(fmt::format("--at {}: expected an event number, such as #812", text));
            return std::nullopt;
        }
        const std::size_t place = reader.lower_bound(trace::EventId{id});
        if (place == reader.size()) {
            report_problem(fmt::format("the run has no event {}", text));
            return std::nullopt;
        }
        const core::Instant time = reader.at(place).time;
        return camera.behind(place + 1, time);
    }
    const auto time = scenario::parse_duration(text);
    if (!time) {
        report_problem(
            fmt::format("--at {}: expected a time, such as 1.5s, or an event, such as #812", text));
        return std::nullopt;
    }
    return camera.at(std::min(core::Instant{time->ns}, recording.end()));
}

/// What happened up to the moment, on a line.
scene::DrawList timeline_of(scene::Camera& camera, const scene::Moment& moment,
                            const scene::Look& look) {
    scene::TimelineState state{.horizon = moment.time, .cursor = moment.time};
    const trace::EventId last = moment.view.last_event();
    TraceReader& reader = camera.reader();
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.id > last) break;
        const auto kind = scene::mark_of(event, reader.names());
        if (!kind) continue;
        const std::string word(scene::word_of(event).in(look.language));
        state.marks.push_back(
            {.event = event.id, .time = event.time, .kind = *kind, .word = word, .label = word});
    }
    return scene::timeline(state, look);
}

}  // namespace

std::optional<std::string> svg_of(const Recording& recording, const PictureOptions& options) {
    const auto size = parse_size(options.size);
    if (!size) {
        report_problem(fmt::format("--size {}: expected WIDTHxHEIGHT, from 200x100 to 10000x10000",
                                   options.size));
        return std::nullopt;
    }
    scene::Camera camera(recording.scenario(), recording.store(), recording.index(),
                         recording.flights(), recording.harms());
    const auto moment = moment_at(camera, recording, options.at);
    if (!moment) return std::nullopt;
    const scene::Look look{
        .theme = scene::theme_named(options.theme), .language = options.language, .size = *size};
    stage::Options staging{.program = recording.program()};
    if (const auto all = scene::partitions_in_order(*moment);
        options.view == "logs" && !all.empty())
        staging.zoom = scene::partition_text(all.front(), recording.names());
    const scene::DrawList list = options.view == "timeline" ? timeline_of(camera, *moment, look)
                                                            : stage::draw(*moment, look, staging);
    return to_svg(list, {.title = recording.scenario().title.in(options.language),
                         .language = options.language});
}

}  // namespace brokerscope::sim::cli
