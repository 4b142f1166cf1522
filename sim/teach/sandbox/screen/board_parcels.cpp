// Messages in flight, with a trail that is solid behind and dotted ahead. See board.h.

#include "sim/teach/sandbox/screen/board.h"
#include "sim/tell/scene/text_metrics.h"

#include <algorithm>
#include <cmath>

namespace brokerscope::sim::sandbox {

namespace {

using Path = std::vector<Point>;
using Kind = Parcel::Kind;

/// More would hide the board.
constexpr std::size_t parcels_max = 24;

double distance(Point a, Point b) { return std::hypot(b.x - a.x, b.y - a.y); }
Point between(Point a, Point b, double part) {
    return {a.x + (b.x - a.x) * part, a.y + (b.y - a.y) * part};
}

Path rounded(const Path& corners) {
    Path path{corners.front()};
    for (std::size_t i = 1; i + 1 < corners.size(); ++i) {
        const Point corner = corners[i];
        const auto towards = [&](Point other) {
            return between(corner, other,
                           std::min(0.5, 22 / std::max(distance(corner, other), 1.0)));
        };
        const Point in = towards(corners[i - 1]);
        const Point out = towards(corners[i + 1]);
        for (const double part : {0.0, 0.25, 0.5, 0.75, 1.0})
            path.push_back(between(between(in, corner, part), between(corner, out, part), part));
    }
    path.push_back(corners.back());
    return path;
}

/// The part of the path that is behind, and the part that is ahead.
std::pair<Path, Path> split(const Path& path, double part) {
    double left = 0;
    for (std::size_t i = 1; i < path.size(); ++i) left += distance(path[i - 1], path[i]);
    left *= part;
    std::size_t next = 1;
    for (; next + 1 < path.size() && left > distance(path[next - 1], path[next]); ++next)
        left -= distance(path[next - 1], path[next]);
    const Point at =
        between(path[next - 1], path[next],
                std::min(1.0, left / std::max(distance(path[next - 1], path[next]), 0.01)));
    const auto middle = path.begin() + static_cast<std::ptrdiff_t>(next);
    Path behind(path.begin(), middle);
    behind.push_back(at);
    Path ahead{at};
    ahead.insert(ahead.end(), middle, path.end());
    return {std::move(behind), std::move(ahead)};
}

/// Messages go around the brokers that they do not visit, in a lane above them.
class Routes {
public:
    Routes(const Pad& pad, const Board& board)
        : names_(pad.run.view().names()), board_(board), lane_(board.columns.front().rect.y - 17) {}

    /// Empty if an end is not on the board.
    Path of(const Parcel& parcel) const {
        const bool is_to_broker = parcel.kind == Kind::produce || parcel.kind == Kind::commit;
        const Column* broker = board_.column(names_.text(is_to_broker ? parcel.to : parcel.from));
        const std::string_view other = names_.text(is_to_broker ? parcel.from : parcel.to);
        const Row* row = board_.row(parcel.partition);
        const bool is_commit = parcel.kind == Kind::commit || parcel.kind == Kind::commit_ack;
        if (broker == nullptr || (row == nullptr && !is_commit)) return {};
        Path path = is_commit ? to_committer(*broker, other)
                    : parcel.kind == Kind::replicate
                        ? to_follower(*broker, *row, other, parcel.offset)
                    : parcel.kind == Kind::fetch ? to_consumer(*broker, *row, other)
                                                 : to_producer(*broker, *row, other);
        if (is_to_broker) std::ranges::reverse(path);
        return path.empty() ? path : rounded(path);
    }

private:
    double level(const Row& row) const {
        return board_.has_cards ? board_.card_at(0, row, 0).centre().y : row.area.centre().y;
    }

    /// On an upright board: continues through the lane below the brokers to a consumer.
    Path downward(Path path, Point end) const {
        const double lane = board_.groups.y - 17;
        path.insert(path.end(),
                    {{path.back().x, lane}, {end.x - 12, lane}, {end.x - 12, end.y}, end});
        return path;
    }

    Path to_producer(const Column& broker, const Row& row, std::string_view producer) const {
        const auto port = board_.ports.find(producer);
        if (port == board_.ports.end()) return {};
        const Point end = port->second;
        const double y = level(broker.part_of(row));
        const double riser = end.x + 24;
        const Point start{broker.rect.x + 8, y};
        const double gutter = broker.rect.x - board_.gutter / 2;
        if (board_.is_upright) return {start, {gutter, y}, {gutter, lane_}, {end.x, lane_}, end};
        if (board_.is_stacked || &broker == &board_.columns.front())
            return {start, {riser, y}, {riser, end.y}, end};
        return {start, {gutter, y}, {gutter, lane_}, {riser, lane_}, {riser, end.y}, end};
    }

    Path to_consumer(const Column& broker, const Row& row, std::string_view consumer) const {
        const auto port = board_.row_ports.find({std::string(consumer), row.partition.index});
        if (port == board_.row_ports.end()) return {};
        const Point end = port->second;
        if (board_.is_upright) {
            const double side = broker.rect.right() + board_.gutter / 2;
            return downward({{broker.rect.right() - 8, level(row)}, {side, level(row)}}, end);
        }
        const Point start{broker.rect.right() - 8, level(broker.part_of(row))};
        const bool is_first_group = end.x < board_.groups.x + 20;
        const double gutter = broker.rect.right() + board_.gutter / 2;
        const double riser = is_first_group ? board_.groups.x - 26 : end.x - 12;
        if (board_.is_stacked && is_first_group)
            return {start, {riser, start.y}, {riser, end.y}, end};
        if (&broker == &board_.columns.back() && is_first_group) return {start, end};
        return {start, {gutter, start.y}, {gutter, lane_}, {riser, lane_}, {riser, end.y}, end};
    }

    Path to_committer(const Column& broker, std::string_view consumer) const {
        const auto port = board_.ports.find(consumer);
        if (port == board_.ports.end()) return {};
        const double x = broker.rect.right() - std::min(30.0, broker.rect.width / 2);
        if (board_.is_upright) return downward({{x, broker.rect.bottom()}}, port->second);
        const double riser = port->second.x - 20;
        if (const double y = broker.rect.bottom() - 14; board_.is_stacked)
            return {{broker.rect.right(), y}, {riser, y}, {riser, port->second.y}, port->second};
        return {
            {x, broker.rect.y}, {x, lane_}, {riser, lane_}, {riser, port->second.y}, port->second};
    }

    Path to_follower(const Column& leader, const Row& row, std::string_view node,
                     core::Offset offset) const {
        const Column* follower = board_.column(node);
        if (follower == nullptr) return {};
        const auto slot = std::ranges::find_if(row.slots, [&](const Slot& one) {
            return one.ghost == nullptr && one.offset >= offset;
        });
        const auto place =
            static_cast<std::size_t>(slot == row.slots.end() ? 0 : slot - row.slots.begin());
        const auto card = [&](const Column& column) {
            return Point{board_.has_cards
                             ? board_.card_at(board_.cards_left(column), row, place).centre().x
                             : column.rect.centre().x,
                         level(column.part_of(row))};
        };
        const Point from = card(leader);
        const Point to = card(*follower);
        if (board_.is_stacked) return {from, to};
        // Between the rows there is nothing to cover.
        const double below = row.area.bottom();
        const double edge = board_.has_cards ? board_.card.height / 2 : 0;
        const double start = from.y + edge + (board_.has_offsets(row) ? 22 : 0);
        if (std::abs(follower - &leader) == 1 || !board_.has_cards)
            return {{from.x, start}, {from.x, below}, {to.x, below}, {to.x, to.y + edge}};
        const double around = leader.rect.bottom() + 17;
        const auto gutter = [&](const Column& column, const Column& towards) {
            return &towards > &column ? column.rect.right() + board_.gutter / 2
                                      : column.rect.x - board_.gutter / 2;
        };
        const double out = gutter(leader, *follower);
        const double in = gutter(*follower, leader);
        return {{from.x, start}, {from.x, below}, {out, below},  {out, around},
                {in, around},    {in, below},     {to.x, below}, {to.x, to.y + edge}};
    }

    const trace::NameTable& names_;
    const Board& board_;
    double lane_;
};

void draw_pill(Pad& pad, const Board& board, Point at, const Parcel& parcel) {
    const bool is_ack = parcel.kind == Kind::ack && parcel.error == core::ErrorCode::none;
    const std::string text = is_ack                     ? "ack " + pad.label(parcel.first)
                             : parcel.kind == Kind::ack ? std::string(core::to_string(parcel.error))
                             : parcel.kind == Kind::commit ? pad.say("commit", "提交")
                                                           : pad.say("committed", "已提交");
    const double lead = is_ack ? 16 : 0;
    const double width = scene::text_width(text, pad.bold(14)) + 20 + lead;
    const double leftmost = board.is_upright ? board.area.x : board.producers.right();
    const Rect rect{std::max(std::min(at.x - width / 2, board.area.right() - width), leftmost),
                    at.y - 13, width, 26};
    pad.sketch.box(rect, 13, {pad.theme.panel}, {pad.theme.ink, 1.5});
    if (is_ack) draw_icon(pad.sketch, Icon::tick, {rect.x + 16, at.y}, 14, pad.theme.good);
    pad.sketch.text({rect.x + 10 + lead, rect.y, width - 18 - lead, rect.height}, text,
                    pad.bold(14));
}

void draw_parcel(Pad& pad, const Board& board, const Parcel& parcel, const Path& path,
                 int behind_first) {
    const trace::NameTable& names = pad.run.view().names();
    const core::Duration latency =
        parcel.kind == Kind::replicate ? replication_latency : client_latency;
    double part =
        static_cast<double>((pad.run.now() - parcel.sent).ns) / static_cast<double>(latency.ns);
    if (pad.state.preferences.reduces_motion) part = 0.5;
    part = std::min(part, 1.0) - 0.09 * behind_first;
    const bool is_cut = pad.run.cut_of(names.text(parcel.from)) != nullptr ||
                        pad.run.cut_of(names.text(parcel.to)) != nullptr;
    part = std::clamp(part, 0.0, parcel.dropped || is_cut ? 0.5 : 1.0);
    const bool has_records = parcel.kind == Kind::produce || parcel.kind == Kind::replicate ||
                             parcel.kind == Kind::fetch;
    const Colour colour = parcel.dropped ? pad.theme.edge
                          : has_records  ? pad.theme.leader
                                         : pad.theme.ink;
    auto [behind, ahead] = split(path, part);
    const Point at = ahead.front();
    const double width = has_records ? 2.5 : 1.5;
    if (board.has_cards) {
        pad.sketch.polyline(std::move(behind), {colour, width});
        if (!parcel.dropped)
            pad.sketch.polyline(std::move(ahead), {colour, width, scene::Dash::dotted});
    }
    const scene::Size size{board.card.width - 4, board.card.height - 4};
    if (!board.has_cards)
        pad.sketch.circle(at, 4, {colour});
    else if (has_records)
        scene::draw_card(
            pad.sketch, {at.x - size.width / 2, at.y - size.height / 2, size.width, size.height},
            pad.label(parcel.first) + (parcel.count > 1 ? "+" : ""),
            parcel.dropped ? scene::idle_card(pad.theme) : scene::leader_card(pad.theme));
    else
        draw_pill(pad, board, at, parcel);
    if (parcel.dropped && board.has_cards)
        pad.badge(at.x + 36, at.y + 24, pad.say("dropped", "被丢弃"));
}

}  // namespace

void draw_parcels(Pad& pad, const Board& board) {
    const Routes routes(pad, board);
    std::size_t drawn = 0;
    trace::MessageId last{-1};
    int behind_first = 0;
    for (const Parcel& parcel : pad.run.parcels()) {
        // The response to a commit matters only if it does not arrive.
        if (parcel.kind == Kind::commit_ack && !parcel.dropped) continue;
        const Path path = routes.of(parcel);
        if (path.empty()) continue;
        // The parts of one message follow each other.
        behind_first = parcel.message == last ? behind_first + 1 : 0;
        last = parcel.message;
        draw_parcel(pad, board, parcel, path, behind_first);
        if (++drawn == parcels_max) break;
    }
}

}  // namespace brokerscope::sim::sandbox
