// The brokers, with a replica in each row and their tags on the edge. See board.h.

#include "sim/judge/view/coordinators.h"
#include "sim/picture/stage/replica_cell.h"

namespace brokerscope::sim::stage {
namespace {

/// What is special about a broker right now, as pills on its top edge. The first ones matter most.
class BrokerTags {
public:
    BrokerTags(Pad& pad, const Board& board, const Column& column)
        : pad_(pad),
          source_(pad.source),
          board_(board),
          column_(column),
          line_({column.rect.x + 4, column.rect.y - 12, column.rect.width - 8, 20}) {}

    void draw(bool with_condition) {
        if (with_condition) add({source_.condition(column_.node)}, true);
        if (column_.state == nullptr) return;
        if (source_.disks != nullptr)
            for (const scene::DiskSign& sign : source_.disks->of(column_.node)) {
                const std::string title = sign.title(source_.language);
                pad_.begin(EntityKind::mark, sign.id(column_.node),
                           add({title}, true).value_or(Rect{column_.rect.x, column_.rect.y, 8, 8}),
                           column_.node + ": " + title, sign.meaning(source_.language));
                pad_.sketch.end();
            }
        add_roles();
        if (column_.state->state == ProcessState::up) add_requests();
    }

private:
    std::optional<Rect> add(std::initializer_list<std::string> texts, bool is_dark = false) {
        for (const std::string& text : texts) {
            const auto rect = text.empty() ? std::nullopt
                                           : line_.claim(column_.rect.right(),
                                                         pad_.pill_width(text), column_.rect.width);
            if (!rect || !pad_.free_place(*rect, 0)) continue;
            const auto moving = pad_.token_part(*rect, sprite_id(text));
            pad_.pill(*rect, text, is_dark ? pad_.theme.ink : pad_.theme.panel,
                      {pad_.theme.ink, 1});
            return rect;
        }
        return std::nullopt;
    }

    void add_roles() {
        const core::BrokerId id = column_.state->broker;
        for (const Row& row : board_.rows) {
            if (row.state != nullptr && row.state->adding.contains(id))
                add({pad_.say("adding {}", source_.text(row.partition))});
            if (row.state != nullptr && row.state->removing.contains(id))
                add({pad_.say("to give up {}", source_.text(row.partition))});
        }
        for (const Cast::Reader& reader : source_.cast.readers)
            if (pad_.shows(Layer::coordinators) && !reader.title.empty() && id != core::no_broker &&
                group_coordinator(source_.view, reader.name) == id)
                add({pad_.say("coordinator of {}", reader.name), pad_.say("coordinator")});
        for (const scenario::Broker& broker : source_.scenario.cluster.brokers)
            if (broker.id == column_.node && !broker.rack.empty() && !source_.is_live)
                add({pad_.say("rack {}", broker.rack)});
    }

    void add_requests() {
        const trace::Name name = column_.state->name;
        for (const ThrottledClient& one : source_.view.throttled())
            if (one.broker == name && one.until > source_.time)
                add({pad_.say("{} is throttled", source_.text(one.client))}, true);
        // Between the rise of the high watermark and the response, a request waits for nothing.
        const bool lags = std::ranges::any_of(board_.rows, [&](const Row& row) {
            return row.main != nullptr && row.main->node == name &&
                   row.main->hw < row.main->log_end;
        });
        std::set<std::string> waiting;
        for (const ParkedView& one : source_.view.parked()) {
            if (one.broker != name || source_.scenario.client(source_.text(one.client)) == nullptr)
                continue;
            const std::string who = source_.text(one.client);
            if (source_.cast.left_out.contains(who) || source_.emphasis.is_bystander(who)) continue;
            if (one.api == core::ApiKey::produce && lags && pad_.shows(Layer::requests))
                waiting.insert(pad_.say("{} waits for replicas", who));
            if (one.api == core::ApiKey::offset_commit && pad_.shows(Layer::requests))
                waiting.insert(pad_.say("{} waits for its commit", who));
            if (one.api == core::ApiKey::fetch && pad_.shows(Layer::polling))
                waiting.insert(pad_.say("Fetch from {} waits", who));
        }
        for (const std::string& text : waiting) add({text});
    }

    Pad& pad_;
    const Source& source_;
    const Board& board_;
    const Column& column_;
    LabelLine line_;
};

void draw_header(Pad& pad, const Board& board, const Column& column, bool has_replicas) {
    const Rect& rect = column.rect;
    const bool is_stacked = board.form == Board::Form::stacked;
    const bool is_wide = !is_stacked && rect.width >= 196;
    if (is_stacked && (board.has_side_titles() || !has_replicas))
        pad.node_title({rect.x + Board::padding, rect.centre().y - 21,
                        board.logs.width >= 520 ? 136.0 : 86.0, 20},
                       column.node, Icon::broker, false);
    else if (!is_stacked && rect.width >= 90)
        pad.node_title({rect.x + 10, rect.y + 3, rect.width - 18, Board::header - 3}, column.node,
                       Icon::broker, is_wide);
    else if (const std::string number = short_name(column.node);
             !is_stacked && text_width(number, pad.bold(11)) <= rect.width)
        pad.write_name({rect.x, rect.y, rect.width, Board::header}, {number},
                       pad.bold(15, Align::centre));
    BrokerTags(pad, board, column).draw(!is_wide);
}

void draw_without_replicas(Pad& pad, const Board& board, const Column& column) {
    Rect rect = column.rect;
    if (board.form == Board::Form::stacked)
        rect = {rect.x + 110, rect.y, rect.width - 110, rect.height};
    else
        rect = {rect.x, rect.y + Board::header, rect.width, rect.height - Board::header};
    if (rect.width < 130) return;
    const TextStyle style = pad.quiet(14, Align::centre);
    const auto lines = scene::wrap(
        pad.source.is_live ? pad.say("No replicas here. Kafka does not move existing partitions.")
                           : pad.say("No replicas here"),
        style, rect.width - 2 * Board::padding, 5);
    double y = rect.centre().y - 10 * static_cast<double>(lines.size());
    for (const std::string& line : lines) {
        pad.sketch.text({rect.x, y, rect.width, 20}, line, style);
        y += 20;
    }
}

void draw_column(Pad& pad, const Board& board, const Column& column) {
    const Rect& rect = column.rect;
    const bool is_topic = board.form == Board::Form::topic;
    const auto moving = pad.frame(rect, sprite_id("node", column.node));
    if (is_topic)
        pad.sketch.box(rect, 12, {pad.theme.panel}, {pad.theme.hairline, 1.5});
    else
        pad.node_card(rect, column.node);
    bool has_replicas = false;
    for (const Row& row : board.rows)
        for (const ReplicaView* replica : row.replicas) {
            if (is_topic ? replica != row.main
                         : column.state == nullptr || replica->node != column.state->name)
                continue;
            has_replicas = true;
            ReplicaCell(pad, board, column, row, *replica).draw();
        }
    for (const Row& row : board.rows)
        if (board.has_cards && board.form != Board::Form::stacked && has_replicas &&
            !(is_topic && &row == &board.rows.front()))
            pad.sketch.line({rect.x + Board::padding, row.area.y},
                            {rect.right() - Board::padding, row.area.y}, {pad.theme.hairline, 1});
    if (is_topic) return;
    draw_header(pad, board, column, has_replicas);
    if (!has_replicas && (board.rows.empty() || board.rows.front().state != nullptr))
        draw_without_replicas(pad, board, column);
}

}  // namespace

void draw_brokers(Pad& pad, const Board& board) {
    for (const Column& column : board.columns) draw_column(pad, board, column);
}

}  // namespace brokerscope::sim::stage
