#include "sim/lessons/play/staging.h"

#include <algorithm>

#include "sim/screen/actions/aim.h"

namespace brokerscope::sim::lesson {

namespace {

/// A fault without an end lasts only until the run comes to rest, which takes a few seconds. If the
/// solution needs longer, the same idea must work for the student too.
std::optional<core::Duration> long_fault_of(const Try& challenge) {
    std::optional<core::Duration> longest;
    for (const scenario::Fault& fault : challenge.solution)
        if (const auto* length = std::get_if<scenario::Latency>(&fault.end);
            length != nullptr && length->first >= longest.value_or(core::seconds(10)))
            longest = length->first;
    return longest;
}

}  // namespace

stage::Options staging_of(const Lesson& lesson, std::size_t step, bool is_asking) {
    stage::Options options;
    // Whoever asks for the logs alone wants their offsets.
    if (const auto& views = lesson.views_at(step);
        std::ranges::contains(views, "logs") && !std::ranges::contains(views, "stage"))
        options.shown = {stage::Layer::watermarks, stage::Layer::positions};
    const Layering& layering = lesson.layering_at(step);
    for (const bool is_on : {true, false})
        for (const std::string& word : is_on ? layering.shown : layering.hidden)
            if (const auto layer = stage::layer_named(word)) options.set(*layer, is_on);
    if (is_asking) options.set(stage::Layer::causes, false);

    const Step& own = lesson.steps[step];
    const auto* challenge = std::get_if<Try>(&own.what);
    options.tools =
        challenge != nullptr ? tools_for(challenge->allowed) : std::vector<stage::Tool>{};
    options.offers_layers = !lesson.is_chapter || challenge != nullptr;
    if (challenge != nullptr) options.fault_length = long_fault_of(*challenge);
    // The copy path does not change over time, so a step that brings it does so with its answer.
    if (is_asking && own.layering) options.set(stage::Layer::copies, false);
    for (const auto* things : {&own.focus, &own.kept})
        for (const Thing& thing : *things)
            if (const auto* record = std::get_if<scenario::RecordName>(&thing)) {
                options.records.push_back(*record);
                if (things == &own.focus) options.focus.push_back(*record);
            }
    if (!is_asking && own.kept.empty() && own.until && own.until->event && own.until->event->record)
        options.records.push_back(*own.until->event->record);
    for (const Thing& thing : own.kept)
        if (const auto* partition = std::get_if<core::TopicPartition>(&thing))
            options.zoom = core::to_string(*partition);
    return options;
}

const SettingChoice* order_of_lines(const Try& challenge) {
    const auto found = std::ranges::find_if(challenge.settings, [](const SettingChoice& one) {
        return one.path.ends_with(".process.commit") && one.values.size() == 2 &&
               std::ranges::contains(one.values, "before") &&
               std::ranges::contains(one.values, "after");
    });
    return found == challenge.settings.end() ? nullptr : &*found;
}

}  // namespace brokerscope::sim::lesson
