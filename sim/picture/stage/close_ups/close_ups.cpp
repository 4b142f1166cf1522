#include "sim/picture/stage/close_ups/close_ups.h"

#include "sim/picture/stage/board/board.h"
#include "sim/scenario/layer_words.h"
#include "sim/scenario/transactions.h"

#include <cmath>

namespace brokerscope::sim::stage {
namespace {

bool applies(Layer layer, const Source& source) {
    const Cast& cast = source.cast;
    switch (layer) {
        case Layer::quorum: return cast.controllers.size() > 1;
        case Layer::calls:
            return !source.is_live && !cast.producers.empty() &&
                   cast.readers.size() + cast.services.size() > 0;
        case Layer::flow:
            return !source.is_live && !cast.producers.empty() && !source.emphasis.zoom;
        case Layer::copies: return !source.is_live && !cast.readers.empty() && !cast.topics.empty();
        case Layer::transactions:
            return source.shows(layer) || scenario::has_transactions(source.scenario);
        case Layer::locks: return std::ranges::any_of(cast.readers, &Cast::Reader::is_share);
        case Layer::score:
        case Layer::leaders: return !source.is_live;
        case Layer::consumer_code:
            return !source.is_live && std::ranges::any_of(cast.readers, [&](const auto& one) {
                return !one.members.empty() && consumer_code(source, one.members.front());
            });
        case Layer::producer_code:
            return !source.is_live && std::ranges::any_of(cast.producers, [&](const auto& one) {
                return producer_code(source, one.node).has_value();
            });
        case Layer::positions:
        case Layer::coordinators:
        case Layer::polling: return !cast.readers.empty();
        default: return true;
    }
}

bool is_on(Layer layer, const Source& source) {
    return source.shows(layer) && applies(layer, source);
}

}  // namespace

bool has_close_up(const Source& source) {
    return is_on(Layer::quorum, source) || is_on(Layer::calls, source) ||
           is_on(Layer::copies, source) || is_on(Layer::locks, source);
}

bool draw_close_up(Pad& pad, Rect area) {
    const Source& source = pad.source;
    if (!has_close_up(source)) return false;
    area.height -= 33;
    if (is_on(Layer::quorum, source))
        draw_quorum(pad, area);
    else if (is_on(Layer::calls, source))
        draw_calls(pad, area);
    else if (is_on(Layer::locks, source))
        draw_locks(pad, area);
    else
        draw_copies(pad, area);
    draw_other_nodes(pad, {area.x, area.bottom() + 8, area.width, 25});
    return true;
}

void draw_other_nodes(Pad& pad, Rect line) {
    const Source& source = pad.source;
    std::vector<std::string> rest;
    const auto add = [&](const std::string& node) {
        if (pad.list.find("node:" + node) == nullptr) rest.push_back(node);
    };
    for (const Cast::Producer& producer : source.cast.producers) add(producer.node);
    for (const auto* nodes :
         {&source.cast.brokers, &source.cast.controllers, &source.cast.services})
        std::ranges::for_each(*nodes, add);
    for (const Cast::Reader& reader : source.cast.readers)
        std::ranges::for_each(reader.members, add);
    line.width = std::min(line.width, 160.0 * static_cast<double>(rest.size()));
    draw_chips(pad, line, rest);
}

double draw_layer_menu(Pad& pad, Rect area) {
    Size pitch{188, 38};
    std::vector<Layer> layers;
    for (std::size_t i = 0; i < std::size(scenario::layer_words); ++i)
        if (applies(static_cast<Layer>(i), pad.source)) layers.push_back(static_cast<Layer>(i));
    const double columns = std::clamp(std::floor((area.width - 14) / pitch.width), 2.0, 6.0);
    const double rows = std::ceil(static_cast<double>(layers.size()) / columns);
    if (rows > 9) pitch.height = 34;  // so that it fits on a phone
    const Rect menu{area.x, area.y, columns * pitch.width + 14, rows * pitch.height + 14};
    pad.begin(EntityKind::mark, "mark:layers", menu, pad.say("Layers"),
              pad.say("Choose what the stage shows."));
    pad.sketch.box(menu, 12, {pad.theme.frame}, {pad.theme.ink, 1.5});
    for (double i = 0; const Layer layer : layers) {
        pad.button({menu.x + 10 + std::fmod(i, columns) * pitch.width,
                    menu.y + 10 + std::floor(i / columns) * pitch.height, pitch.width - 6,
                    pitch.height - 6},
                   {fmt::format("{}:{}", pad.shows(layer) ? "hide" : "show",
                                scenario::layer_words[std::to_underlying(layer)]),
                    std::string(title_of(layer).in(pad.source.language)), Icon::none,
                    pad.shows(layer) ? Button::Look::chosen : Button::Look::plain});
        ++i;
    }
    return menu.bottom();
}

}  // namespace brokerscope::sim::stage
