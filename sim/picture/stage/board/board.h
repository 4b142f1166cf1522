#pragma once
// Where things are on the stage: producers on the left, the logs in the middle, consumers on the
// right, and the controllers below. On a phone the board is upright: producers above the logs, and
// consumers below them.

#include "sim/picture/stage/blockage.h"
#include "sim/picture/stage/board/boxes.h"

namespace brokerscope::sim::stage {

/// A place for one card in a row. All running replicas of a partition have the same, so that equal
/// records are in the same place.
struct Slot {
    core::Offset offset;
    const Harm* ghost = nullptr;  ///< the lost record that was here
    bool is_after_gap = false;    ///< records are left out before it
};

struct Row {
    trace::Partition partition;
    Rect area = {};  ///< across all columns
    std::vector<const ReplicaView*> replicas = {};
    const ReplicaView* main = nullptr;     ///< the leader's, or else the most recent
    const PartitionView* state = nullptr;  ///< null: it does not exist yet
    std::vector<const Harm*> harms = {};
    std::optional<Blockage> blockage = {};
    std::vector<Slot> slots = {};
    std::size_t places = 0;  ///< for slots
};

struct Column {
    std::string node;  ///< empty in the form `topic`
    Rect rect = {};
    const NodeView* state = nullptr;
};

/// Room that stays free for controls.
struct Reserved {
    double in_producer = 0;  ///< at the foot of each
    double above_clients = 0;
};

struct Board {
    enum class Form : std::uint8_t {
        grid,     ///< brokers are columns, and partitions are rows
        stacked,  ///< the replicas of one partition are above each other
        topic,    ///< one log for each partition, and the brokers next to the controllers
    };
    static constexpr double header = 40;
    static constexpr double padding = 12;
    static constexpr double mark_pitch = 21;

    Rect area;
    Form form = Form::grid;
    bool is_upright = false;
    bool is_narrow = false;
    bool is_level = false;  ///< each consumer is level with the rows that it owns
    /// False: there are too many brokers or partitions for cards, and a replica is a bar.
    bool has_cards = true;
    int marks_wanted = 0;  ///< lines below the offsets, for the labels of layers
    double card_gap = 5;
    double gutter = 18;
    std::int64_t longest_log = 1;  ///< it has the full length of a bar
    Size card{32, 36};
    std::vector<Column> columns = {};
    std::vector<Row> rows = {};
    std::vector<Box> producers = {};
    std::vector<Box> consumers = {};  ///< empty if the board is level
    Rect logs = {};                   ///< all columns
    Rect labels = {};                 ///< of the rows
    Rect groups = {};
    Rect coordinators = {};  ///< of transactions
    Rect foot = {};
    /// Filled in while it is drawn, for the ends of messages. A consumer that is level with its
    /// rows has a port for each.
    std::map<std::string, Rect, std::less<>> nodes = {};
    std::map<std::pair<std::string, trace::Partition>, Point> row_ports = {};

    double pitch() const { return card.width + card_gap; }
    /// A wide stacked broker has its name and its role on the left of its cards.
    bool has_side_titles() const {
        return form == Form::stacked && columns.size() > 1 &&
               (logs.width >= 520 || columns.front().rect.height < 64);
    }
    /// The part of a column that is for one row's cards and their labels.
    Rect cell(const Column& column, const Row& row) const;
    /// Whether a cell has room for a line of text above its cards, and for one below.
    bool has_captions(Rect cell) const { return has_cards && cell.height >= card.height + 26; }
    bool has_offsets(Rect cell) const { return has_cards && cell.height >= card.height + 42; }
    int marks_in(Rect cell) const {
        return std::clamp(static_cast<int>((cell.height - card.height - 42) / mark_pitch), 0,
                          marks_wanted);
    }
    Rect card_at(Rect cell, std::size_t place) const;
    /// Each has no height if the cell has no room for it.
    Rect caption_line(Rect cell) const;
    Rect offset_line(Rect cell) const;
    std::vector<LabelLine> mark_lines(Rect cell) const;

    const Row* row(trace::Partition partition) const;
    const Column* column(std::string_view node) const;
};

/// What is on the board, without any places yet.
Board fill_board(const Pad& pad, const Reserved& reserved = {});
/// The size below which something that matters would be left out, without `above_clients`.
Size least_size(const Pad& pad, const Board& board, bool is_upright, const Reserved& reserved = {});
void lay_out(const Pad& pad, Board& board, Rect area, const Reserved& reserved = {});
void lay_out_upright(const Pad& pad, Board& board, Rect area);
void draw_board(Pad& pad, Board& board);

/// Chooses the size of the cards, and the records that are in view.
void fill_slots(const Pad& pad, Board& board);
/// The log of a broker that is down stands still while the others scroll, so it has its own slots.
/// Nothing: those of the row apply.
std::optional<std::vector<Slot>> stopped_slots(const Source& source, const Row& row,
                                               const ReplicaView& replica);
void draw_row_labels(Pad& pad, const Board& board);
void draw_brokers(Pad& pad, const Board& board);
/// On top of the brokers.
void draw_row_states(Pad& pad, const Board& board);
void draw_level_groups(Pad& pad, Board& board);
/// A small card for each of `nodes`, in one line. Returns their places.
std::map<std::string, Rect, std::less<>> draw_chips(Pad& pad, Rect area,
                                                    const std::vector<std::string>& nodes);
/// Those that the board has a line for, if that layer is on.
std::vector<std::string> transactional_ids(const Source& source);
void draw_transaction_coordinators(Pad& pad, Rect area);

}  // namespace brokerscope::sim::stage
