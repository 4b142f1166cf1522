#include "sim/picture/stage/board/boxes.h"

#include "sim/picture/stage/blockage.h"
#include "sim/picture/stage/rebalance.h"

#include <cmath>
#include <numeric>
#include <ranges>

namespace brokerscope::sim::stage {
namespace {

constexpr double box_header = 28;
constexpr double box_gap = 7;
constexpr double frame_header = 24;
constexpr double shelf_line = 19;
/// From this width on, a shelf has its title on the left of its cards.
constexpr double inline_width = 270;

TextStyle style_of(const Pad& pad, const Shelf& shelf) {
    return shelf.tone == Shelf::Tone::harm     ? pad.harmful()
           : shelf.tone == Shelf::Tone::strong ? pad.bold(14)
                                               : pad.quiet();
}

/// An error code that is wider than its box breaks after an underscore.
std::vector<std::string> title_lines(const Pad& pad, const Shelf& shelf, double width) {
    TextStyle style = style_of(pad, shelf);
    style.size = 13;
    if (text_width(shelf.title, style) <= width) return {shelf.title};
    std::string spaced;
    for (const char sign : shelf.title)
        spaced += sign == '_' ? std::string("_ ") : std::string(1, sign);
    std::vector<std::string> lines = scene::wrap(spaced, style, width, 4);
    for (std::string& line : lines)
        for (auto at = line.find("_ "); at != std::string::npos; at = line.find("_ "))
            line.erase(at + 1, 1);
    return lines;
}

/// Where a shelf's cards are, relative to its top left corner.
struct ShelfPlan {
    ShelfPlan(const Pad& pad, const Shelf& shelf, double width)
        : card(width < (pad.source.is_live                 ? 180
                        : pad.source.prefers_large_cards() ? 110
                                                           : inline_width)
                   ? Size{27, 30}
               : pad.shows_keys() || (pad.source.emphasis.has_problem && width >= 240 &&
                                      shelf.tone == Shelf::Tone::strong)
                   ? Size{40, Pad::two_lines}
                   : Size{32, 36}) {
        constexpr double title_width = 104;
        for (const Card& one : shelf.cards)
            card.width = std::max(card.width, std::ceil(pad.card_width(one.record)));
        const bool is_inline = shelf.rows > 0 && width >= inline_width;
        lines = title_lines(pad, shelf, is_inline ? title_width - 4 : width);
        const double text = shelf_line * static_cast<double>(lines.size());
        // The ring around a problem's record must not cover the title.
        const double gap = pad.source.emphasis.has_problem ? 6 : 1;
        first = is_inline ? Point{title_width, 3} : Point{0, text + gap};
        columns = static_cast<std::size_t>(std::max((width - first.x + 4) / (card.width + 4), 1.0));
        height = shelf.rows == 0 ? text : std::max(text, first.y + shelf.rows * pitch() + 2);
        if (shelf.code) height = shelf.code->height();
    }
    double pitch() const { return card.height + 4; }

    Size card;
    std::vector<std::string> lines;
    Point first;
    std::size_t columns = 1;
    double height = 0;
};

double inner_width(const Box& box, double width) {
    return width - (box.group != nullptr ? 30 : 20);
}

double height_of(const Pad& pad, const Box& box, double width) {
    double height = (box.node.empty() ? 5 : box_header) + box.foot + (box.shelves.empty() ? 0 : 3);
    for (const Shelf& shelf : box.shelves)
        height += ShelfPlan(pad, shelf, inner_width(box, width)).height;
    return height;
}

/// Sets each `rect`, from the top of `area`. Returns their height.
double stack(const Pad& pad, std::vector<Box>& boxes, Rect area) {
    double y = area.y;
    const Cast::Reader* group = nullptr;
    for (Box& box : boxes) {
        if (box.group != group)
            y += (group != nullptr ? 5 : 0) + (box.group != nullptr ? frame_header : 0);
        group = box.group;
        const double inset = group != nullptr ? 5 : 0;
        box.rect = {area.x + inset, y, area.width - 2 * inset, height_of(pad, box, area.width)};
        y = box.rect.bottom() + box_gap;
    }
    return y - area.y - box_gap + (group != nullptr ? 5 : 0);
}

/// Takes the cards of the least important shelves, or else those shelves. False: none is left.
bool give_way(std::vector<Box>& boxes, Shelf::Need up_to) {
    const auto rank = [](const Shelf& shelf) {
        return std::tuple(shelf.need, shelf.rows == 0, !shelf.cards.empty());
    };
    const Shelf* least = nullptr;
    for (const Box& box : boxes)
        for (const Shelf& shelf : box.shelves)
            if (least == nullptr || rank(shelf) < rank(*least)) least = &shelf;
    if (least == nullptr || least->need > up_to) return false;
    const auto lowest = rank(*least);
    for (Box& box : boxes) {
        const auto shelf = std::ranges::find(box.shelves, lowest, rank);
        if (shelf != box.shelves.end() && std::exchange(shelf->rows, 0) == 0)
            box.shelves.erase(shelf);
    }
    std::erase_if(boxes, [](const Box& box) { return box.node.empty() && box.shelves.empty(); });
    return true;
}

/// Adds rows, one shelf after the other, as long as `spare` lasts.
template <class Wants>
void grow(const Pad& pad, std::vector<Box>& boxes, double width, double spare, const Wants& wants) {
    for (bool has_grown = true; std::exchange(has_grown, false);)
        for (Box& box : boxes | std::views::reverse)
            for (Shelf& shelf : box.shelves) {
                const ShelfPlan plan(pad, shelf, inner_width(box, width));
                if (shelf.rows == 0 || plan.pitch() > spare || !wants(shelf, plan)) continue;
                ++shelf.rows;
                spare -= plan.pitch();
                has_grown = true;
            }
}

bool is_named(const Source& source, const Card& card) {
    return source.emphasis.records.contains(card.record) ||
           source.emphasis.records.contains(card.shown_as.value_or(card.record));
}

/// When a problem opens, its own records need only a few others beside them.
std::size_t places_wanted(const Pad& pad, const Shelf& shelf) {
    constexpr std::size_t others = 3;
    if (!pad.source.emphasis.is_opening()) return shelf.cards.size();
    const auto own = std::ranges::count_if(
        shelf.cards, [&](const Card& card) { return card.sign || is_named(pad.source, card); });
    return std::min(shelf.cards.size(), static_cast<std::size_t>(own) + others);
}

/// Too many for a column: each has only its name.
void tile(std::vector<Box>& boxes, Rect area) {
    const auto count = static_cast<double>(boxes.size());
    const double columns = std::ceil(count / std::max(std::floor(area.height / 26), 1.0));
    const double rows = std::ceil(count / columns);
    const Size pitch{(area.width + 3) / columns, std::min(area.height / rows, 34.0)};
    for (double i = 0; Box & box : boxes) {
        box.group = nullptr;
        box.foot = 0;
        box.rect = {area.x + std::floor(i / rows) * pitch.width,
                    area.y + std::fmod(i, rows) * pitch.height, std::max(pitch.width - 3, 1.0),
                    std::max(pitch.height - 3, 1.0)};
        ++i;
    }
}

void draw_shelf_cards(Pad& pad, const Shelf& shelf, const ShelfPlan& plan, Point corner) {
    const std::size_t places = plan.columns * static_cast<std::size_t>(shelf.rows);
    const std::int64_t total = std::max<std::int64_t>(shelf.total, std::ssize(shelf.cards));
    const bool is_cut = std::cmp_greater(total, std::min(places, shelf.cards.size())) && places > 1;
    const std::vector<Card> cards = cards_in_view(pad, shelf, places - (is_cut ? 1 : 0));
    const auto at = [&](std::size_t place) {
        const std::size_t row = place / plan.columns;
        return Rect{corner.x + static_cast<double>(place % plan.columns) * (plan.card.width + 4),
                    corner.y + static_cast<double>(row) * plan.pitch(), plan.card.width,
                    plan.card.height};
    };
    const std::size_t first = is_cut && !shelf.is_queue ? 1 : 0;
    if (const std::int64_t rest = total - std::ssize(cards); is_cut)
        pad.write(at(shelf.is_queue ? cards.size() : 0).inset(-3),
                  {fmt::format("+{}", rest),
                   rest < 1000 ? fmt::format("+{}", rest) : fmt::format("+{}k", rest / 1000)},
                  pad.quiet(14, Align::centre));
    for (std::size_t i = 0; i < cards.size(); ++i) pad.card(at(first + i), cards[i]);
}

double draw_shelf(Pad& pad, const Shelf& shelf, Rect area) {
    const ShelfPlan plan(pad, shelf, area.width);
    area.height = plan.height;
    // A box has one queue, whose title changes when it is full.
    const auto moving =
        pad.frame_part(area, sprite_id(!shelf.entity.empty() ? shelf.entity
                                       : shelf.is_queue      ? "queue"
                                                             : without_numbers(shelf.title)));
    // An empty tray only keeps its place, except where the user sends the records.
    if (shelf.is_queue && shelf.total == 0 && !pad.source.is_live) {
        if (!shelf.when_empty.empty())
            pad.write({area.x, area.y, area.width, shelf_line}, {shelf.when_empty}, pad.quiet());
        return area.bottom();
    }
    if (shelf.code) {
        draw_code(pad, *shelf.code, area);
        return area.bottom();
    }
    if (!shelf.entity.empty() && !pad.source.emphasis.is_aiming)
        pad.begin(shelf.entity.starts_with("effect:") ? EntityKind::effect : EntityKind::mark,
                  shelf.entity, area, shelf.title, shelf.title);
    if (const Rect tray{area.x - 5, area.y, area.width + 10, area.height - 2};
        shelf.is_queue && shelf.rows > 0) {
        pad.sketch.box(tray, 7, {pad.theme.track});
        if (shelf.fill > 0)
            pad.sketch.box({tray.x, tray.y, std::max(tray.width * shelf.fill, 14.0), tray.height},
                           7, {scene::faded(pad.theme.in_sync, 0.25)});
    }
    Rect line{area.x, area.y, plan.first.x > 0 ? plan.first.x - 4 : area.width, shelf_line};
    if (plan.first.x > 0)
        line.y += std::max(
            (plan.card.height + 6 - shelf_line * static_cast<double>(plan.lines.size())) / 2, 0.0);
    for (const std::string& text : plan.lines) {
        pad.write(line, {text}, style_of(pad, shelf));
        line.y += shelf_line;
    }
    pad.sketch.end();
    if (shelf.rows > 0)
        draw_shelf_cards(pad, shelf, plan, {area.x + plan.first.x, area.y + plan.first.y});
    return area.bottom();
}

void draw_box(Pad& pad, const Box& box) {
    const Rect& rect = box.rect;
    const auto moving = pad.frame(rect, sprite_id("node", box.node));
    Rect rest{rect.x + 10, rect.y + 5, rect.width - 20, 0};
    if (box.node.empty()) {
        pad.sketch.box(rect, 3, {pad.theme.panel}, {pad.theme.edge, 1.2});
        pad.sketch.box({rect.x, rect.y, 4, rect.height}, 2, {pad.theme.edge});
    } else {
        pad.node_card(rect, box.node);
        const double header = std::min(box_header, rect.height);
        const double inset = rect.width < 130 ? 5 : 10;
        // It tells whose cards have this color.
        if (box.icon == Icon::consumer && rect.width >= 130)
            pad.sketch.box({rect.x + 10, rect.y + header - 5, 17, 3}, 1,
                           {pad.member_style(box.node).fill}, pad.member_style(box.node).edge);
        pad.node_title({rect.x + inset, rect.y, rect.width - inset - 4, header}, box.node, box.icon,
                       box.foot == 0);
        rest.y = rect.y + header;
    }
    const bool is_gray = !box.node.empty() && !pad.source.condition(box.node).empty();
    for (const Shelf& shelf : box.shelves) {
        // The color of harm has too little contrast on gray.
        if (is_gray && shelf.tone == Shelf::Tone::harm)
            pad.sketch.box(
                {rest.x - 5, rest.y, rest.width + 10, ShelfPlan(pad, shelf, rest.width).height}, 7,
                {pad.theme.panel});
        rest.y = draw_shelf(pad, shelf, rest);
    }
}

}  // namespace

std::vector<Card> cards_in_view(const Pad& pad, const Shelf& shelf, std::size_t places) {
    const Source& source = pad.source;
    std::vector<std::size_t> order(shelf.cards.size());
    std::iota(order.begin(), order.end(), 0);
    if (!shelf.is_queue) std::ranges::reverse(order);
    std::ranges::stable_sort(order, {}, [&](std::size_t i) {
        const Card& card = shelf.cards[i];
        return std::pair(!is_named(source, card), !card.sign || source.is_live);
    });
    order.resize(std::min(order.size(), places));
    std::ranges::sort(order);
    std::vector<Card> cards;
    cards.reserve(order.size());
    for (const std::size_t i : order) cards.push_back(shelf.cards[i]);
    return cards;
}

double least_height(const Pad& pad, std::vector<Box> boxes, double width) {
    while (give_way(boxes, Shelf::Need::wanted)) continue;
    return stack(pad, boxes, {0, 0, width, 0});
}

void arrange(const Pad& pad, std::vector<Box>& boxes, Rect area, double middle, double height) {
    const auto is_overfull = [&](const Shelf& shelf, const ShelfPlan& plan) {
        // Of a great many, two rows say as much as ten.
        const bool is_bulk =
            std::cmp_greater(shelf.total, Shelf::cards_max) || shelf.need == Shelf::Need::optional;
        return plan.columns * static_cast<std::size_t>(shelf.rows) < places_wanted(pad, shelf) &&
               shelf.rows < (is_bulk ? 2 : 3);
    };
    // An empty tray keeps its height, so that the boxes stand still, unless records need it.
    const auto is_cramped = [&] {
        std::vector<Box> whole = boxes;
        grow(pad, whole, area.width, 1e6, is_overfull);
        return !pad.source.is_live && stack(pad, whole, area) > area.height + 0.5;
    };
    if (pad.source.emphasis.is_at_rest)
        for (Box& box : boxes) {
            std::erase_if(box.shelves,
                          [](const Shelf& one) { return one.is_queue && one.cards.empty(); });
            for (Shelf& shelf : box.shelves)
                if (shelf.cards.empty()) shelf.rows = 0;
        }
    if (is_cramped())
        for (Box& box : boxes)
            for (Shelf& shelf : box.shelves)
                if (shelf.is_queue && shelf.cards.empty())
                    shelf = {.title = shelf.title, .need = Shelf::Need::optional, .is_queue = true};
    while (is_cramped() && give_way(boxes, Shelf::Need::optional)) continue;
    while (stack(pad, boxes, area) > area.height + 0.5)
        if (!give_way(boxes, Shelf::Need::required)) return tile(boxes, area);
    grow(pad, boxes, area.width, area.height - stack(pad, boxes, area), is_overfull);
    grow(pad, boxes, area.width, std::min(height, area.height) - stack(pad, boxes, area),
         [](const Shelf& shelf, const ShelfPlan&) { return shelf.is_queue; });
    const double used = stack(pad, boxes, area);
    area.y = std::round(std::max(area.y, std::min(middle - used / 2, area.bottom() - used)));
    stack(pad, boxes, area);
}

void draw_group_frame(Pad& pad, const Cast::Reader& group, Rect frame, double header) {
    const GroupView* state = pad.source.group(group);
    const std::optional<GroupRebalance> rebalance = rebalance_of(pad.source, group);
    const bool is_rebalancing = rebalance && !rebalance->is_over;
    const auto blockage =
        pad.shows(Layer::causes) ? BlockageFinder(pad.source).of(group) : std::nullopt;
    const BlockageText blocked = blockage ? text_of(*blockage, pad.source) : BlockageText{};
    const Rect title{frame.x, frame.y, frame.width, header};
    const auto moving = pad.frame(frame, sprite_id("group", group.name));
    pad.sketch.begin(
        EntityKind::group, group.entity, pad.source.is_live ? frame : title, group.title,
        blockage         ? blocked.sentence()
        : is_rebalancing ? pad.say("rebalancing")
        : state == nullptr
            ? pad.say("no members yet")
            : pad.say("generation {}, members: {}", state->generation, state->members.size()));
    const bool is_marked = group.is_chosen && pad.source.cast.readers.size() > 1;
    pad.sketch.box(frame, 12, {pad.theme.frame},
                   {is_marked ? pad.theme.ink : pad.theme.edge, is_marked ? 2 : 1.2});
    const bool is_low = header <= frame_header;
    if (!is_low || !blockage)
        pad.write_name(title.inset(2), {is_rebalancing ? pad.say("Rebalancing") : group.title},
                       pad.bold(is_low ? 14 : 16, Align::centre));
    pad.centered_badge({frame.centre().x, is_low ? title.centre().y : frame.y - 1}, frame.width,
                       {blocked.sentence(), blocked.effect});
    pad.sketch.end();
}

void draw_boxes(Pad& pad, const std::vector<Box>& boxes) {
    for (std::size_t first = 0, end = 0; first < boxes.size(); first = end) {
        while (end < boxes.size() && boxes[end].group == boxes[first].group) ++end;
        if (const Rect& top = boxes[first].rect; boxes[first].group != nullptr)
            draw_group_frame(pad, *boxes[first].group,
                             {top.x - 5, top.y - frame_header, top.width + 10,
                              boxes[end - 1].rect.bottom() - top.y + frame_header + 5},
                             frame_header);
    }
    for (const Box& box : boxes) draw_box(pad, box);
}

}  // namespace brokerscope::sim::stage
