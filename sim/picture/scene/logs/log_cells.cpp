#include "sim/picture/scene/logs/log_cells.h"

#include "sim/judge/view/records/batch_records.h"
#include "sim/picture/scene/disk/disk_signs.h"
#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/logs/log_transactions.h"
#include "sim/picture/scene/record_label.h"
#include "sim/picture/scene/sentences/ghost_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

namespace brokerscope::sim::scene {

namespace {

/// Copies of a record are looked for so many batches before and behind the window.
constexpr std::size_t batches_around = 128;

std::vector<std::string_view> producers_of(const scenario::Scenario& scenario) {
    std::vector<std::string_view> found;
    for (const scenario::Client& client : scenario.clients)
        if (client.producer || (client.consumer && !client.consumer->process.emit.empty()))
            found.push_back(client.id);
    return found;
}

/// The longest form of a record's name that fits; empty if none does. The leader's names are bold:
/// what has no room there is brief in every row.
std::string label_of(const RecordId& record, const RecordLabels& labels,
                     const trace::NameTable& names, TextStyle style, double width, bool in_full) {
    style.bold = true;
    if (in_full) return to_string(record, names);
    std::string brief = labels.of(record, names);
    if (text_width(numbered(brief), style) <= width) return numbered(brief);
    if (text_width(brief, style) <= width) return brief;
    return {};
}

/// One record's place in a replica's log.
struct Cell {
    core::Offset offset;
    LogBatch batch;
    std::optional<RecordId> record;
};

std::vector<Cell> cells_between(const Moment& moment, const ReplicaView& replica, core::Offset from,
                                core::Offset to) {
    const ReplicaLog& log = replica.log;
    std::vector<Cell> found;
    for (std::size_t i = log.lower_bound(from); i < log.size() && log[i].base < to; ++i) {
        const LogBatch batch = log[i];
        for (core::Offset at = std::max(batch.base, from); at < std::min(batch.end(), to); ++at) {
            if (!log.holds(at)) continue;
            found.push_back({at, batch, record_in(moment.index, replica.partition, batch, at)});
        }
    }
    return found;
}

/// Records that lie at more than one offset, with how often.
std::map<RecordId, int> copies_in(const Moment& moment, const ReplicaView& replica,
                                  const LogsPlan& plan) {
    const ReplicaLog& log = replica.log;
    std::map<RecordId, int> copies;
    const std::size_t low = log.lower_bound(plan.first);
    const std::size_t high = log.lower_bound(plan.last());
    const std::size_t begin = low > batches_around ? low - batches_around : 0;
    const std::size_t end = std::min(high + batches_around, log.size());
    for (std::size_t i = begin; i < end; ++i) {
        const LogTransaction* transaction = log.transaction_of(log[i]);
        if (log[i].control || (transaction != nullptr && transaction->is_aborted())) continue;
        for (std::int32_t n = 0; n < std::min(log[i].count, 64); ++n)
            if (const auto record =
                    record_in(moment.index, replica.partition, log[i], log[i].base + n))
                ++copies[*record];
    }
    std::erase_if(copies, [](const auto& one) { return one.second < 2; });
    return copies;
}

class CellPainter {
public:
    CellPainter(Easel& easel, const Moment& moment, const LogsPlan& plan, const ReplicaRow& row,
                const std::string& id)
        : easel_(easel),
          moment_(moment),
          plan_(plan),
          row_(row),
          id_(id),
          theme_(easel.theme()),
          labels_(moment.scenario),
          committed_end_(moment.view.committed_end(*row.replica)),
          late_(harmed(moment, row.replica->partition, Harm::Kind::written_late)) {}

    void paint() {
        const std::map<RecordId, int> copies = copies_in(moment_, *row_.replica, plan_);
        in_full_ = all_fit();
        std::map<RecordId, Point> firsts;
        for (const Cell& cell : cells_between(moment_, *row_.replica, plan_.first, plan_.last())) {
            const auto found = cell.record ? copies.find(*cell.record) : copies.end();
            paint(cell, found == copies.end() ? 1 : found->second);
            if (found == copies.end()) continue;
            const Point at{rect_of(cell.offset).x + 3, top() + 1};
            const auto [first, is_first] = firsts.try_emplace(found->first, at);
            if (!is_first) draw_tie(easel_.of(-1), at, first->second, plan_.lane * 0.8, theme_);
        }
        for (const ReplicaLog::Gap& gap : row_.replica->log.gaps()) paint_gap(gap);
        paint_base();
        if (row_.cut) paint_cut(row_.cut->from, row_.cut->strength);
    }

private:
    double line() const { return theme_.line * plan_.scale; }
    double top() const { return row_.rect.y + plan_.lane; }

    Rect rect_of(core::Offset offset, bool first_of_batch = true, bool last_of_batch = true) const {
        const double wide = plan_.column > 24 ? 3 : 1.5;
        const double left = first_of_batch ? wide : 0.5;
        const double right = last_of_batch ? wide : 0.5;
        return {plan_.x_of(offset) + left, top() + 1, plan_.column - left - right, plan_.cell - 3};
    }

    /// The row's own hue: deep for a leader, lighter for who follows.
    Colour hue() const {
        switch (row_.state) {
            case ReplicaState::leader:
            case ReplicaState::old_leader: return theme_.leader;
            case ReplicaState::in_sync: return theme_.in_sync;
            case ReplicaState::out_of_sync: return theme_.out_of_sync;
            case ReplicaState::offline: return theme_.offline;
        }
        return theme_.offline;
    }

    const LogTransaction* transaction_of(const Cell& cell) const {
        return row_.replica->log.transaction_of(cell.batch);
    }

    std::string name_of(const Cell& cell) const {
        if (const LogTransaction* ended = cell.batch.control ? transaction_of(cell) : nullptr)
            return std::string(ended->is_committed ? easel_.say("commit marker")
                                                   : easel_.say("abort marker"));
        if (cell.batch.control) return easel_.say("control record");
        if (cell.record) return to_string(*cell.record, moment_.view.names());
        return fmt::format("{} {}", easel_.say("record at"), cell.offset.value);
    }

    bool is_late(const Cell& cell) const {
        return cell.record && std::ranges::binary_search(late_, *cell.record);
    }

    bool is_tombstone(const Cell& cell) const {
        return cell.record && moment_.index.is_tombstone(*cell.record);
    }

    std::string facts_of(const Cell& cell, int copies) const {
        const ReplicaView& replica = *row_.replica;
        std::string facts = fmt::format(
            "{} {}, {}, {}, e{}", easel_.say("offset"), cell.offset.value,
            cell.offset < committed_end_ ? easel_.say("committed")
                                         : easel_.say("not committed yet"),
            cell.offset < replica.synced ? easel_.say("synced") : easel_.say("in the page cache"),
            cell.batch.epoch.value);
        if (cell.batch.count > 1)
            facts += fmt::format(", {} {}", easel_.say("batch of"), cell.batch.count);
        if (const LogTransaction* transaction = transaction_of(cell);
            transaction && !cell.batch.control)
            facts += fmt::format(", {}", easel_.say(state_of(*transaction)));
        if (is_late(cell)) facts += fmt::format(", {}", easel_.say(late_words));
        if (is_tombstone(cell)) facts += fmt::format(", {}", easel_.say(tombstone_words));
        if (replica.log.is_damaged(cell.offset)) facts += easel_.say(", corrupted on disk");
        if (copies > 1) facts += fmt::format(", {} {}", easel_.say("copies in this log:"), copies);
        return facts;
    }

    void paint(const Cell& cell, int copies) {
        const Rect rect = rect_of(cell.offset, cell.offset == cell.batch.base,
                                  cell.offset + 1 == cell.batch.end());
        const EntityIndex entity =
            easel_.entity(EntityKind::record, fmt::format("record:{}#{}", id_, cell.offset.value),
                          {plan_.x_of(cell.offset), rect.y, plan_.column, rect.height},
                          name_of(cell), facts_of(cell, copies));
        const bool committed = cell.offset < committed_end_;
        const LogTransaction* transaction = transaction_of(cell);
        const bool is_aborted = transaction != nullptr && transaction->is_aborted();
        const Colour solid = is_aborted                                     ? theme_.track
                             : transaction != nullptr && cell.batch.control ? theme_.good
                                                                            : hue();
        const Colour fill = committed ? solid : theme_.panel;
        const Pen pen{.colour = committed ? mix(hue(), theme_.ink, 0.35) : theme_.ink,
                      .width = line() * (committed ? 0.8 : 1),
                      .dash = committed ? Dash::solid : Dash::dashed};
        if (cell.batch.control) {
            const Point middle = rect.centre();
            const double r = std::min(rect.width, rect.height) / 2;
            easel_.polygon({{middle.x, middle.y - r},
                            {middle.x + r, middle.y},
                            {middle.x, middle.y + r},
                            {middle.x - r, middle.y}},
                           {.colour = fill}, pen, entity);
            if (transaction != nullptr && r > plan_.small * 0.7)
                easel_.text(rect, is_aborted ? "A" : "C",
                            {.size = plan_.small,
                             .bold = true,
                             .align = Align::centre,
                             .colour = ink_on(fill, theme_)},
                            entity);
            return;
        }
        easel_.box(rect, 3 * plan_.scale, {.colour = fill}, pen, entity);
        TextStyle style{.size = plan_.small,
                        .bold = row_.state == ReplicaState::leader,
                        .align = Align::centre,
                        .colour = ink_on(fill, theme_)};
        if (cell.record) {
            const std::string label = label_of(*cell.record, labels_, moment_.view.names(), style,
                                               rect.width - 2, in_full_);
            easel_.text(rect, label, style, entity);
        }
        if (is_aborted)
            easel_.line({rect.x + 2, rect.bottom() - 2}, {rect.right() - 2, rect.y + 2},
                        {.colour = theme_.quiet, .width = 0.8 * line()}, entity);
        if (copies > 1 && !is_aborted) paint_copies(rect, copies, entity);
        if (is_late(cell)) mark_card(easel_.of(entity), rect, HarmSign::out_of_order, theme_);
        if (is_tombstone(cell)) draw_tombstone(easel_.of(entity), rect, theme_, line());
        if (row_.replica->log.is_damaged(cell.offset))
            draw_crack(easel_.of(entity), rect, theme_, line());
    }

    /// The same record at two offsets: a badge in the lane above, with its number.
    void paint_copies(const Rect& cell, int copies, EntityIndex entity) {
        const TextStyle style{.size = plan_.small,
                              .bold = true,
                              .align = Align::centre,
                              .colour = ink_on(theme_.violation, theme_)};
        const std::string text = fmt::format("{}×", copies);
        const double width = text_width(text, style) + 6;
        easel_.box(cell, 3 * plan_.scale, {}, {.colour = theme_.violation, .width = 2 * line()},
                   entity);
        if (width > plan_.column + 4 || plan_.lane < plan_.small) return;
        const Rect badge{cell.centre().x - width / 2, cell.y - plan_.lane + 1, width,
                         plan_.lane - 2};
        easel_.box(badge, 3, {.colour = theme_.violation}, {}, entity);
        easel_.text(badge, text, style, entity);
    }

    /// A dotted line in place of the records that compaction took.
    void paint_gap(const ReplicaLog::Gap& gap) {
        const core::Offset from = std::max({gap.from, plan_.first, row_.replica->log_start});
        const core::Offset to = std::min(gap.to, plan_.last());
        if (to <= from) return;
        const double y = top() + plan_.cell / 2;
        const EntityIndex mark = easel_.entity(
            EntityKind::mark, fmt::format("mark:compacted:{}#{}", id_, gap.from.value),
            {plan_.x_of(from), top(), plan_.x_of(to) - plan_.x_of(from), plan_.cell},
            easel_.say("compacted"), easel_.say("replaced by later records with the same keys"));
        easel_.line({plan_.x_of(from) + 4, y}, {plan_.x_of(to) - 4, y},
                    {.colour = theme_.quiet, .width = line(), .dash = Dash::dotted}, mark);
    }

    /// The thick line under what is synced.
    void paint_base() {
        const core::Offset from = std::max(plan_.first, row_.replica->log_start);
        const core::Offset to = std::min(plan_.last(), row_.replica->synced);
        if (to <= from) return;
        const double y = top() + plan_.cell + 1;
        const Rect bounds{plan_.x_of(to) - 5, y - 2, 7, 7};
        const EntityIndex mark =
            easel_.entity(EntityKind::mark, "mark:synced:" + id_, bounds,
                          fmt::format("{} {}", easel_.say("synced"), row_.replica->synced.value),
                          easel_.say("records below it survive a power loss"));
        const Pen pen{.colour = theme_.ink, .width = 2.4 * line()};
        easel_.line({plan_.x_of(from) + 2, y}, {plan_.x_of(to) - 2, y}, pen, mark);
        easel_.line({plan_.x_of(to) - 2, y}, {plan_.x_of(to) - 2, y + 5 * plan_.scale},
                    {.colour = theme_.ink, .width = line()}, mark);
    }

    /// What was cut off: struck through, fading; no part of the log any more.
    void paint_cut(core::Offset from, double strength) {
        const Colour ink = faded(theme_.ink, strength);
        for (const LogBatch& batch : row_.replica->log.last_cut()) {
            for (core::Offset at = batch.base; at < batch.end(); ++at) {
                if (at < from || !plan_.shows(at)) continue;
                const Rect rect = rect_of(at);
                easel_.box(rect, 3 * plan_.scale, {},
                           {.colour = ink, .width = line(), .dash = Dash::dotted});
                TextStyle style{
                    .size = plan_.small, .strike = true, .align = Align::centre, .colour = ink};
                if (const auto record =
                        record_in(moment_.index, row_.replica->partition, batch, at))
                    easel_.text(rect,
                                label_of(*record, labels_, moment_.view.names(), style,
                                         rect.width - 2, false),
                                style);
                easel_.line({rect.x - 1, rect.bottom()}, {rect.right() + 1, rect.y},
                            {.colour = ink, .width = 1.6 * line()});
            }
        }
    }

    /// Where one name has no room in full, none is: neighbours are called alike.
    bool all_fit() const {
        const double room = rect_of(plan_.first).width - 2;
        return std::ranges::all_of(
            cells_between(moment_, *row_.replica, plan_.first, plan_.last()),
            [&](const Cell& cell) {
                return !cell.record || text_width(to_string(*cell.record, moment_.view.names()),
                                                  {.size = plan_.small, .bold = true}) <= room;
            });
    }

    bool in_full_ = false;
    Easel& easel_;
    const Moment& moment_;
    const LogsPlan& plan_;
    const ReplicaRow& row_;
    const std::string& id_;
    const Theme& theme_;
    RecordLabels labels_;
    core::Offset committed_end_;
    std::vector<RecordId> late_;
};

}  // namespace

double full_name_width(const scenario::Scenario& scenario, double text_size) {
    double width = 0;
    for (const std::string_view name : producers_of(scenario))
        width = std::max(width,
                         text_width(fmt::format("{}/88", name), {.size = text_size, .bold = true}));
    return width + 10;
}

double short_name_width(const Moment& moment, const ReplicaLog& log, double text_size) {
    if (log.empty()) return 0;
    const LogBatch batch = log[log.size() - 1];
    const auto record = moment.index.record_at(batch.content, batch.count - 1);
    if (!record) return 0;
    return text_width(RecordLabels(moment.scenario).of(*record, moment.view.names()),
                      {.size = text_size, .bold = true}) +
           9;
}

std::string cell_name_example(const scenario::Scenario& scenario) {
    std::string text;
    const RecordLabels labels(scenario);
    for (const std::string_view name : producers_of(scenario)) {
        if (text.size() > 40) return text + ", …";
        text += fmt::format("{}{} = {}/3", text.empty() ? "" : ", ", numbered(labels.of(name, 3)),
                            name);
    }
    return text;
}

void paint_lost(Easel& easel, const Moment& moment, const LogsPlan& plan) {
    const Theme& theme = easel.theme();
    const Rect& row = plan.lost;
    const RecordLabels labels(moment.scenario);
    TextStyle style{.size = plan.small, .bold = true, .colour = theme.violation};
    easel.box(row, 7 * plan.scale, {theme.harm_tint}, {});
    const Rect title{plan.legend_x, row.y, plan.cells_x - plan.legend_x - 2, row.height};
    const Translatable words = words_for(plan.ghosts);
    const bool fits = text_width(easel.say(words), style) <= title.width;
    easel.text(title, easel.say(fits ? words : msg("lost")), style);
    easel.text({plan.values_x, row.y, plan.values_width, row.height},
               fmt::format("{} {}", easel.say("lost"), plan.ghosts.size()), style);
    style.align = Align::centre;
    for (const Ghost& ghost : std::views::reverse(plan.ghosts)) {
        if (!plan.shows(ghost.before)) continue;
        const Rect card{plan.x_of(ghost.before) + 1.5, row.y + 3, plan.column - 3, row.height - 6};
        const std::string name = to_string(ghost.record, moment.view.names());
        Sketch& sketch = easel.of(easel.entity(EntityKind::mark, "mark:lost:" + name, card, name,
                                               easel.say(words_for({&ghost, 1}))));
        draw_card_shape(sketch, card, {theme.panel},
                        {theme.harm, theme.line * plan.scale, Dash::dashed});
        sketch.text(
            card, label_of(ghost.record, labels, moment.view.names(), style, card.width - 2, false),
            style);
        mark_card(sketch, card, HarmSign::lost, theme);
    }
}

void paint_cells(Easel& easel, const Moment& moment, const LogsPlan& plan, const ReplicaRow& row,
                 const std::string& id) {
    CellPainter(easel, moment, plan, row, id).paint();
}

}  // namespace brokerscope::sim::scene
