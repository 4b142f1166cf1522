// Where nodes stand and which way messages go. See stage.h.
//
// Brokers stand above each other, so that their logs share one axis of offsets and can be compared
// by eye. What they say to each other runs in lanes at their right, what the controllers say to
// them in lanes at their left; clients reach them straight from both sides.

#include "sim/tell/scene/stage.h"
#include "sim/tell/scene/stage_parts.h"
#include "sim/tell/scene/text_metrics.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <set>

namespace brokerscope::sim::scene {

namespace {

constexpr std::size_t rows_max = 6;  ///< more brokers than that are tiles

struct Columns {
    double margin = 0;
    bool has_top_row = false;  ///< for the controllers; a single one stands below the producers
    Rect score;
    Rect producers;
    Rect brokers;
    Rect consumers;
};

/// With the partitions that the topic gets later: then they have a place, and nothing moves.
std::int32_t partitions_in_the_end(const scenario::Scenario& scenario,
                                   const scenario::Topic& topic) {
    std::int32_t partitions = topic.partitions;
    for (const scenario::Fault& fault : scenario.faults)
        if (const auto* more = std::get_if<scenario::AddPartitions>(&fault.action.what);
            more != nullptr && more->topic == topic.name)
            partitions = std::max(partitions, more->to);
    return partitions;
}

double rows_on_a_broker(const scenario::Scenario& scenario) {
    double replicas = 0;
    for (const scenario::Topic& topic : scenario.cluster.topics)
        replicas += partitions_in_the_end(scenario, topic) * topic.replication_factor;
    const auto brokers =
        static_cast<double>(std::max<std::size_t>(scenario.cluster.brokers.size(), 1));
    return std::clamp(std::ceil(replicas / brokers), 1.0, 4.0);
}

Columns columns_in(const scenario::Scenario& scenario, Size size, double small) {
    Columns columns;
    // In half a window the logs need every pixel, and producers have little to say.
    const bool narrow = size.width < small * 60;
    const double margin = columns.margin = small * (narrow ? 0.7 : 1.2);
    const double edge = small * 0.6;
    const double consumer = narrow ? std::clamp(size.width * 0.235, small * 9, small * 14)
                                   : std::clamp(size.width * 0.19, small * 11, small * 19);
    const double producer = narrow ? small * 7.6 : std::min(consumer, small * 14);
    // Several logs on a broker are low, so they get more of the width.
    const bool is_dense = rows_on_a_broker(scenario) > 1;
    const double apart = narrow ? small * 2.8 : size.width * (is_dense ? 0.06 : 0.09);
    const double left = margin + producer + apart;
    const std::size_t brokers = scenario.cluster.brokers.size();
    const bool has_readers =
        !scenario.services.empty() ||
        std::ranges::any_of(scenario.clients, [](const auto& one) { return !one.producer; });
    // Without consumers the right side holds only the lanes between brokers.
    const double lanes = small * 1.2 * static_cast<double>(std::min(brokers, rows_max));
    const double right = margin + std::max(apart, lanes) + (has_readers || !narrow ? consumer : 0);
    columns.has_top_row = scenario.cluster.controllers.size() > 1 || brokers > rows_max;
    const double top =
        columns.has_top_row ? small * (scenario.cluster.controllers.size() > 1 ? 5.6 : 5) : edge;
    const double bottom = size.height - edge;
    columns.brokers = {left, top, size.width - left - right, bottom - top};
    const bool is_high = size.height >= small * 15;
    if (is_high)
        columns.score = {margin, edge * 0.7, left - margin - small * (narrow ? 0.4 : 1.6),
                         small * (narrow ? 5.2 : 3.6)};
    const double heading = small * 2;
    const double first = columns.score.bottom() + (is_high ? heading : edge);
    const double last = bottom - (columns.has_top_row ? 0 : small * 2.7);
    columns.producers = {margin, first, producer, std::max(last - first, small)};
    columns.consumers = {size.width - margin - consumer, edge + heading * 0.8, consumer,
                         std::max(bottom - edge - heading * 0.8, small)};
    return columns;
}

StageRole role_of(const scenario::Client& client) {
    return client.producer ? StageRole::producer : StageRole::consumer;
}

void place_controllers(StageLayout& layout, const scenario::Scenario& scenario,
                       const Columns& columns) {
    const auto& controllers = scenario.cluster.controllers;
    const Rect& brokers = columns.brokers;
    const double top = layout.small * 1.2;
    if (!columns.has_top_row && !controllers.empty()) {
        const double low = layout.small * 1.9;
        const Rect place{columns.margin, brokers.bottom() - low,
                         std::min(columns.producers.width, layout.small * 9), low};
        layout.places.push_back({controllers[0].id, StageRole::controller, place, 0});
        return;
    }
    const TextStyle style{.size = layout.small, .bold = true};
    const bool is_quorum = controllers.size() > 1;  // then a second line has the role and the epoch
    const double height = layout.small * (is_quorum ? 3.2 : 2.3);
    double widest = is_quorum ? layout.small * 10.5 : 0;
    for (const scenario::Controller& one : controllers)
        widest = std::max(widest, text_width(one.id, style) + height * 1.1);
    const auto count = static_cast<double>(controllers.size());
    const double step = std::min(widest + layout.small * 2, brokers.width / std::max(count, 1.0));
    const double width = std::min(widest, step - layout.small * 0.5);
    double x = brokers.centre().x - (step * (count - 1) + width) / 2;
    for (std::size_t i = 0; i < controllers.size(); ++i, x += step)
        layout.places.push_back(
            {controllers[i].id, StageRole::controller, {x, top, width, height}, i});
}

void place_stack(StageLayout& layout, const scenario::Scenario& scenario, Rect room) {
    const auto& brokers = scenario.cluster.brokers;
    const auto count = static_cast<double>(brokers.size());
    const double rows = rows_on_a_broker(scenario);
    const double head = layout.text * 1.45 + layout.small * 0.9;
    const double gap_min = layout.small * 0.7;
    const double share = (room.height - gap_min * (count - 1)) / count;
    const double row = std::clamp((share - head) / rows, layout.small * 1.6, layout.small * 5.6);
    const double height = std::min(share, head + rows * row);
    const double gap =
        count > 1 ? std::clamp((room.height - height * count) / (count - 1), 0.0, layout.small * 7)
                  : 0;
    double y = room.y + (room.height - height * count - gap * (count - 1)) / 2;
    for (std::size_t i = 0; i < brokers.size(); ++i, y += height + gap)
        layout.places.push_back(
            {brokers[i].id, StageRole::broker, {room.x, y, room.width, height}, i});
}

void place_tiles(StageLayout& layout, const scenario::Scenario& scenario, Rect room) {
    const auto& brokers = scenario.cluster.brokers;
    const double gap = layout.small * 0.8;
    const double height_min = layout.small * 1.6;
    const auto rows_fit = std::max(1.0, std::floor((room.height + gap) / (height_min + gap)));
    const auto count = static_cast<double>(brokers.size());
    const double columns = std::max(std::ceil(count / rows_fit), std::ceil(std::sqrt(count / 2)));
    const double rows = std::ceil(count / columns);
    const double width = (room.width - gap * (columns - 1)) / columns;
    const double height = std::min((room.height - gap * (rows - 1)) / rows, layout.small * 5);
    const double top = room.y + (room.height - rows * height - (rows - 1) * gap) / 2;
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        const auto at = std::lldiv(static_cast<long long>(i), static_cast<long long>(columns));
        const auto column = static_cast<double>(at.rem);
        const auto line = static_cast<double>(at.quot);
        layout.places.push_back(
            {brokers[i].id,
             StageRole::broker,
             {room.x + column * (width + gap), top + line * (height + gap), width, height},
             i});
    }
}

/// Those who stand at one side, and how many small lines each has to say below its name.
struct Side {
    std::vector<std::string> names;
    double lines = 0;
};

Side side_of(const scenario::Scenario& scenario, StageRole role) {
    Side side;
    std::size_t partitions = 1;
    bool needs_more = false;
    for (const scenario::Client& client : scenario.clients) {
        if (role_of(client) != role) continue;
        side.names.push_back(client.id);
        needs_more = needs_more || limits_buffer(client) ||
                     (client.producer && !client.producer->database.empty());
        if (!client.consumer) continue;
        partitions = std::max(partitions, client.consumer->assign.size());
        // A member has two lines a partition, and one for its group.
        if (!client.consumer->subscribe.empty()) partitions = std::max<std::size_t>(partitions, 4);
    }
    // Services that are called directly stand where readers do: there the work is done.
    if (role == StageRole::consumer)
        for (const scenario::Service& service : scenario.services) side.names.push_back(service.id);
    // A consumer says its position in each partition.
    side.lines = role == StageRole::producer
                     ? (needs_more ? 11.3 : 8.3)
                     : 8.4 + 1.35 * static_cast<double>(std::min<std::size_t>(partitions, 6) - 1);
    return side;
}

/// Many clients stand in several columns, so that each has a line for its name. They then reach out
/// for the brokers by `spare`.
void place_many_clients(StageLayout& layout, const std::vector<std::string>& names, StageRole role,
                        Rect room, double spare) {
    const double gap = layout.small * 0.15;
    const double line = line_height({.size = layout.small}) + layout.small * 0.2 + 0.5;
    const auto count = static_cast<double>(names.size());
    const double rows_fit = std::max(1.0, std::floor((room.height + gap) / (line + gap)));
    const double columns = std::ceil(count / rows_fit);
    const double rows = std::ceil(count / columns);
    if (role == StageRole::consumer) room.x -= spare;
    room.width += spare;
    const double width = (room.width - gap * (columns - 1)) / columns;
    const double height = (room.height - gap * (rows - 1)) / rows;
    for (std::size_t i = 0; i < names.size(); ++i) {
        const auto at = std::lldiv(static_cast<long long>(i), static_cast<long long>(rows));
        layout.places.push_back(
            {names[i],
             role,
             {room.x + static_cast<double>(at.quot) * (width + gap),
              room.y + static_cast<double>(at.rem) * (height + gap), width, height},
             i});
    }
}

void place_clients(StageLayout& layout, const scenario::Scenario& scenario, StageRole role,
                   Rect room, double spare) {
    const auto& [names, lines] = side_of(scenario, role);
    if (names.empty()) return;
    const auto count = static_cast<double>(names.size());
    std::set<std::string> groups;
    for (const scenario::Client& client : scenario.clients)
        if (role == StageRole::consumer && role_of(client) == role && client.consumer)
            groups.insert(client.consumer->group());
    // Each group needs a heading, or its members would seem to belong to the one above.
    const bool has_headings = groups.size() > 1 && room.height / count > layout.small * 7;
    const double gap = layout.small * (has_headings ? 2.1 : names.size() > 2 ? 0.6 : 0.9);
    if (room.height < count * (layout.small * 1.6 + gap) - gap)
        return place_many_clients(layout, names, role, room, spare);
    const double share = (room.height - gap * (count - 1)) / count;
    const double more = role == StageRole::consumer ? 5.5 : 0;  // for the records it processed
    const double height = std::min(share, layout.text * 1.4 + layout.small * (lines + more));
    const double step = height + std::clamp(share - height, gap, layout.small * 6);
    double y = room.y + (room.height - step * (count - 1) - height) / 2;
    for (std::size_t i = 0; i < names.size(); ++i, y += step)
        layout.places.push_back({names[i], role, {room.x, y, room.width, height}, i});
}

/// The height at which everything has room in the theme's own sizes: in a higher picture all can be
/// larger.
double height_for(const scenario::Scenario& scenario, const Theme& theme) {
    constexpr double most = 720;
    const double text = theme.text;
    const double small = theme.small;
    const auto stacked = [&](std::size_t count, double each) {
        return static_cast<double>(count) * (each + small * 1.2);
    };
    const std::size_t brokers = scenario.cluster.brokers.size();
    if (brokers > rows_max) return most;
    double height = stacked(brokers, text * 1.45 + small * (0.9 + 3 * rows_on_a_broker(scenario)));
    for (const StageRole role : {StageRole::producer, StageRole::consumer}) {
        const Side side = side_of(scenario, role);
        height = std::max(height, stacked(side.names.size(), text * 1.4 + small * side.lines));
    }
    const double above = small * (scenario.cluster.controllers.size() > 1 ? 8 : 4);
    return std::min(above + height, most);
}

/// Has each broker room for its name, a row with a few records, and a word on the other rows?
bool brokers_fit(const scenario::Scenario& scenario, Size size, double text, double small) {
    const Rect room = columns_in(scenario, size, small).brokers;
    const auto count = static_cast<double>(scenario.cluster.brokers.size());
    const double share = (room.height - small * 0.7 * (count - 1)) / count;
    const double lines = std::min(rows_on_a_broker(scenario), 2.0);
    return room.width >= small * 16 && share >= text * 1.45 + small * (0.9 + 1.6 * lines);
}

double scale_for(const scenario::Scenario& scenario, Size size, const Theme& theme) {
    const double roomy = std::min(size.width / 1280, size.height / height_for(scenario, theme));
    double scale = std::clamp(roomy, 1.0, 3.0);
    if (scenario.cluster.brokers.size() > rows_max) return scale;
    // Small text has 14 pixels wherever the picture is not crowded.
    const bool is_airy =
        size.width >= 1200 && size.height >= 330 &&
        rows_on_a_broker(scenario) * static_cast<double>(scenario.cluster.brokers.size()) <= 6 &&
        side_of(scenario, StageRole::consumer).names.size() <= 2;
    if (is_airy) scale = std::max(scale, 14 / theme.small);
    while (scale > theme.least &&
           !brokers_fit(scenario, size, theme.text * scale, theme.small * scale))
        scale = std::max(scale - 0.05, theme.least);
    return scale;
}

/// A little apart for each of several that share a side.
double spread(std::size_t order, std::size_t count, double room) {
    return room * (static_cast<double>(order) + 0.5) /
           static_cast<double>(std::max<std::size_t>(count, 1));
}

/// Between two brokers of the stack: out to a lane at the right, along, and in again.
std::vector<Point> lane_between(const StageLayout& layout, const StagePlace& a,
                                const StagePlace& b) {
    const bool down = a.order < b.order;
    const StagePlace& upper = down ? a : b;
    const StagePlace& lower = down ? b : a;
    const auto span = static_cast<double>(lower.order - upper.order);
    const bool narrow = layout.size.width < layout.small * 60;
    const double lane = a.rect.right() +
                        layout.small * (1.7 + 2.3 * (span - 1)) * (narrow ? 0.65 : 1) +
                        (span > 1 ? layout.small * 0.4 * static_cast<double>(upper.order) : 0);
    // Whoever lies further away comes in nearer to the middle.
    const double off = 0.42 - 0.24 / span;
    const double leave = upper.rect.bottom() - upper.rect.height * off;
    const double enter = lower.rect.y + lower.rect.height * off;
    const double cut = layout.small * 0.6;  // corners are cut a little
    std::vector<Point> way{{upper.rect.right(), leave}, {lane - cut, leave},
                           {lane, leave + cut},         {lane, enter - cut},
                           {lane - cut, enter},         {lower.rect.right(), enter}};
    if (!down) std::ranges::reverse(way);
    return way;
}

/// Between a controller and a broker of the stack: a trunk at the left with a branch a broker.
std::vector<Point> trunk_between(const StageLayout& layout, const StagePlace& controller,
                                 const StagePlace& broker) {
    const double trunk =
        broker.rect.x - layout.small * (1.5 + 0.9 * static_cast<double>(controller.order));
    const double y = broker.rect.y + layout.text * 0.95;
    const double from = controller.rect.centre().y;
    const double cut = layout.small * 0.6;
    if (controller.rect.right() < trunk - cut) {
        const double up = std::clamp(from - y, 0.0, 2 * cut) / 2;
        return {{controller.rect.right(), from},
                {trunk - cut, from},
                {trunk, from - up},
                {trunk, y + up},
                {trunk + cut, y},
                {broker.rect.x, y}};
    }
    return {{controller.rect.x, from}, {trunk + cut, from}, {trunk, from + cut},
            {trunk, y - cut},          {trunk + cut, y},    {broker.rect.x, y}};
}

/// Where the straight line from the centre of `rect` to `to` leaves it.
Point leaving(const Rect& rect, Point to) {
    const Point c = rect.centre();
    const double dx = to.x - c.x, dy = to.y - c.y;
    const double tx = dx == 0 ? 1e9 : rect.width / 2 / std::abs(dx);
    const double ty = dy == 0 ? 1e9 : rect.height / 2 / std::abs(dy);
    const double t = std::min({tx, ty, 1.0});
    return {c.x + dx * t, c.y + dy * t};
}

/// From a client's tip to its own place on a broker's side.
std::vector<Point> client_way(const StageLayout& layout, const StagePlace& client,
                              const StagePlace& broker) {
    const bool left = client.role == StageRole::producer;
    const Point tip{left ? client.rect.right() : client.rect.x, client.rect.centre().y};
    if (layout.tiles) return {tip, leaving(broker.rect, tip)};
    // Below the branch of the controller at the left, above the lanes at the right.
    const double y =
        broker.rect.y + broker.rect.height * (left ? 0.36 : 0.06) +
        spread(client.order, layout.count(client.role), broker.rect.height * (left ? 0.5 : 0.3));
    return {tip, {left ? broker.rect.x : broker.rect.right(), y}};
}

}  // namespace

const StagePlace* StageLayout::find(std::string_view node) const {
    const auto found = std::ranges::find(places, node, &StagePlace::node);
    return found == places.end() ? nullptr : &*found;
}

std::size_t StageLayout::count(StageRole role) const {
    return static_cast<std::size_t>(std::ranges::count(places, role, &StagePlace::role));
}

std::vector<Point> StageLayout::way(std::string_view from, std::string_view to) const {
    const StagePlace* a = find(from);
    const StagePlace* b = find(to);
    if (a == nullptr || b == nullptr || a == b) return {};
    const auto is = [](const StagePlace* place, StageRole role) { return place->role == role; };
    const bool stack = !tiles;
    std::vector<Point> way;
    // Both directions have one line: it is made from the place that stands first in the list.
    const bool turned = a > b;
    if (turned) std::swap(a, b);
    if (is(a, StageRole::controller) && is(b, StageRole::broker) && stack)
        way = trunk_between(*this, *a, *b);
    else if (is(a, StageRole::broker) && is(b, StageRole::broker) && stack)
        way = lane_between(*this, *a, *b);
    else if (is(a, StageRole::broker) && !is(b, StageRole::broker)) {
        way = client_way(*this, *b, *a);
        std::ranges::reverse(way);
    } else {
        way = {leaving(a->rect, b->rect.centre()), leaving(b->rect, a->rect.centre())};
    }
    if (turned) std::ranges::reverse(way);
    return way;
}

double stage_height_least(const scenario::Scenario& scenario, const Theme& theme) {
    const std::size_t brokers = scenario.cluster.brokers.size();
    // Two readers above each other have to say what their work did.
    const bool crowded = side_of(scenario, StageRole::consumer).names.size() > 1;
    const double usual = theme.text * (crowded ? 18 : 17);
    if (brokers > rows_max) return usual;
    const double small = theme.small;
    const double each = theme.text * 1.45 + small * (0.9 + 1.2 + 1.4 * rows_on_a_broker(scenario));
    return std::max(usual, small * 5.5 + static_cast<double>(brokers) * each);
}

StageLayout stage_layout(const scenario::Scenario& scenario, Size size, const Theme& theme) {
    StageLayout layout;
    layout.size = size;
    layout.scale = scale_for(scenario, size, theme);
    layout.text = theme.text * layout.scale;
    layout.small = theme.small * layout.scale;
    const Columns columns = columns_in(scenario, size, layout.small);
    layout.score = columns.score;
    place_controllers(layout, scenario, columns);
    const Rect room = columns.brokers;
    layout.tiles = scenario.cluster.brokers.size() > rows_max;
    if (layout.tiles)
        place_tiles(layout, scenario, room);
    else
        place_stack(layout, scenario, room);
    place_clients(layout, scenario, StageRole::producer, columns.producers,
                  (room.x - columns.producers.right()) * 0.45);
    place_clients(layout, scenario, StageRole::consumer, columns.consumers,
                  (columns.consumers.x - room.right()) * 0.45);
    return layout;
}

}  // namespace brokerscope::sim::scene
