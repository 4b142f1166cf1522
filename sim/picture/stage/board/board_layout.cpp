// The places of the board's parts. They depend on who is on the board and on its size, and not on
// what the logs hold. See board.h.

#include "sim/picture/stage/board/board.h"

#include <cmath>

namespace brokerscope::sim::stage {
namespace {

using Form = Board::Form;

constexpr double row_height_max = 136;
constexpr double band_gap = 9;
/// Above the brokers, for messages that pass them.
constexpr double lane_height = 30;
constexpr double foot_height = 31;
constexpr double narrow_below = 1000;
constexpr double narrow_producers = 112;
constexpr double narrow_consumers = 176;
constexpr double upright_width = 406;
constexpr double lock_row_height = Pad::two_lines + 12;

double count_of(const auto& things) {
    return static_cast<double>(std::max<std::size_t>(things.size(), 1));
}

/// Code does not wrap, so a column that has some is at least this wide.
double code_width(const std::vector<Box>& boxes, double width) {
    const auto has_code = [](const Box& box) {
        return std::ranges::any_of(box.shelves,
                                   [](const Shelf& one) { return one.code.has_value(); });
    };
    return std::ranges::any_of(boxes, has_code) ? width : 0;
}

/// Above the first row.
double header_of(const Board& board) { return board.form == Form::topic ? 4 : Board::header; }

/// A group that is level with the rows has its title in the lane.
double lane_of(const Board& board) {
    return board.form != Form::topic                  ? lane_height
           : board.is_level || board.rows.size() == 1 ? 36
                                                      : 10;
}

double coordinators_height(const Pad& pad) {
    const auto ids = static_cast<double>(transactional_ids(pad.source).size());
    return ids > 0 ? 32 + 26 * ids : 0;
}

/// A single row has its partition's name above them, where width is scarce.
double labels_width(const Pad& pad, const Board& board, bool is_narrow) {
    if (!is_narrow) return 112;
    if (board.rows.size() == 1 && board.form != Form::grid) return 0;
    double width = 0;
    for (const Row& row : board.rows)
        width = std::max(width, text_width(pad.source.text(row.partition), pad.bold(14)));
    return std::min(width, 100.0) + 12;
}

double logs_height_least(const Pad& pad, const Board& board) {
    const bool has_details = pad.shows_keys() || pad.shows(Layer::sequences) ||
                             pad.shows(Layer::epochs) ||
                             (pad.shows(Layer::transactions) && board.form == Form::topic);
    const double row = (has_details ? Pad::two_lines : 36) + 42;
    const bool needs_marks =
        pad.shows(Layer::positions) || pad.shows(Layer::disks) || pad.shows(Layer::transactions);
    if (board.form == Form::stacked)
        return count_of(board.columns) * (row + 7 + (needs_marks ? 21 : 0) + band_gap) - band_gap;
    const double rows = count_of(board.rows);
    return header_of(board) + 5 +
           (rows <= 3 ? rows * (row + (needs_marks && rows < 3 ? 21 : 0))
                      : std::clamp(rows * 36, 240.0, 300.0));
}

/// Returns the part of `room` that they take.
Rect place_logs(const Pad& pad, Board& board, Rect room) {
    const double columns = count_of(board.columns);
    const double more = std::max(board.marks_wanted - 1, 0) * Board::mark_pitch;
    room.width = std::max(room.width, 40.0);
    room.height = std::max(room.height, Board::header + 20);
    if (board.form == Form::stacked) {
        const double pitch = std::floor(std::min(150 + more, (room.height + band_gap) / columns));
        const double height = pitch * columns - band_gap;
        const Rect all{room.x, std::round(room.centre().y - height / 2), room.width, height};
        for (double y = all.y; Column & column : board.columns) {
            column.rect = {all.x, y, all.width, pitch - band_gap};
            y += pitch;
        }
        board.rows.front().area = {all.x, all.y + Board::header, all.width,
                                   height - Board::header - 4};
        return all;
    }
    const double row_height = std::min(row_height_max + more,
                                       (room.height - header_of(board) - 4) / count_of(board.rows));
    const double height = header_of(board) + row_height * count_of(board.rows) + 4;
    board.gutter = std::min(columns > 8       ? 4
                            : board.is_narrow ? 10
                                              : 18,
                            static_cast<int>(room.width / columns / 4));
    double width = (room.width + board.gutter) / columns - board.gutter;
    if (width > 40)
        width = std::floor(pad.source.is_live && board.form == Form::grid ? std::min(width, 300.0)
                                                                          : width);
    const double wide = columns * (width + board.gutter) - board.gutter;
    const Rect all{std::round(room.centre().x - wide / 2), std::round(room.centre().y - height / 2),
                   wide, height};
    for (double x = all.x; Column & column : board.columns) {
        column.rect = {x, all.y, width, height};
        x += width + board.gutter;
    }
    for (double y = all.y + header_of(board); Row & row : board.rows) {
        row.area = {all.x, y, all.width, row_height};
        y += row_height;
    }
    board.has_cards = row_height >= 30 && width >= 90;
    return all;
}

/// The logs, and below them the transaction coordinators. Returns where they end.
double place_middle(const Pad& pad, Board& board, Rect room, double labels) {
    const double below = coordinators_height(pad);
    room.height -= below;
    board.logs = place_logs(pad, board, room);
    board.labels = {board.logs.x - labels, board.logs.y, labels, board.logs.height};
    board.coordinators = {board.logs.x, board.logs.bottom() + 6, board.logs.width, below - 6};
    fill_slots(pad, board);
    return board.logs.bottom() + below;
}

double consumers_width(const Pad& pad, const Board& board, bool is_crowded) {
    const double width = board.area.width;
    if (!board.is_level) {
        if (board.consumers.empty()) return 0;
        return board.is_narrow ? std::max(narrow_consumers, width * 0.26)
               : board.form == Form::grid && board.columns.size() > 2
                   ? 224
                   : (board.form == Form::topic && !pad.shows(Layer::transactions) ? 0.31 : 0.26) *
                         width;
    }
    const double groups = count_of(pad.source.cast.readers);
    const double each = groups > 2 || (board.is_narrow && groups > 1) ? 132
                        : is_crowded                                  ? narrow_consumers
                        : board.form == Form::topic                   ? 260
                                                                      : 206;
    return groups * (each + 10) - 10;
}

double upright_producers_height(const Pad& pad, const Board& board) {
    if (pad.source.is_live) return 68;
    if (board.producers.size() == 1)
        return std::max(least_height(pad, board.producers, upright_width - 20), 80.0);
    return board.producers.empty() ? 0 : 92;
}

double upright_consumers_height(const Pad& pad, const Board& board) {
    // Below its rows, a group shows its members that own nothing.
    if (board.is_level) return Board::header + std::min(68 * count_of(board.rows), 344.0) + 34;
    if (board.consumers.empty()) return 0;
    double height = std::min(least_height(pad, board.consumers, upright_width - 20), 320.0);
    // The sandbox scrolls, so it can keep a row for each member's locks.
    for (const Cast::Reader& reader : pad.source.cast.readers)
        if (pad.source.is_live && reader.is_share)
            height += lock_row_height * static_cast<double>(reader.members.size());
    return height;
}

}  // namespace

Size least_size(const Pad& pad, const Board& board, bool is_upright, const Reserved& reserved) {
    const double middle = (is_upright ? lane_height : lane_of(board)) +
                          logs_height_least(pad, board) + coordinators_height(pad) + foot_height;
    const double grid =
        board.form == Form::grid && board.columns.size() <= 5 ? 108 * count_of(board.columns) : 300;
    if (is_upright)
        return {std::max(upright_width, grid + labels_width(pad, board, true)),
                upright_producers_height(pad, board) + middle + lane_height +
                    upright_consumers_height(pad, board)};
    const double right = board.is_level && pad.source.cast.readers.size() > 1 ? 274
                         : board.is_level || !board.consumers.empty()         ? narrow_consumers
                                                                              : 0;
    const double left =
        std::max(narrow_producers, code_width(board.producers, Code::producer_width));
    const double code = code_width(board.consumers, Code::consumer_width);
    const double clients =
        std::max(least_height(pad, board.producers, left),
                 least_height(pad, board.consumers, std::max(narrow_consumers, code)));
    return {left + std::max(labels_width(pad, board, true) + 6, 34.0) + std::max(grid, 300.0) + 36 +
                std::max(right, code),
            std::max(middle - reserved.above_clients, clients <= 480 ? clients : 0)};
}

void lay_out(const Pad& pad, Board& board, Rect area, const Reserved& reserved) {
    board.area = area;
    board.is_narrow = area.width < narrow_below;
    // The clients get their full width only if the brokers still have room for five cards each.
    const double groups = board.is_level ? count_of(pad.source.cast.readers) : 1.5;
    const bool is_crowded =
        area.width <
        420 + groups * 216 + (board.form == Form::grid ? count_of(board.columns) : 2) * 220;
    const double spare = std::max(area.width - 700, 0.0) / 10;
    const double usual = board.is_narrow      ? narrow_producers + spare
                         : is_crowded         ? 140
                         : pad.source.is_live ? 204
                                              : 174;
    const double producers = std::max(usual, code_width(board.producers, Code::producer_width));
    const double consumers = std::max(consumers_width(pad, board, is_crowded),
                                      code_width(board.consumers, Code::consumer_width));
    const double labels = labels_width(pad, board, board.is_narrow);
    const double left = area.x + producers +
                        (board.is_narrow                     ? std::max(labels + 6, 34 + spare)
                         : is_crowded || !pad.source.is_live ? 120
                                                             : 150);
    const double right = area.right() - consumers -
                         (board.is_narrow ? 36 + spare
                          : is_crowded    ? 56
                                          : 76);
    const double bottom = place_middle(
        pad, board,
        {left, area.y + lane_of(board), right - left, area.height - lane_of(board) - foot_height},
        labels);
    const double foot =
        board.form == Form::topic && board.is_narrow ? board.labels.x : board.logs.x;
    board.foot = {foot, bottom + 6, board.logs.right() - foot, 25};

    const double middle = board.logs.centre().y;
    const double top = area.y + reserved.above_clients;
    arrange(pad, board.producers, {area.x, top, producers, area.bottom() - top}, middle,
            pad.source.is_live ? std::clamp(board.logs.height, 240.0, 360.0) : 0);
    const double raised = Board::header - header_of(board);
    board.groups = {area.right() - consumers, board.logs.y - raised, consumers,
                    board.logs.height + raised};
    arrange(pad, board.consumers, {board.groups.x, top, consumers, area.bottom() - top}, middle);
}

void lay_out_upright(const Pad& pad, Board& board, Rect area) {
    board.area = area;
    board.is_upright = board.is_narrow = true;
    const double above = upright_producers_height(pad, board);
    const double pitch = std::min((area.width + 6) / count_of(board.producers),
                                  pad.source.is_live ? 206 : area.width + 6);
    for (double x = area.x; Box & box : board.producers) {
        std::vector<Box> alone{box};
        arrange(pad, alone, {x, area.y, std::max(pitch - 6, 1.0), above}, area.y + above);
        box = alone.empty() ? Box{} : alone.front();
        x += pitch;
    }
    const double below = upright_consumers_height(pad, board);
    const double labels = pad.source.is_live ? 30 : labels_width(pad, board, true);
    const double left = std::max(labels, 20.0);
    const double bottom =
        place_middle(pad, board,
                     {area.x + left, area.y + above + lane_height,
                      area.width - left - (board.form == Form::stacked ? 20 : 0),
                      area.height - above - below - 2 * lane_height - foot_height},
                     labels);
    board.groups = {area.x + left, bottom + lane_height, area.width - left,
                    below - (board.is_level ? 30 : 0)};
    if (!board.is_level)
        board.groups = {area.x + 20, board.groups.y, area.width - 20,
                        area.bottom() - foot_height - board.groups.y};
    arrange(pad, board.consumers, board.groups, board.groups.y);
    board.foot = {area.x, area.bottom() - 26, area.width, 25};
}

}  // namespace brokerscope::sim::stage
