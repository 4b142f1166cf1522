#pragma once
// Where things are on the board: producers on the left, brokers as columns, the partitions of one
// topic as rows, and consumer groups on the right, level with the rows that they own. On a phone
// the board is upright: producers above the brokers, and groups below them. A single partition has
// its replicas stacked, so that equal records line up.

#include "sim/teach/sandbox/screen/pad.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::sandbox {

/// A place for one card in a row. All replicas of a partition have the same, so that equal records
/// are in the same place.
struct Slot {
    core::Offset offset;
    const Harm* ghost = nullptr;  ///< the lost record that was here
    bool is_after_gap = false;    ///< the slots before it are kept in view, and much older
};

struct Row {
    trace::Partition partition;
    Rect area;  ///< across all columns
    std::vector<const ReplicaView*> replicas;
    const PartitionView* state = nullptr;  ///< null: it does not exist yet
    std::vector<const Harm*> harms;        ///< that last
    std::optional<Blockage> blockage;
    std::vector<Slot> slots;
};

struct Column {
    std::string node;
    Rect rect;
    const NodeView* state = nullptr;
    std::optional<Row> band = {};  ///< on a stacked board: the only row, with this broker's area

    const Row& part_of(const Row& row) const { return band ? *band : row; }
    const Row& part_of(Row&&) const = delete;
};

struct Board {
    static constexpr double header = 40;

    Rect area;
    bool is_upright = false;
    bool is_stacked = false;
    double gutter = 18;
    std::vector<Column> columns;
    std::vector<Row> rows;
    /// False: there are too many brokers or partitions for cards, and a replica is a bar.
    bool has_cards = true;
    std::int64_t longest_log = 1;  ///< it has the full length of a bar
    scene::Size card{32, 36};
    Rect labels;  ///< of the rows
    Rect producers;
    Rect groups;
    double steppers = 0;  ///< the top of those for topics and groups
    /// Where messages enter and leave each client; a consumer has one for each row that it owns.
    std::map<std::string, Point, std::less<>> ports;
    std::map<std::pair<std::string, std::int32_t>, Point> row_ports;

    double pitch() const { return card.width + 5; }
    /// Whether a row has room for a line of text above its cards, and for one below.
    bool has_captions(const Row& row) const {
        return has_cards && row.area.height >= card.height + 28;
    }
    bool has_offsets(const Row& row) const {
        return has_cards && row.area.height >= card.height + 43;
    }
    /// A stacked broker has its name and its role on the left of its cards.
    double cards_left(const Column& of) const { return of.rect.x + (is_stacked ? 164 : 12); }
    /// The card number `place` in a row, counted from `left`.
    Rect card_at(double left, const Row& row, std::size_t place) const;
    Rect caption_at(double left, double width, const Row& row) const;
    Rect footnote_at(double left, double width, const Row& row) const;
    const Row* row(trace::Partition partition) const;
    const Column* column(std::string_view node) const;
};

Board lay_out(const Pad& pad, Rect area);
void draw_row_labels(Pad& pad, const Board& board);
void draw_brokers(Pad& pad, const Board& board);
void draw_watermarks(Pad& pad, const Board& board, const Column& column, const Row& row,
                     const ReplicaView& leader);
/// On top of the brokers.
void draw_row_states(Pad& pad, const Board& board);
/// These two fill in the ports.
void draw_producers(Pad& pad, Board& board);
void draw_groups(Pad& pad, Board& board);
void draw_parcels(Pad& pad, const Board& board);
/// Their stepper at the left of `area`, and a card for each.
void draw_controllers(Pad& pad, Rect area);

/// The batch with this offset; null if the replica has none.
const LogBatch* batch_at(const ReplicaView& replica, core::Offset offset);

}  // namespace brokerscope::sim::sandbox
