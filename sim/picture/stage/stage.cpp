#include "sim/picture/stage/stage.h"

#include "core/base/assert.h"
#include "sim/judge/view/history/history_writer.h"
#include "sim/judge/view/records/harm.h"
#include "sim/picture/stage/board/board.h"
#include "sim/picture/stage/close_ups/close_ups.h"
#include "sim/picture/stage/flow/flow.h"
#include "sim/picture/stage/headline.h"
#include "sim/picture/stage/rebalance.h"
#include "sim/picture/stage/tested_program.h"
#include "sim/scenario/transactions.h"

#include <cmath>

namespace brokerscope::sim::stage {
namespace {

constexpr double rebalance_line = 24;
constexpr double bare_headline = 2;
constexpr double phone_height = 520;

/// The line stays reserved between rebalances, so that the board does not move.
bool may_rebalance(const Source& source) {
    return std::ranges::any_of(source.scenario.clients, [&](const scenario::Client& client) {
        return client.consumer && !client.consumer->is_share &&
               !client.consumer->subscribe.empty() && !source.cast.left_out.contains(client.id);
    });
}

void draw_rebalance(Pad& pad, Rect line) {
    const std::optional<GroupRebalance> latest =
        pad.shows(Layer::causes) ? latest_rebalance(pad.source) : std::nullopt;
    if (!latest || (pad.source.emphasis.is_opening() && latest->is_over &&
                    std::ranges::none_of(latest->handovers, &GroupRebalance::Handover::has_moved)))
        return;
    const std::string headline = latest->headline(pad.source);
    const std::string detail = latest->detail(pad.source);
    pad.begin(EntityKind::mark, "mark:rebalance", line, headline, detail);
    if (!latest->is_over) pad.sketch.box(line, 8, {pad.theme.attention_tint});
    pad.write({line.x + 6, line.y, line.width - 12, line.height},
              {headline + ' ' + detail, latest->is_over ? detail : headline,
               latest->is_over ? pad.say("Rebalance done") : pad.say("Rebalancing")},
              latest->is_over ? pad.quiet(14, Align::centre) : pad.plain(14, Align::centre));
    pad.sketch.end();
}

/// False: no step has happened yet.
bool draw_step(Pad& pad, Rect line, const Options& options) {
    const auto next = std::ranges::upper_bound(options.steps, pad.source.now(), {},
                                               [](const auto& step) { return step.first; });
    if (next == options.steps.begin()) return false;
    const std::string& text = std::prev(next)->second;
    const double width = std::min(text_width(text, pad.bold(15)) + 28, line.width);
    const Rect place{line.centre().x - (width / 2), line.y, width, line.height};
    pad.begin(EntityKind::mark, "mark:step", place, text, {});
    pad.sketch.box(place, 8, {pad.theme.attention_tint}, {pad.theme.attention, 2});
    pad.write({place.x + 6, place.y, place.width - 12, place.height}, {text},
              pad.bold(15, Align::centre));
    pad.sketch.end();
    return true;
}

void draw_footline(Pad& pad, Rect line, const Options& options) {
    if (options.is_at_rest || !draw_step(pad, line, options)) draw_rebalance(pad, line);
}

/// Around what the user has selected, and what belongs to the record that is followed.
void draw_rings(Pad& pad, const scene::Look& look) {
    for (std::size_t i = 0; i < pad.list.entities.size(); ++i) {
        const scene::Entity& entity = pad.list.entities[i];
        pad.sketch.belong(static_cast<scene::EntityIndex>(i));
        for (const auto& [ids, why] : {std::pair(&look.lit, scene::Emphasis::lit),
                                       {&look.selected, scene::Emphasis::selected}}) {
            if (!ids->contains(entity.id)) continue;
            const scene::Ring ring = scene::ring_of(why, pad.theme, 1.5);
            pad.sketch.box(entity.bounds.inset(-ring.out), entity.kind == EntityKind::node ? 13 : 6,
                           {}, ring.pen);
        }
    }
    pad.sketch.end();
}

constexpr double send_height = 38;

void draw_send_buttons(Pad& pad, const Board& board) {
    for (const Box& box : board.producers) {
        if (box.foot == 0) continue;
        const Rect place{box.rect.x + 8, box.rect.bottom() - send_height, box.rect.width - 16, 32};
        const std::string name = pad.say("Send a record");
        if (const std::string condition = pad.source.condition(box.node); !condition.empty())
            pad.centered_badge(place.centre(), 140, {condition});
        else if (!pad.source.emphasis.tool)
            pad.button(place, {.id = "send:" + box.node,
                               .text = place.width > 104 ? name : pad.say("Send"),
                               .name = name});
    }
}

/// The sandbox's stage is scaled by its window alone, so that it stands still while it plays.
double live_scale(const scene::Look& look) {
    const auto fit = [&](Size into) {
        return std::min(look.size.width / into.width, look.size.height / into.height);
    };
    if (look.size.height == 0) return std::clamp(look.size.width / 430, 0.1, 1.0);
    const double most = std::max(fit({1140, 366}), 0.1);
    return look.theme.name == "projector" ? most : std::min(most, std::max(fit({1480, 600}), 1.0));
}

/// Cards keep their size while the cluster changes, so a crowded board turns to bars instead.
/// Returns the factor by which the picture must be scaled.
double draw_live(Pad& pad, const scene::Look& look, const Options& options) {
    const double factor = live_scale(look);
    const Size size{std::max(look.size.width / factor, 430.0), look.size.height / factor};
    const bool is_upright = size.height == 0;
    const Reserved reserved{.in_producer = send_height, .above_clients = 30};
    Board board = fill_board(pad, reserved);
    const double side = is_upright ? 12 : 24;
    const double headline = headline_height(options, size.width);
    const Rect area{side, headline, size.width - 2 * side,
                    is_upright ? least_size(pad, board, true).height + 16 : size.height - headline};
    pad.list.size = {size.width, area.bottom()};
    if (!draw_close_up(pad, area)) {
        if (is_upright)
            lay_out_upright(pad, board, area);
        else
            lay_out(pad, board, area, reserved);
        draw_board(pad, board);
        draw_send_buttons(pad, board);
        if (pad.source.emphasis.zoom)
            pad.button(is_upright ? Rect{area.right() - 110, board.logs.bottom(), 110, 29}
                                  : Rect{board.labels.x, board.labels.y - 34, 110, 30},
                       {"zoom-out", pad.say("All partitions")});
    }
    draw_headline(pad, {side, 0, area.width, headline}, options, {}, {});
    if (!options.is_menu_open) return factor;
    const double menu_end = draw_layer_menu(pad, area);
    if (is_upright) pad.list.size.height = std::max(area.bottom(), menu_end);
    return factor;
}

/// A board that would leave much of `area` empty is drawn larger. Pre: nothing is drawn yet.
void draw_grown(Pad& pad, Board& board, Rect area, double lift) {
    const Size least = least_size(pad, board, false);
    const auto columns = static_cast<double>(board.columns.size());
    const double width =
        std::max(least.width + 110, board.form == Board::Form::grid ? 480 + (200 * columns) : 780);
    // Disks and long logs have better uses for the room.
    const bool may_grow = (pad.source.emphasis.has_problem || pad.source.has_few_records()) &&
                          !pad.shows(Layer::disks);
    // `least` lets many consumers become small tiles, but a tile has no code.
    const double code = pad.shows(Layer::consumer_code)
                            ? least_height(pad, board.consumers, Code::consumer_width)
                            : 0;
    const double height = std::max({least.height * 1.15, code, 340.0});
    const double growth =
        std::clamp(std::min(area.width / width, area.height / height), 1.0, may_grow ? 1.5 : 1.0);
    const Size whole = pad.list.size;
    pad.list.size = {whole.width / growth, whole.height / growth};
    lay_out(pad, board,
            {area.x / growth, area.y / growth, area.width / growth, area.height / growth},
            {.above_clients = lift});
    draw_board(pad, board);
    pad.list = scene::scaled(std::move(pad.list), growth);
    pad.list.size = whole;
}

/// The width from which on a picture gets larger cards instead of more of them.
double ample_width(const scene::Look& look, bool has_details, bool has_tools) {
    const bool is_half = look.size.width < look.size.height * 1.7;
    if (look.theme.name == "projector") return is_half ? 660 : 1080;
    if (!is_half) return has_details ? 1250 : 1060;
    return !has_tools || look.places > 0 ? 740 : 1000;
}

/// The size of a recording's picture, and what surrounds its board before that is scaled.
struct Frame {
    Size size;
    double factor = 1;
    bool is_upright = false;
    double headline = 0, footline = 0;
    double chips = 0;  ///< below a flow, for the nodes that it leaves out
    double lift = 0;
    /// A challenge's tools must stay large enough for a finger, however small the board gets.
    bool keeps_headline = false;
};

Frame frame_for(const Pad& pad, const Board& board, const std::vector<Leg>& flow,
                const scene::Look& look, const Options& options) {
    const bool is_close_up = !flow.empty() || has_close_up(pad.source);
    const bool has_tools = !tools_of(options).empty();
    const Size size{std::max(look.size.width, 20.0),
                    look.size.height == 0 ? 1e6 : std::max(look.size.height, 20.0)};
    // The flow has its own counts.
    const bool is_bare = !flow.empty() && !has_tools && !options.scores &&
                         !(options.has_controls && options.offers_layers);
    const bool has_footline =
        options.scores && (may_rebalance(pad.source) || !options.steps.empty());
    // In a wide picture, the lane above stacked replicas has room next to the score.
    const bool lifts = board.form == Board::Form::stacked && size.width > size.height * 3 &&
                       !has_tools && !options.scores;
    Frame frame{.size = size,
                .headline = is_bare ? bare_headline : headline_height(options, size.width),
                .footline = has_footline ? rebalance_line : 0,
                .chips = has_tools ? 33.0 : 0,
                .lift = lifts ? 24.0 : 0};
    const Size margins{20, frame.headline + frame.footline + 6};
    const auto fit = [&](Size into) {
        return std::min(size.width / (into.width + margins.width),
                        size.height / (into.height + margins.height));
    };
    Size least = close_up_least;
    if (!flow.empty()) {
        auto shapes = least_sizes(flow);
        for (Size& shape : shapes) shape.height += frame.chips;
        least = std::ranges::max(shapes, {}, fit);
    } else if (!is_close_up) {
        least = least_size(pad, board, false, {.above_clients = frame.lift});
        const Size upright = fit(least) >= 1 ? least : least_size(pad, board, true);
        frame.is_upright = fit(upright) > fit(least);
        if (frame.is_upright) least = upright;
    }
    const Size ample{ample_width(look, pad.shows(Layer::leaders) || !flow.empty(), has_tools), 300};
    frame.factor = std::min(fit(least), std::max(fit(ample), 1.0));
    frame.keeps_headline = has_tools && !options.scores && frame.factor < 0.8;
    if (frame.keeps_headline) {
        const double room = std::max(size.height - frame.headline, size.height / 2);
        frame.factor = std::min(frame.factor, room / (least.height + 6));
        frame.headline = (size.height - room) / frame.factor;
    }
    // In steps, so that the page below it does not move with every line.
    if (constexpr double step = 80; look.size.height == 0)
        frame.size.height = std::max(
            step * std::ceil((least.height + margins.height) * frame.factor / step), phone_height);
    return frame;
}

}  // namespace

Layers layers_for(const scenario::Scenario& scenario) {
    Layers layers{Layer::replicas, Layer::buffers, Layer::acks,   Layer::requests,
                  Layer::causes,   Layer::score,   Layer::leaders};
    std::int64_t partitions = 0;
    for (const scenario::Topic& topic : scenario.cluster.topics)
        partitions += topic.partitions_max();
    std::set<std::string> readers;
    std::int64_t consumers = 0;
    for (const scenario::Client& client : scenario.clients)
        if (client.consumer) {
            readers.insert(reader_name(client));
            ++consumers;
        }
    layers.set(Layer::watermarks, partitions <= 3);
    // Where members share partitions, who owns what says more than what each has in hand.
    layers.set(Layer::effects,
               partitions <= 1 || consumers == std::ssize(readers) || consumers > partitions + 4);
    layers.set(Layer::transactions, scenario::has_transactions(scenario));
    layers.set(Layer::disks, std::ranges::any_of(scenario.faults, [](const scenario::Fault& fault) {
                   return std::holds_alternative<scenario::PowerLoss>(fault.action.what);
               }));
    return layers;
}

std::size_t places_for_all(const scene::Moment& moment) {
    std::map<trace::Partition, std::int64_t> lost;
    for (const Harm& harm : moment.harms)
        if (harm.kind == Harm::Kind::lost && harm.holds_at(moment.view.last_event()))
            ++lost[harm.partition];
    std::int64_t most = 0;
    for (const ReplicaView& log : moment.view.replicas())
        if (!moment.view.names().text(log.partition.topic).starts_with("__"))
            most = std::max(most, log.log_end.value +
                                      (log.role == ReplicaRole::leader ? lost[log.partition] : 0));
    return static_cast<std::size_t>(most);
}

scene::DrawList draw(const scene::Moment& moment, const scene::Look& look, const Options& options) {
    ASSERT(moment.history != nullptr, "the stage needs a moment with a history");
    if (options.program != nullptr) {
        scene::Look sized = look;
        if (sized.size.height == 0) sized.size.height = phone_height;
        return draw_tested_program(*options.program, moment.time, sized, options.has_controls);
    }
    const Source source(moment, look, options);
    scene::DrawList list{.ground = look.theme.ground};
    Pad pad(list, look.theme, source);
    if (source.is_live) {
        const double factor = draw_live(pad, look, options);
        return scene::scaled(std::move(list), factor);
    }
    std::vector<Leg> flow;
    if (source.shows(Layer::flow) && !source.emphasis.zoom) flow = flow_of(pad);
    Board board = !flow.empty() || has_close_up(source) ? Board{} : fill_board(pad);
    const Frame frame = frame_for(pad, board, flow, look, options);
    list.size = {frame.size.width / frame.factor, frame.size.height / frame.factor};
    const double side = list.size.width >= 1100 ? 24 : 10;
    const Rect area{side, frame.headline, list.size.width - 2 * side,
                    list.size.height - frame.headline - frame.footline - 6};
    if (!flow.empty()) {
        draw_flow(pad, std::move(flow), {area.x, area.y, area.width, area.height - frame.chips});
        if (frame.chips > 0) draw_other_nodes(pad, {area.x, area.bottom() - 25, area.width, 25});
    } else if (frame.is_upright) {
        lay_out_upright(pad, board, area);
        draw_board(pad, board);
    } else if (!draw_close_up(pad, area)) {
        draw_grown(pad, board, {area.x, area.y - frame.lift, area.width, area.height + frame.lift},
                   frame.lift);
    }
    draw_rings(pad, look);
    if (frame.footline > 0)
        draw_footline(pad, {side, area.bottom() + 4, area.width, frame.footline}, options);
    const double first = frame.keeps_headline ? frame.factor : 1;
    if (frame.keeps_headline) list = scene::scaled(std::move(list), first);
    const Rect below{area.x * first, area.y * first, area.width * first, area.height * first};
    if (frame.headline > bare_headline)
        draw_headline(pad, {below.x, 0, below.width, below.y}, options,
                      count_harm(moment.harms, source.now()), source.all_topics());
    if (options.has_controls && options.is_menu_open) draw_layer_menu(pad, below);
    if (!frame.keeps_headline) list = scene::scaled(std::move(list), frame.factor);
    list.size = frame.size;
    return list;
}

}  // namespace brokerscope::sim::stage
