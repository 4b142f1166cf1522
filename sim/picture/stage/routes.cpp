#include "sim/picture/stage/routes.h"

#include "sim/picture/stage/board/board.h"

#include <cmath>

namespace brokerscope::sim::stage {
namespace {

Point between(Point a, Point b, double part) {
    return {a.x + (b.x - a.x) * part, a.y + (b.y - a.y) * part};
}

/// Messages go around the brokers that they do not visit, in a lane above them.
class BoardRoutes {
    using Form = Board::Form;

public:
    BoardRoutes(const Source& source, const Board& board)
        : source_(source), board_(board), lane_(board.logs.y - 17) {}

    Path operator()(const std::string& from, const std::string& to, const Cargo* cargo) const {
        const Row* row = cargo != nullptr ? board_.row(cargo->partition) : nullptr;
        auto first = end_of(from, row);
        auto second = end_of(to, row);
        if (!first || !second || from == to || (cargo != nullptr && row == nullptr)) return {};
        if (first->side == Side::broker && second->side == Side::broker)
            return between_brokers(*first, *second, row,
                                   cargo != nullptr ? cargo->offset : core::Offset{-1});
        if (first->side == Side::producer && second->side == Side::broker && row != nullptr &&
            board_.has_cards)
            return into_log(*first, *second, *row);
        if (first->side <= second->side) return way(*first, *second);
        Path path = way(*second, *first);
        std::ranges::reverse(path);
        return path;
    }

private:
    enum class Side : std::uint8_t { broker, foot, producer, consumer };
    struct End {
        Side side = Side::broker;
        Rect rect;
        double y = 0;
        const Column* column = nullptr;
    };

    std::optional<End> end_of(const std::string& node, const Row* row) const {
        const bool is_log = board_.form == Form::topic && row != nullptr &&
                            std::ranges::count(source_.cast.brokers, node) > 0;
        if (const Column* column = is_log ? &board_.columns.front() : board_.column(node)) {
            if (board_.form == Form::stacked) row = &board_.rows.front();
            const double y = row != nullptr
                                 ? board_.card_at(board_.cell(*column, *row), 0).centre().y
                                 : column->rect.y + Board::header / 2;
            return End{Side::broker, column->rect, y, column};
        }
        const auto place = board_.nodes.find(node);
        if (place == board_.nodes.end()) return std::nullopt;
        End end{Side::consumer, place->second, place->second.centre().y};
        if (std::ranges::count(board_.producers, node, &Box::node) > 0) end.side = Side::producer;
        if (board_.foot.contains(end.rect.centre())) end.side = Side::foot;
        if (const auto port = row != nullptr ? board_.row_ports.find({node, row->partition})
                                             : board_.row_ports.end();
            port != board_.row_ports.end())
            end.y = port->second.y;
        return end;
    }

    double left_riser(const End& producer) const {
        return std::min(producer.rect.right() + 26, (producer.rect.right() + board_.logs.x) / 2);
    }
    double right_riser(const End& consumer) const {
        if (consumer.rect.x >= board_.groups.x + 20) return consumer.rect.x - 12;
        return std::max(board_.groups.x - 20, (board_.logs.right() + board_.groups.x) / 2);
    }

    /// Pre: `a` is not after `b` in the order of sides.
    Path way(const End& a, const End& b) const {
        if (a.side == Side::broker)
            return b.side == Side::foot       ? to_controller(a, b)
                   : b.side == Side::producer ? to_producer(a, b)
                                              : to_consumer(a, b);
        if (a.side == Side::foot) return from_foot(a, b);
        if (board_.is_upright || a.side == b.side) {
            const double x = std::min(a.rect.x, b.rect.x) - 6;
            return {{a.rect.x, a.y}, {x, a.y}, {x, b.y}, {b.rect.x, b.y}};
        }
        return {{a.rect.right(), a.y},   {left_riser(a), a.y},  {left_riser(a), lane_},
                {right_riser(b), lane_}, {right_riser(b), b.y}, {b.rect.x, b.y}};
    }

    Path from_foot(const End& chip, const End& other) const {
        const Point start{chip.rect.centre().x, chip.rect.y - 3};
        if (other.side == Side::foot)
            return board_.form == Form::topic ? Path{}
                                              : Path{start, {other.rect.centre().x, start.y}};
        const bool is_left = other.side == Side::producer && !board_.is_upright;
        const double x = board_.is_upright ? board_.area.x - 4
                         : is_left         ? left_riser(other)
                                           : right_riser(other);
        return {start,
                {x, start.y},
                {x, other.y},
                {is_left ? other.rect.right() : other.rect.x, other.y}};
    }

    Path to_controller(const End& broker, const End& chip) const {
        const Point end{chip.rect.x + 12, chip.rect.y - 3};
        const double y = broker.rect.bottom() - 12;
        const double x = broker.rect.x - (board_.form == Form::stacked ? 12 : board_.gutter / 2);
        return {{broker.rect.x, y}, {x, y}, {x, end.y}, end};
    }

    Path to_producer(const End& broker, const End& producer) const {
        const Point start{broker.rect.x, broker.y};
        const double gutter =
            broker.rect.x - (board_.form == Form::stacked ? 12 : board_.gutter / 2);
        if (const double x = producer.rect.centre().x; board_.is_upright)
            return {
                start, {gutter, start.y}, {gutter, lane_}, {x, lane_}, {x, producer.rect.bottom()}};
        const Point end{producer.rect.right(), producer.y};
        const double riser = left_riser(producer);
        if (broker.rect.x == board_.logs.x) return {start, {riser, start.y}, {riser, end.y}, end};
        return {start, {gutter, start.y}, {gutter, lane_}, {riser, lane_}, {riser, end.y}, end};
    }

    /// The card of this offset, or else the place for the next record.
    Rect slot_of(const End& broker, const Row& row, core::Offset offset) const {
        const auto slot = std::ranges::find_if(row.slots, [&](const Slot& one) {
            return one.ghost == nullptr && one.offset >= offset;
        });
        const auto place = static_cast<std::size_t>(slot - row.slots.begin());
        return board_.card_at(board_.cell(*broker.column, row),
                              std::min(place, std::max(row.places, 1UZ) - 1));
    }

    /// A record passes below the cards that are there, and then rises to its place.
    Path into_log(const End& producer, End broker, const Row& row) const {
        const Rect slot =
            slot_of(broker, row, row.main != nullptr ? row.main->log_end : core::Offset{0});
        const double floor = board_.cell(*broker.column, row).bottom();
        broker.y = std::max(std::min(slot.bottom() + 40, floor - 2), slot.centre().y);
        Path path = to_producer(broker, producer);
        std::ranges::reverse(path);
        path.insert(path.end(), {{slot.centre().x, broker.y}, slot.centre()});
        return path;
    }

    Path to_consumer(const End& broker, const End& consumer) const {
        const Point start{broker.rect.right(), broker.y};
        const Point end{consumer.rect.x, consumer.y};
        const double gutter = start.x + board_.gutter / 2;
        if (const double lane = board_.groups.y - 15; board_.is_upright)
            return {
                start, {gutter, start.y}, {gutter, lane}, {end.x - 14, lane}, {end.x - 14, end.y},
                end};
        const double riser = right_riser(consumer);
        if (start.x >= board_.logs.right() - 1 && riser < board_.groups.x)
            return {start, {riser, start.y}, {riser, end.y}, end};
        return {start, {gutter, start.y}, {gutter, lane_}, {riser, lane_}, {riser, end.y}, end};
    }

    Path between_brokers(const End& from, const End& to, const Row* row,
                         core::Offset offset) const {
        if (from.column == to.column) return {};
        const auto span = static_cast<double>(std::abs(to.column - from.column));
        if (board_.form == Form::stacked) {
            // The farther apart they are, the farther out and the nearer to their middles.
            const double x = from.rect.right() + span * (board_.is_narrow ? 9 : 18);
            const double shift =
                (to.y > from.y ? 1 : -1) * from.rect.height * (span > 1 ? 0.1 : 0.38);
            const double out = from.rect.centre().y + shift;
            const double in = to.rect.centre().y - shift;
            if (row == nullptr || !board_.has_cards)
                return {{from.rect.right(), out}, {x, out}, {x, in}, {to.rect.right(), in}};
            // A log is empty beyond its end, so a copy comes in from there.
            const Point end = slot_of(to, *row, offset).centre();
            return {{from.rect.right(), out}, {x, out}, {x, end.y}, end};
        }
        if (row == nullptr) {
            const double out = from.rect.centre().x;
            const double in = to.rect.centre().x;
            return {{out, from.rect.y}, {out, lane_}, {in, lane_}, {in, to.rect.y}};
        }
        const auto card_of = [&](const End& end) {
            return board_.has_cards ? slot_of(end, *row, offset).centre()
                                    : Point{end.rect.centre().x, end.y};
        };
        Point start = card_of(from);
        const Point end = card_of(to);
        // Between the rows there is nothing to cover.
        const double below = row->area.bottom();
        start.y = std::min(start.y + (board_.has_cards ? board_.card.height / 2 : 0) + 22, below);
        if (span == 1 || !board_.has_cards) return {start, {start.x, below}, {end.x, below}, end};
        const double around = from.rect.bottom() + 17;
        const auto gutter = [&](const End& of, const End& toward) {
            return toward.column > of.column ? of.rect.right() + board_.gutter / 2
                                             : of.rect.x - board_.gutter / 2;
        };
        const double out = gutter(from, to);
        const double in = gutter(to, from);
        return {start,        {start.x, below}, {out, below},   {out, around},
                {in, around}, {in, below},      {end.x, below}, end};
    }

    const Source& source_;
    const Board& board_;
    double lane_;
};

}  // namespace

Router router_of(const Source& source, const Board& board) { return BoardRoutes(source, board); }

Path rounded(const Path& corners) {
    Path path{corners.front()};
    for (std::size_t i = 1; i + 1 < corners.size(); ++i) {
        const Point corner = corners[i];
        const auto toward = [&](Point other) {
            return between(
                corner, other,
                std::min(0.5,
                         22 / std::max(std::hypot(other.x - corner.x, other.y - corner.y), 1.0)));
        };
        const Point in = toward(corners[i - 1]);
        const Point out = toward(corners[i + 1]);
        for (const double part : {0.0, 0.25, 0.5, 0.75, 1.0})
            path.push_back(between(between(in, corner, part), between(corner, out, part), part));
    }
    path.push_back(corners.back());
    return path;
}

}  // namespace brokerscope::sim::stage
