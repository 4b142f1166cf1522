// Where the stations of the flow stand, and how large their cards are. See flow.h.

#include "core/base/assert.h"
#include "sim/picture/stage/flow/flow.h"

#include <cmath>

namespace brokerscope::sim::stage {
namespace {

constexpr double flow_card_max = 72;
constexpr double flow_card_min = 32;
constexpr double flow_title = 32;
constexpr double flow_note = 22;
constexpr double flow_padding = 12;
constexpr double flow_offsets = 18;
constexpr double flow_member = 28;
constexpr double between_lines = 28;

/// The sizes of everything, for one width of a card.
struct FlowPlan {
    double card = flow_card_min;
    bool is_one_line = true;
    double width = 0;  ///< of the picture

    Size card_size() const { return {card, std::round(card * 1.1)}; }
    double pitch() const { return card + (card < 48 ? 5 : 9); }
    double between() const { return width < 600 ? 22 : 44; }
    bool shows_code(const Station& one) const { return one.code && !is_one_line && width >= 760; }
    /// A wide box has its note next to its title.
    bool has_note_line(const Station& one) const {
        return !one.note.empty() && (is_one_line || width < 600 || one.icon != Icon::none);
    }

    double width_for(std::size_t places) const {
        return (pitch() * static_cast<double>(places)) + card - pitch() + (2 * flow_padding);
    }
    double row_height(const Station& one) const {
        return card_size().height + (one.has_offsets ? flow_offsets : 0) + flow_padding;
    }
    double height_of(const Station& one) const {
        const double head = flow_title + 4 + (has_note_line(one) ? flow_note : 0);
        if (one.code && shows_code(one)) return head + one.code->height();
        if (one.nodes.size() > 1)
            return head + (flow_member * static_cast<double>(std::min(one.nodes.size(), 3UZ)));
        return head + (row_height(one) * static_cast<double>(one.rows.size()));
    }
    double height_of(const Leg& leg) const {
        return std::max(height_of(leg.actor), leg.store ? height_of(*leg.store) : 0);
    }

    /// Sets each `rect`, from the top left corner. Returns the size that they need.
    Size place(std::vector<Leg>& legs) const { return is_one_line ? across(legs) : down(legs); }

private:
    Size across(std::vector<Leg>& legs) const {
        constexpr double name_and_badge = 164;
        // The same with a topic as without, so that two such pictures line up.
        double height = flow_title + 4 + flow_note + card_size().height + flow_padding;
        for (const Leg& leg : legs) height = std::max(height, height_of(leg));
        double x = 0;
        for (Leg& leg : legs) {
            leg.actor.rect = {x, 0, std::max(width_for(leg.actor.places), name_and_badge), height};
            const Rect store{
                leg.actor.rect.right() + between(), 0,
                std::max(width_for(legs.back().store.value_or(leg.actor).places), name_and_badge),
                height};
            if (leg.store) leg.store->rect = store;
            x = store.right() + between();
        }
        return {x - between(), height};
    }

    Size down(std::vector<Leg>& legs) const {
        double left = width < 600 ? 108 : std::max(width_for(2), 180.0);
        std::size_t places = 1;
        for (const Leg& leg : legs) {
            if (shows_code(leg.actor)) left = std::max(left, Code::consumer_width + 12);
            if (leg.store) places = std::max(places, leg.store->places);
        }
        double y = 0;
        for (Leg& leg : legs) {
            // Without a store, the caller has the whole line for the calls that failed.
            leg.actor.rect = {0, y, leg.store ? left : width, height_of(leg)};
            if (leg.actor.rows.empty() && !shows_code(leg.actor)) {
                leg.actor.rect.height = height_of(leg.actor);
                leg.actor.rect.y += (height_of(leg) - leg.actor.rect.height) / 2;
            }
            if (leg.store)
                leg.store->rect = {left + between(), y, width - left - between(), height_of(leg)};
            y += height_of(leg) + between_lines;
        }
        return {left + between() + width_for(places), y - between_lines};
    }
};

/// One line reads best, so it is given up only for cards that would be small.
FlowPlan plan_for(std::vector<Leg>& legs, Size size, double least) {
    constexpr double comfortable = 40;
    const auto largest = [&](bool is_one_line) -> std::optional<FlowPlan> {
        for (FlowPlan plan{flow_card_max, is_one_line, size.width}; plan.card >= least;
             plan.card -= 2)
            if (const Size needed = plan.place(legs);
                needed.width <= size.width && needed.height <= size.height)
                return plan;
        return std::nullopt;
    };
    const std::optional<FlowPlan> across = largest(true);
    if (across && across->card >= comfortable) return *across;
    std::optional<FlowPlan> down = largest(false);
    if (!down && !across) {
        for (Leg& leg : legs) leg.actor.code.reset();
        down = largest(false);
    }
    if (across && (!down || down->card <= across->card)) return *across;
    return down.value_or(FlowPlan{least, false, size.width});
}

class FlowPainter {
public:
    FlowPainter(Pad& pad, const FlowPlan& plan) : pad_(pad), plan_(plan) {}

    void draw(const Station& one) const {
        const Rect& rect = one.rect;
        const auto moving = pad_.frame(
            rect, sprite_id("station", one.nodes.empty() ? one.entity : one.nodes.front()));
        if (one.nodes.size() == 1) {
            pad_.node_card(rect, one.nodes.front());
        } else {
            pad_.begin(one.nodes.empty() ? EntityKind::mark : EntityKind::group, one.entity, rect,
                       one.title, one.count);
            pad_.sketch.box(rect, 12, {pad_.theme.panel}, {pad_.theme.hairline, 1.5});
            pad_.sketch.end();
        }
        Rect rest = draw_head(one);
        if (plan_.shows_code(one)) return draw_code(pad_, one.code.value_or(Code{}), rest);
        for (std::size_t i = 0; one.nodes.size() > 1 && i < std::min(one.nodes.size(), 3UZ); ++i) {
            const Rect line{rest.x, rest.y + (flow_member * static_cast<double>(i)), rest.width,
                            24};
            pad_.node_card(line, one.nodes[i]);
            pad_.node_title(line.inset(4), one.nodes[i], Icon::none, true);
        }
        // The cards of a line stand level, whatever is written above them.
        if (one.rows.size() == 1) rest.y = rect.bottom() - plan_.row_height(one);
        for (const Shelf& row : one.rows) {
            draw_row(one, row, rest);
            rest.y += plan_.row_height(one);
        }
    }

    void connect(const Station& from, const Station& to, const std::string& refusal) const {
        const bool is_down = std::ranges::any_of(std::array{&from, &to}, [&](const Station* one) {
            return one->nodes.size() == 1 && !pad_.source.condition(one->nodes.front()).empty();
        });
        const scene::Pen pen = is_down ? scene::Pen{pad_.theme.edge, 2, scene::Dash::dotted}
                                       : scene::Pen{pad_.theme.leader, 2.5};
        const Rect& a = from.rect;
        const Rect& b = to.rect;
        if (b.y < a.bottom()) {
            const double y = a.centre().y - (refusal.empty() ? 0 : 22);
            pad_.arrow({a.right() + 5, y}, {b.x - 5, y}, pen);
            if (refusal.empty()) return;
            pad_.arrow({b.x - 5, y + 34}, {a.right() + 5, y + 34}, {pad_.theme.harm, 2.5});
            pad_.write({a.right(), y + 40, b.x - a.right(), 22}, {refusal},
                       pad_.harmful(16, Align::centre));
            return;
        }
        const double x = b.centre().x;
        const double y = a.bottom() + (between_lines / 3);
        const double start = std::max(x, a.x + 24);
        pad_.sketch.polyline({{start, a.bottom() + 2}, {start, y}, {x, y}}, pen);
        pad_.arrow({x, y}, {x, b.y - 3}, pen);
        if (!refusal.empty())
            pad_.write({x + 14, a.bottom() + 3, a.width / 2, 22}, {refusal}, pad_.harmful(16));
    }

private:
    /// Returns what is below it.
    Rect draw_head(const Station& one) const {
        Rect line{one.rect.x + flow_padding, one.rect.y + 4, one.rect.width - (2 * flow_padding),
                  flow_title - 4};
        const Rect below{line.x, line.bottom(), line.width, flow_note};
        const std::string wrong =
            one.nodes.size() == 1 ? pad_.source.condition(one.nodes.front()) : "";
        double end = 0;
        if (one.title.empty()) {
            end = pad_.node_title(line, one.nodes.front(), one.icon, true);
        } else {
            if (!wrong.empty()) line.width -= pad_.badge(line.right(), line.centre().y, wrong) + 6;
            end = line.x + pad_.write_name(line, {one.title}, pad_.bold(17));
        }
        // A client's title line is kept for its badge.
        Rect free = one.icon != Icon::none
                        ? below
                        : Rect{end + 12, line.y, line.right() - end - 12, line.height};
        const TextStyle style = one.is_harmed && wrong.empty() ? pad_.harmful(16, Align::right)
                                                               : pad_.bold(16, Align::right);
        if (!one.count.empty() && text_width(one.count, style) <= free.width)
            free.width -= pad_.write(free, {one.count}, style) + 8;
        const Rect note = plan_.has_note_line(one) && one.icon == Icon::none ? below : free;
        if (text_width(one.note, pad_.quiet(15)) <= note.width)
            pad_.write(note, {one.note}, pad_.quiet(15));
        return {line.x, below.y + 4 + (plan_.has_note_line(one) ? flow_note : 0), below.width, 0};
    }

    void draw_row(const Station& one, const Shelf& row, Rect line) const {
        const auto places = static_cast<std::size_t>(
            std::max((line.width + plan_.pitch() - plan_.card + 0.5) / plan_.pitch(), 1.0));
        const bool is_cut = std::cmp_greater(row.total, places) && places > 1;
        const std::vector<Card> cards = cards_in_view(pad_, row, places - (is_cut ? 1 : 0));
        Rect place{line.x, line.y, plan_.card, plan_.card_size().height};
        const auto draw_rest = [&] {
            const std::int64_t rest = row.total - std::ssize(cards);
            pad_.write(place,
                       {rest < 1000 ? fmt::format("+{}", rest) : fmt::format("+{}k", rest / 1000)},
                       pad_.quiet(16, Align::centre));
            place.x += plan_.pitch();
        };
        if (row.total == 0 && text_width(row.when_empty, pad_.quiet()) <= line.width &&
            !row.when_empty.empty())
            pad_.write({line.x, line.y, line.width, place.height}, {row.when_empty}, pad_.quiet());
        if (is_cut && !row.is_queue) draw_rest();
        for (const Card& card : cards) {
            pad_.card(place, card);
            if (one.has_offsets)
                pad_.write({place.x, place.bottom() + 4, place.width, flow_offsets},
                           {fmt::to_string(card.serial)}, pad_.quiet(14, Align::centre));
            place.x += plan_.pitch();
        }
        if (is_cut && row.is_queue) draw_rest();
    }

    Pad& pad_;
    const FlowPlan& plan_;
};

}  // namespace

std::array<Size, 2> least_sizes(const std::vector<Leg>& legs) {
    std::vector<Leg> placed = legs;
    const Size down = FlowPlan{flow_card_min, false, 0}.place(placed);
    return {FlowPlan{flow_card_min, true, 600}.place(placed), down};
}

void draw_flow(Pad& pad, std::vector<Leg> legs, Rect area) {
    ASSERT(!legs.empty());
    std::vector<Station*> stations;
    for (Leg& leg : legs) {
        if (pad.source.emphasis.is_at_rest)
            std::erase_if(leg.actor.rows, [](const Shelf& row) { return row.cards.empty(); });
        stations.push_back(&leg.actor);
        if (leg.store) stations.push_back(&*leg.store);
    }
    double least = flow_card_min;
    for (const Station* one : stations)
        for (const Shelf& row : one->rows)
            if (!row.cards.empty())
                least = std::max(least, pad.card_width(row.cards.back().record));
    const FlowPlan plan = plan_for(legs, {area.width, area.height}, least);
    const Size used = plan.place(legs);
    const double stretch = plan.is_one_line ? area.width / used.width : 1;
    const double top = std::round(area.y + (std::max(area.height - used.height, 0.0) / 2));
    for (Station* one : stations)
        one->rect = {area.x + (one->rect.x * stretch), top + one->rect.y, one->rect.width * stretch,
                     one->rect.height};
    const FlowPainter painter(pad, plan);
    for (std::size_t i = 0; i + 1 < stations.size(); ++i)
        painter.connect(*stations[i], *stations[i + 1], i == 0 ? legs.front().refusal : "");
    for (const Station* one : stations) painter.draw(*one);
}

}  // namespace brokerscope::sim::stage
