#include "sim/tell/scene/stage.h"

#include "sim/tell/scene/harm_marks.h"
#include "sim/tell/scene/record_keys.h"
#include "sim/tell/scene/stage_parts.h"
#include "sim/tell/scene/text_metrics.h"
#include "sim/tell/scene/timeline.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scene {

const NodeView* StageParts::node(std::string_view id) const {
    const trace::Name* name = moment.view.names().find(id);
    return name == nullptr ? nullptr : moment.view.node(*name);
}

const StageDetails& StageParts::details() const {
    static const StageDetails none;
    return look.keys != nullptr ? look.keys->details : none;
}

std::string StageParts::fill(Bilingual words, std::initializer_list<std::string> values) const {
    std::string_view pattern = say(words);
    std::string out;
    for (const std::string& value : values) {
        const std::size_t at = pattern.find("{}");
        if (at == std::string_view::npos) break;
        out.append(pattern.substr(0, at)).append(value);
        pattern.remove_prefix(at + 2);
    }
    return out.append(pattern);
}

void StageParts::cell(Rect rect, std::string_view label, Brush fill, Pen pen,
                      std::string_view widest) {
    draw_card_shape(sketch, rect, fill, pen);
    const Colour ground = fill.colour.alpha == 0 ? theme().panel : fill.colour;
    const double room = rect.height * 0.62;
    TextStyle style = centred(bold(small(ink_on(ground, theme()))));
    if (ground == theme().harm_tint) style.colour = theme().violation;
    if (room > layout.small) style.size = std::min(room, layout.text);
    if (widest.empty()) widest = label;
    // A long number is smaller rather than cut, and gives up its # last.
    const double least = layout.small * 0.82;
    const bool has_sign =
        text_width(numbered(widest), {.size = least, .bold = true}) <= rect.width - 2;
    const std::string longest = has_sign ? numbered(widest) : std::string(widest);
    for (const double size : {layout.small, least})
        if (text_width(longest, style) > rect.width - 2) style.size = std::min(style.size, size);
    sketch.text(rect.inset(1), has_sign ? numbered(label) : std::string(label), style);
}

void StageParts::mark_key(Rect cell, const std::optional<RecordId>& record) {
    if (look.keys == nullptr || !record) return;
    const auto use = look.keys->records.find(*record);
    if (use != look.keys->records.end()) draw_key(sketch, cell, use->second.key, theme());
}

Colour StageParts::node_card(Rect rect, bool down, bool waits) {
    const Colour ground = down ? theme().frame : theme().panel;
    const Pen edge = down || waits ? Pen{theme().edge, line() * 1.1, Dash::dashed}
                                   : Pen{theme().link, line() * 0.8};
    sketch.box(rect, std::min(layout.small * 0.9, rect.height * 0.3), {ground}, edge);
    return ground;
}

TextStyle StageParts::shrunk(std::string_view text, TextStyle style, double width) const {
    constexpr double smallest = 0.8;
    const double wanted = text_width(text, style);
    if (wanted > width) style.size *= std::max((width - 0.1) / wanted, smallest);
    return style;
}

void StageParts::plate(Rect rect, std::string_view text, const TextStyle& style, bool hatched,
                       Colour ground) {
    const std::string shown = fit(text, style, rect.width);
    if (shown.empty()) return;
    const double width = text_width(shown, style);
    const double x = style.align == Align::right    ? rect.right() - width
                     : style.align == Align::centre ? rect.centre().x - width / 2
                                                    : rect.x;
    if (hatched) sketch.box(Rect{x, rect.y, width, rect.height}.inset(-2), 3, {ground});
    sketch.text(rect, shown, style);
}

std::string state_within(const StageParts& parts, const NodeView* node, const TextStyle& style,
                         double width) {
    std::string state = state_in_words(parts, node);
    if (node == nullptr || text_width(state, style) <= width) return state;
    switch (node->state) {
        case ProcessState::unknown:
        case ProcessState::up: return state;
        case ProcessState::paused: return std::string(parts.say({"paused", "暂停"}));
        case ProcessState::stopped: return std::string(parts.say({"stopped", "停止"}));
        case ProcessState::crashed:
            return std::string(node->power_lost ? parts.say({"no power", "断电"})
                                                : parts.say({"crashed", "宕机"}));
    }
    return state;
}

std::string isolation_in_words(const StageParts& parts, std::string_view node) {
    if (!parts.barriers.is_isolated(node)) return {};
    return std::string(parts.say({", isolated", "，网络已断开"}));
}

void draw_isolation(StageParts& parts, const StagePlace& place) {
    if (!parts.barriers.is_isolated(place.node)) return;
    const double small = parts.layout.small;
    const double out = small * (parts.layout.tiles ? 0.25 : 0.45);
    parts.sketch.box(place.rect.inset(-out), 2 * out, {},
                     {parts.theme().ink, parts.line() * 1.6, Dash::dashed});
}

std::string state_in_words(const StageParts& parts, const NodeView* node) {
    const auto since = [&](Bilingual words) {
        return parts.fill(words, {clock_text(node->since)});
    };
    if (node == nullptr) return std::string(parts.say({"not started", "尚未启动"}));
    switch (node->state) {
        case ProcessState::unknown: return {};
        case ProcessState::up:
            if (node->gave_up) return std::string(parts.say({"gave up", "已自行停止"}));
            if (node->registered && node->fenced)
                return std::string(parts.say({"fenced", "被屏蔽（fenced）"}));
            return std::string(parts.say({"up", "运行中"}));
        case ProcessState::paused: return since({"paused since {}", "自 {} 暂停"});
        case ProcessState::stopped: return since({"stopped at {}", "于 {} 停止"});
        case ProcessState::crashed:
            return node->power_lost ? since({"no power since {}", "自 {} 断电"})
                                    : since({"crashed at {}", "于 {} 宕机"});
    }
    return {};
}

namespace {

/// Is this entity among those a lesson or a person points at? A partition means its replicas.
bool is_meant(const std::set<std::string, std::less<>>& ids, const Entity& entity) {
    if (ids.contains(entity.id)) return true;
    if (entity.kind != EntityKind::replica) return false;
    const std::string_view replica = std::string_view(entity.id).substr(8);
    return ids.contains(fmt::format("partition:{}", replica.substr(0, replica.find('@'))));
}

/// The leader's, or the longest if there is no leader.
bool is_main_replica(const StageParts& parts, const Entity& entity) {
    return std::ranges::any_of(parts.moment.view.partitions(), [&](const PartitionView& one) {
        const ReplicaView* log = parts.moment.view.log_of(one.partition);
        return log != nullptr &&
               entity.id == fmt::format("replica:{}/{}@{}", parts.name(one.partition.topic),
                                        one.partition.index, parts.name(log->node));
    });
}

/// The items from `first` on are a record's ring. The signs of harm follow the cards of its row and
/// belong to no entity; they have to stay on top.
void move_below_signs(std::vector<Item>& items, std::size_t first) {
    const auto ring = items.begin() + static_cast<std::ptrdiff_t>(first);
    if (ring == items.end()) return;
    const auto card = std::ranges::find(items.begin(), ring, ring->entity, &Item::entity);
    std::ranges::rotate(std::ranges::find(card, ring, -1, &Item::entity), ring, items.end());
}

}  // namespace

void draw_rings(StageParts& parts) {
    const auto ring = [&](const Entity& entity, Emphasis why) {
        const auto [out, pen, outline] = ring_of(why, parts.theme(), parts.line());
        Rect rect = entity.bounds.inset(-out * parts.layout.scale);
        if (entity.kind == EntityKind::node && why == Emphasis::focus)
            rect = entity.bounds.inset(-1);
        // Above a replica's row stands its broker's name, and at its foot the offsets.
        if (entity.kind == EntityKind::replica) {
            rect.y = entity.bounds.y + pen.width / 2;
            rect.height = entity.bounds.height + 1;
            rect.x -= pen.width / 2;
            rect.width += pen.width;
        }
        for (const Pen& stroke : {outline, pen}) {
            if (stroke.colour == transparent) continue;
            if (entity.kind == EntityKind::message)
                parts.sketch.ellipse(rect, {}, stroke);
            else
                parts.sketch.box(rect,
                                 (entity.kind == EntityKind::node ? 13 : 6) * parts.layout.scale,
                                 {}, stroke);
        }
    };
    const Look& look = parts.look;
    const std::size_t count = parts.list.entities.size();
    for (std::size_t i = 0; i < count; ++i) {
        const Entity& entity = parts.list.entities[i];
        parts.sketch.belong(static_cast<EntityIndex>(i));
        if (is_meant(look.lit, entity)) ring(entity, Emphasis::lit);
        // One ring is enough to point at a partition.
        if (look.focus.contains(entity.id) ||
            (is_meant(look.focus, entity) && is_main_replica(parts, entity))) {
            const std::size_t first = parts.list.items.size();
            ring(entity, Emphasis::focus);
            if (entity.kind == EntityKind::record) move_below_signs(parts.list.items, first);
        }
        if (is_meant(look.selected, entity)) ring(entity, Emphasis::selected);
    }
    parts.sketch.end();
}

DrawList stage(const Moment& moment, const Look& look) {
    DrawList list;
    list.size = look.size;
    list.ground = look.theme.ground;
    const StageLayout layout = stage_layout(moment.scenario, look.size, look.theme);
    StageParts parts{
        moment, look,        layout, RecordLabels(moment), Barriers(moment), DiskSigns(moment),
        list,   Sketch(list)};
    draw_client_headings(parts);
    draw_links(parts);
    draw_controllers(parts);
    draw_brokers(parts);
    draw_clients(parts);
    draw_calls(parts);
    draw_score(parts);
    draw_legend(parts);
    draw_flights(parts);
    draw_rings(parts);
    return list;
}

}  // namespace brokerscope::sim::scene
