#include "sim/picture/stage/options.h"

#include "sim/scenario/layer_words.h"

#include <algorithm>

namespace brokerscope::sim::stage {

std::optional<Layer> layer_named(std::string_view word) {
    const auto* found = std::ranges::find(scenario::layer_words, word);
    if (found == std::end(scenario::layer_words)) return std::nullopt;
    return static_cast<Layer>(found - std::begin(scenario::layer_words));
}

Translatable title_of(Layer layer) {
    static constexpr Translatable titles[] = {msg("Replicas"),
                                              msg("Watermarks, commits"),
                                              msg("Consumer positions"),
                                              msg("Leader epochs"),
                                              msg("Keys"),
                                              msg("Batches"),
                                              msg("Sequence numbers"),
                                              msg("Buffers and errors"),
                                              msg("Acks and retries"),
                                              msg("Side effects, tables"),
                                              msg("Transactions"),
                                              msg("Group coordinators"),
                                              msg("Disks"),
                                              msg("All requests"),
                                              msg("Waiting fetches"),
                                              msg("Causes of stalls"),
                                              msg("Counts of records"),
                                              msg("Controller quorum"),
                                              msg("Calls and waits"),
                                              msg("Copy path"),
                                              msg("Record locks"),
                                              msg("Leaders, controllers"),
                                              msg("Consumer code"),
                                              msg("Producer code"),
                                              msg("Flow of records")};
    static_assert(std::size(titles) == std::size(scenario::layer_words));
    static_assert(std::size(titles) == std::to_underlying(Layer::flow) + 1);
    return titles[std::to_underlying(layer)];
}

void Options::set(Layer layer, bool is_on) {
    // The stage has room for one of the first five, and a card has one line for the others.
    for (const Layers rivals :
         {Layers{Layer::quorum, Layer::calls, Layer::copies, Layer::locks, Layer::flow},
          Layers{Layer::epochs, Layer::keys, Layer::sequences}})
        if (is_on && rivals.has(layer)) hidden = hidden.with(rivals, {});
    shown.set(layer, is_on);
    hidden.set(layer, !is_on);
}

bool Options::press(std::string_view entity) {
    const std::string_view value = entity.substr(entity.rfind(':') + 1);
    if (entity == "button:layers") {
        is_menu_open = !is_menu_open;
    } else if (entity.starts_with("button:show:") || entity.starts_with("button:hide:")) {
        if (const auto layer = layer_named(value)) set(*layer, entity.starts_with("button:show:"));
    } else if (entity == "button:zoom-out") {
        zoom.clear();
    } else if (entity.starts_with("button:zoom:")) {
        zoom = value.substr(0, value.find('#'));
    } else if (entity != "mark:layers") {
        is_menu_open = false;
        return false;
    }
    return true;
}

void Choices::follow(const Options& step) {
    if (step == step_) return;
    options_ = step_ = step;
    options_.has_controls = true;
    options_.shown = step.shown.with(own_.shown, own_.hidden);
    options_.hidden = step.hidden.with(own_.hidden, own_.shown.with({}, own_.hidden));
}

bool Choices::press(std::string_view entity) {
    if (entity == "button:cancel" && (options_.tool || options_.is_menu_open)) {
        options_.is_menu_open = false;
        put_down_tool();
        return true;
    }
    if (const auto tool = tool_named(entity.substr(entity.find(':') + 1));
        tool && entity.starts_with("button:")) {
        options_.is_menu_open = false;
        options_.tool = options_.tool == tool ? std::nullopt : tool;
        return true;
    }
    if (entity == "button:cluster") return std::exchange(options_.program, nullptr) != nullptr;
    own_.press(entity);
    return options_.press(entity);
}

}  // namespace brokerscope::sim::stage
