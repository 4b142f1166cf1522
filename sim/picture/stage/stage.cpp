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

namespace brokerscope::sim::stage {
namespace {

constexpr double rebalance_line = 24;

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
    if (!latest) return;
    const std::string headline = latest->headline(pad.source);
    const std::string detail = latest->detail(pad.source);
    pad.begin(EntityKind::mark, "mark:rebalance", line, headline, detail);
    if (!latest->is_over) pad.sketch.box(line, 8, {pad.theme.attention_tint});
    pad.write({line.x + 6, line.y, line.width - 12, line.height},
              {headline + ' ' + detail, latest->is_over ? detail : headline},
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

/// Cards keep their size while the cluster changes, so a crowded board turns to bars instead.
void draw_live(Pad& pad, Size size, const Options& options) {
    const bool is_upright = size.height == 0;
    const Reserved reserved{.in_producer = send_height, .above_clients = 30};
    Board board = fill_board(pad, reserved);
    const double side = is_upright ? 12 : 24;
    const double headline = headline_height(options, size.width);
    const double top = headline + (is_upright ? 0 : options.live->room_above);
    const Rect area{side, top, size.width - 2 * side,
                    is_upright ? least_size(pad, board, true).height + 16 : size.height - top};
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
    // On a phone, it would be too far from its button, so the sandbox draws it there.
    if (options.is_menu_open && !is_upright) draw_layer_menu(pad, area);
}

/// The width from which on a picture gets larger cards instead of more of them.
double ample_width(const scene::Look& look, bool has_details, bool has_tools) {
    const bool is_half = look.size.width < look.size.height * 1.7;
    if (look.theme.name == "projector") return is_half ? 660 : 1080;
    if (!is_half) return has_details ? 1250 : 1060;
    return !has_tools || look.places > 0 ? 740 : 1000;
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
    if (options.program != nullptr)
        return draw_tested_program(*options.program, moment.time, look, options.has_controls);
    const Source source(moment, look, options);
    scene::DrawList list{.ground = look.theme.ground};
    Pad pad(list, look.theme, source);
    if (source.is_live) {
        draw_live(pad, look.size, options);
        return list;
    }
    std::vector<Leg> flow;
    if (source.shows(Layer::flow) && !source.emphasis.zoom) flow = flow_of(pad);
    const bool is_close_up = !flow.empty() || has_close_up(source);
    Board board = is_close_up ? Board{} : fill_board(pad);
    const Size size{std::max(look.size.width, 20.0), std::max(look.size.height, 20.0)};
    const bool has_tools = !tools_of(options).empty();
    // The flow has its own counts.
    const bool is_bare = !flow.empty() && !has_tools && !options.scores &&
                         !(options.has_controls && options.offers_layers);
    const double headline = is_bare ? 2 : headline_height(options, size.width);
    const double chips = has_tools ? 33 : 0;
    const double footline =
        options.scores && (may_rebalance(source) || !options.steps.empty()) ? rebalance_line : 0;
    const Size margins{20, headline + footline + 6};
    const auto fit = [&](Size into) {
        return std::min(size.width / (into.width + margins.width),
                        size.height / (into.height + margins.height));
    };
    // In a wide picture, the lane above stacked replicas has room next to the score.
    const double lift = board.form == Board::Form::stacked && size.width > size.height * 3 &&
                                !has_tools && !options.scores
                            ? 24
                            : 0;
    double level =
        fit(is_close_up ? close_up_least : least_size(pad, board, false, {.above_clients = lift}));
    if (!flow.empty()) {
        const auto [across, down] = least_sizes(flow);
        level = std::max(fit({across.width, across.height + chips}),
                         fit({down.width, down.height + chips}));
    }
    const double upright = is_close_up || level >= 1 ? 0 : fit(least_size(pad, board, true));
    const Size ample{ample_width(look, pad.shows(Layer::leaders) || !flow.empty(), has_tools), 300};
    const double factor = std::min(std::max(level, upright), std::max(fit(ample), 1.0));
    list.size = {size.width / factor, size.height / factor};
    const double side = list.size.width >= 1100 ? 24 : margins.width / 2;
    const Rect area{side, headline, list.size.width - 2 * side, list.size.height - margins.height};
    if (!flow.empty()) {
        draw_flow(pad, std::move(flow), {area.x, area.y, area.width, area.height - chips});
        if (has_tools) draw_other_nodes(pad, {area.x, area.bottom() - 25, area.width, 25});
    } else if (!draw_close_up(pad, area)) {
        if (upright > level)
            lay_out_upright(pad, board, area);
        else
            lay_out(pad, board, {area.x, area.y - lift, area.width, area.height + lift},
                    {.above_clients = lift});
        draw_board(pad, board);
    }
    draw_rings(pad, look);
    if (const Rect foot{side, area.bottom() + 4, area.width, footline};
        footline > 0 && (options.is_at_rest || !draw_step(pad, foot, options)))
        draw_rebalance(pad, foot);
    if (!is_bare)
        draw_headline(pad, {side, 0, area.width, headline}, options,
                      count_harm(moment.harms, source.now()), source.all_topics());
    if (options.has_controls && options.is_menu_open) draw_layer_menu(pad, area);
    list = scene::scaled(std::move(list), factor);
    list.size = look.size;
    return list;
}

}  // namespace brokerscope::sim::stage
