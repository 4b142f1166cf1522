#include "sim/picture/scene/logs/logs.h"

#include "sim/picture/scene/disk/disk_signs.h"
#include "sim/picture/scene/drawing/easel.h"
#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/logs/log_cells.h"
#include "sim/picture/scene/logs/log_readers.h"
#include "sim/picture/scene/logs/log_transactions.h"
#include "sim/picture/scene/logs/logs_plan.h"
#include "sim/picture/scene/membership.h"
#include "sim/picture/scene/record_label.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim::scene {

namespace {

class LogsPainter {
public:
    LogsPainter(const Moment& moment, const Look& look, const LogsPlan& plan)
        : moment_(moment),
          theme_(look.theme),
          plan_(plan),
          disks_(moment),
          easel_(look),
          partition_(partition_text(plan.partitions[plan.chosen], moment.view.names())) {}

    DrawList paint() {
        paint_tabs();
        if (!plan_.everything_fits()) paint_map();
        paint_axis();
        for (const ReplicaRow& row : plan_.replicas) paint_replica(row);
        if (plan_.lost.height > 0) paint_lost(easel_, moment_, plan_);
        for (const ReaderRow& row : plan_.readers)
            paint_reader(easel_, moment_, plan_, row, partition_);
        if (!easel_.look().together) paint_signs();
        return std::move(easel_).finish();
    }

private:
    TextStyle small(Colour colour, Align align = Align::left, bool bold = false) const {
        return {.size = plan_.small, .bold = bold, .align = align, .colour = colour};
    }
    Pen pen(Colour colour, double width = 1, Dash dash = Dash::solid) const {
        return {.colour = colour, .width = width * theme_.line * plan_.scale, .dash = dash};
    }

    bool has_tombstone() const {
        return std::ranges::any_of(plan_.replicas, [&](const ReplicaRow& row) {
            return std::ranges::any_of(
                cells_of(*row.replica, plan_.first, plan_.last(), moment_.index),
                &LogCell::tombstone);
        });
    }

    /// What the rare signs that are here mean.
    std::string signs() const {
        std::vector<std::string> words;
        if (plan_.has_compacted())
            words.push_back(easel_.say("dotted line: records removed by compaction"));
        if (has_tombstone()) words.push_back(easel_.say("slashed circle: tombstone"));
        if (std::ranges::any_of(plan_.replicas, [](const ReplicaRow& row) {
                return !row.replica->log.transactions().empty();
            }))
            words.push_back(easel_.say(
                "line above records: a transaction (dashed: open) · C, A: commit or abort marker "
                "· "
                "struck through: aborted · LSO: last stable offset, where read_committed stops"));
        if (plan_.has_damaged()) words.push_back(easel_.say("crack: corrupted on disk"));
        std::vector<std::string> troubles;
        for (const ReplicaRow& row : plan_.replicas)
            for (const DiskSign& sign : disks_.of(row.node))
                if (lies_there(row, sign)) troubles.push_back(easel_.say(words_of(sign.trouble)));
        std::ranges::sort(troubles);
        troubles.erase(std::ranges::unique(troubles).begin(), troubles.end());
        std::string all = fmt::format("{}", fmt::join(words, " · "));
        if (!troubles.empty())
            all += fmt::format("{}{}{}", all.empty() ? "" : " · ", easel_.say("drum: "),
                               fmt::join(troubles, easel_.say(", ")));
        return all;
    }

    /// The same below the rows, where there is room.
    void paint_signs() {
        Rect last = plan_.lost.height > 0 ? plan_.lost : plan_.replicas.back().rect;
        if (!plan_.readers.empty()) last = plan_.readers.back().rect;
        const TextStyle style = small(theme_.quiet);
        const double line = line_height(style);
        double y = last.bottom() + plan_.gap * 2;
        const auto lines = wrap(signs(), style, plan_.tabs.width);
        for (const std::string& words : lines) {
            if (y + line > easel_.look().size.height) return;
            easel_.text({plan_.legend_x, y, plan_.tabs.width, line}, words, style);
            y += line;
        }
    }

    // Tabs

    std::string summary(trace::Partition partition) const {
        const PartitionView* decided = moment_.view.partition(partition);
        const std::int32_t leader = decided == nullptr ? -1 : decided->leader.value;
        // Of the leader's own log: what another one has behind it will be cut off.
        core::Offset end;
        core::Offset hw;
        core::Offset lso;
        for (const ReplicaView& one : moment_.view.replicas()) {
            if (one.partition != partition) continue;
            const NodeView* node = moment_.view.node(one.node);
            if (leader >= 0 && (node == nullptr || node->broker.value != leader)) continue;
            end = std::max(end, one.log_end);
            hw = std::max(hw, one.hw);
            lso = std::max({lso, one.log_start, one.log.last_stable_offset(one.hw)});
        }
        if (leader < 0) return fmt::format("{} · LEO {}", easel_.say("no leader"), end.value);
        if (lso < hw) return fmt::format("LSO {} · HW {} · LEO {}", lso.value, hw.value, end.value);
        // A single partition has room for the names behind the short forms.
        const Translatable full = msg("leader {} · high watermark (HW) {} · log end (LEO) {}");
        std::string text = easel_.say(full, leader, hw.value, end.value);
        if (plan_.partitions.size() == 1 &&
            text_width(text, small(theme_.quiet)) < plan_.tabs.width * 0.6)
            return text;
        return fmt::format("{} {} · HW {} · LEO {}", easel_.say("leader"), leader, hw.value,
                           end.value);
    }

    struct Tab {
        std::string name;
        std::string facts;
        TextStyle title;
        double width = 0;
    };

    /// If not all have room, those around the chosen one; at each end how many more there are,
    /// which lead on.
    void paint_tabs() {
        const double pad = 12 * plan_.scale;
        const std::size_t count = plan_.partitions.size();
        std::vector<Tab> tabs;
        for (std::size_t i = 0; i < count; ++i) {
            Tab tab{.name = partition_text(plan_.partitions[i], moment_.view.names()),
                    .facts = summary(plan_.partitions[i]),
                    .title = {.size = plan_.text, .bold = i == plan_.chosen}};
            // The longest state that it can come to, so that tabs do not move while it plays.
            const double facts =
                std::max(text_width(tab.facts, small(theme_.quiet)),
                         text_width("leader 8 · HW 888 · LEO 888", small(theme_.quiet)));
            tab.width = text_width(tab.name, tab.title) + facts + 3 * pad;
            tabs.push_back(std::move(tab));
        }
        const double more = text_width(more_tabs(count), small(theme_.ink)) + pad;
        const auto end_of = [&](std::size_t from) {
            double x = plan_.tabs.x + (from > 0 ? more : 0);
            std::size_t to = from;
            for (; to < count; ++to) {
                const double right = plan_.tabs.right() - (to + 1 < count ? more : 0);
                if (to > from && x + tabs[to].width > right) break;
                x += tabs[to].width + pad / 2;
            }
            return to;
        };
        std::size_t from = 0;
        while (end_of(from) <= plan_.chosen) ++from;
        const std::size_t to = end_of(from);
        double x = plan_.tabs.x;
        if (from > 0) {
            paint_more({x, plan_.tabs.y, more, plan_.tabs.height}, tabs[from - 1].name, from);
            x += more;
        }
        for (std::size_t i = from; i < to; ++i) {
            paint_tab({x, plan_.tabs.y, tabs[i].width, plan_.tabs.height}, i, tabs[i].name,
                      tabs[i].facts, tabs[i].title);
            x += tabs[i].width + pad / 2;
        }
        if (to < count)
            paint_more({x, plan_.tabs.y, more, plan_.tabs.height}, tabs[to].name, count - to);
    }

    std::string more_tabs(std::size_t count) const {
        return fmt::format("{}{}", easel_.say("+"), count);
    }

    void paint_more(Rect rect, const std::string& next, std::size_t count) {
        const EntityIndex leads =
            easel_.entity(EntityKind::partition, "partition:" + next, rect, next, more_tabs(count));
        easel_.text(rect, more_tabs(count), small(theme_.ink), leads);
    }

    void paint_tab(Rect rect, std::size_t index, const std::string& name, const std::string& facts,
                   TextStyle title) {
        const bool chosen = index == plan_.chosen;
        const double pad = 12 * plan_.scale;
        const EntityIndex tab =
            easel_.entity(EntityKind::partition, "partition:" + name, rect, name, facts);
        easel_.box(rect, 6 * plan_.scale, {.colour = chosen ? theme_.panel : transparent},
                   pen(chosen ? theme_.leader : theme_.link, chosen ? 1.2 : 0.7), tab);
        title.colour = theme_.ink;
        const double width = text_width(name, title);
        easel_.text({rect.x + pad, rect.y, width + 1, rect.height}, name, title, tab);
        easel_.text({rect.x + 2 * pad + width, rect.y, rect.width - width - 2.5 * pad, rect.height},
                    facts, small(theme_.quiet), tab);
    }

    // Offsets

    void paint_axis() {
        easel_.text({plan_.legend_x, plan_.axis.y, plan_.legend_width, plan_.axis.height},
                    easel_.say("offset"), small(theme_.quiet));
        const double width = text_width(std::to_string(plan_.last().value), small(theme_.quiet));
        std::int64_t every = 1;
        while (static_cast<double>(every) * plan_.column < width + 6)
            every = every == 1 ? 5 : every * 2;
        for (core::Offset offset = plan_.first; offset < plan_.last(); ++offset) {
            if (offset.value % every != 0) continue;
            const double centre = plan_.x_of(offset) + plan_.column / 2;
            easel_.text({centre - width, plan_.axis.y, 2 * width, plan_.axis.height},
                        std::to_string(offset.value), small(theme_.quiet, Align::centre));
        }
        const std::string short_form = cell_name_example(moment_.scenario);
        if (!short_form.empty() && plan_.column < full_name_width(moment_.scenario, plan_.small))
            easel_.text({plan_.values_x, plan_.axis.y, plan_.values_width, plan_.axis.height},
                        short_form, small(theme_.quiet));
    }

    /// All that there is as a thin strip, with the window in it; how much lies outside, in words.
    void paint_map() {
        const double button = plan_.map.height;
        const std::int64_t before = plan_.first - plan_.begin;
        const std::int64_t behind = plan_.end - plan_.last();
        const auto more = [&](std::int64_t count) {
            return easel_.say(msg("records", "{} more"), count);
        };
        const Rect strip{plan_.cells_x, plan_.map.y + plan_.map.height * 0.3,
                         plan_.column * static_cast<double>(plan_.columns), plan_.map.height * 0.4};
        easel_.box(strip, 3, {.colour = theme_.panel}, pen(theme_.link, 0.7));
        const double total = static_cast<double>(plan_.end - plan_.begin);
        const auto at = [&](core::Offset offset) {
            return strip.x + strip.width * static_cast<double>(offset - plan_.begin) / total;
        };
        const Rect window{at(plan_.first), strip.y - 2, at(plan_.last()) - at(plan_.first),
                          strip.height + 4};
        easel_.box(window, 3, {.colour = faded(theme_.leader, 0.25)}, pen(theme_.leader));
        if (plan_.leader_hw() >= plan_.begin)
            easel_.line({at(plan_.leader_hw()), strip.y - 4},
                        {at(plan_.leader_hw()), strip.bottom() + 4}, pen(theme_.ink, 1.3));
        easel_.text({plan_.legend_x, plan_.map.y, plan_.cells_x - plan_.legend_x - button * 1.6,
                     plan_.map.height},
                    more(before), small(theme_.quiet, Align::right));
        map_button("button:logs-earlier", plan_.cells_x - button * 1.3, -1, before > 0,
                   easel_.say("earlier offsets"));
        const double right = strip.right() + button * 0.3;
        map_button("button:logs-later", right, 1, behind > 0, easel_.say("later offsets"));
        easel_.text({right + button * 1.3, plan_.map.y, plan_.map.right() - right - button * 2.6,
                     plan_.map.height},
                    more(behind), small(theme_.quiet));
        if (behind > 0)
            map_button("button:logs-end", plan_.map.right() - button * 1.3, 2, true,
                       easel_.say("follow the end"));
    }

    void map_button(std::string id, double x, int direction, bool enabled, std::string_view name) {
        const double size = plan_.map.height;
        const Rect rect{x, plan_.map.y, size, size};
        const EntityIndex button =
            enabled ? easel_.entity(EntityKind::button, std::move(id), rect, std::string(name))
                    : -1;
        const Colour colour = enabled ? theme_.ink : theme_.link;
        const Point middle = rect.centre();
        const double r = size * 0.28;
        const double d = direction < 0 ? -r : r;
        easel_.box(rect, 4, {.colour = theme_.panel}, pen(theme_.link, 0.7), button);
        easel_.polygon({{middle.x - d * 0.7, middle.y - r},
                        {middle.x + d * 0.9, middle.y},
                        {middle.x - d * 0.7, middle.y + r}},
                       {.colour = colour}, {}, button);
        if (direction == 2)
            easel_.line({middle.x + d * 1.1, middle.y - r}, {middle.x + d * 1.1, middle.y + r},
                        pen(colour, 1.2), button);
    }

    // A replica

    std::string state_text(const ReplicaRow& row) const {
        const std::string epoch =
            row.replica->epoch.value < 0 ? "" : fmt::format(" · e{}", row.replica->epoch.value);
        switch (row.state) {
            case ReplicaState::leader: return "Leader" + epoch;
            case ReplicaState::old_leader: return easel_.say("old leader") + epoch;
            case ReplicaState::in_sync: return easel_.say("Follower") + epoch;
            case ReplicaState::out_of_sync: return easel_.say("out of sync") + epoch;
            case ReplicaState::offline: return easel_.say("offline");
        }
        return {};
    }

    std::string replica_facts(const ReplicaRow& row) const {
        const ReplicaView& replica = *row.replica;
        return fmt::format("{}, HW {}, LEO {}, {} {}, {} {}", state_text(row), replica.hw.value,
                           replica.log_end.value, easel_.say("synced to"), replica.synced.value,
                           easel_.say("log start"), replica.log_start.value);
    }

    void paint_strip(const ReplicaRow& row, EntityIndex entity) {
        Brush fill{.colour = theme_.panel};
        Pen edge = pen(theme_.in_sync, 0.9);
        if (row.state == ReplicaState::leader) edge = pen(theme_.leader, 1.6);
        if (row.state == ReplicaState::old_leader) edge = pen(theme_.ink, 1.3, Dash::dashed);
        if (row.state == ReplicaState::out_of_sync)
            edge = pen(theme_.out_of_sync, 1.3, Dash::dotted);
        if (row.state == ReplicaState::offline) {
            edge = pen(theme_.edge, 0.8);
            fill.hatch = Hatch::diagonal;
            fill.hatch_colour = faded(theme_.offline, 0.55);
        }
        easel_.box(row.rect, 7 * plan_.scale, fill, edge, entity);
    }

    /// Text that a hatch would run through stands on a plain ground.
    void plain(const ReplicaRow& row, Rect rect, EntityIndex entity) {
        if (row.state != ReplicaState::offline) return;
        easel_.box(rect, 4, {.colour = theme_.panel}, {}, entity);
    }

    /// Of a broker with several disks nobody tells on which a replica lies, but for one that is
    /// offline.
    bool lies_there(const ReplicaRow& row, const DiskSign& sign) const {
        return sign.log_dirs.empty() || (row.replica->offline && sign.given_up);
    }

    /// What is wrong with the disk of a replica, behind the broker's name.
    void paint_disks(const ReplicaRow& row, Rect room) {
        const double height = std::min(plan_.small * 1.15, room.height);
        for (const DiskSign& sign : disks_.of(row.node)) {
            const Rect disk{room.x, room.centre().y - height / 2, disk_width(height), height};
            if (disk.right() > room.right() || !lies_there(row, sign)) continue;
            const std::string_view language = easel_.look().language;
            const EntityIndex mark = easel_.entity(
                EntityKind::mark, sign.id(row.node), disk,
                fmt::format("{}{}{}", row.node, easel_.say(": "), sign.title(language)),
                sign.meaning(language));
            draw_disk(easel_.of(mark), sign.trouble, disk, theme_, theme_.line * plan_.scale * 0.8);
            room.x += disk.width + plan_.small * 0.35;
            room.width -= disk.width + plan_.small * 0.35;
        }
    }

    /// Name and state, one above the other; in a low row beside each other.
    void paint_legend(const ReplicaRow& row, EntityIndex entity) {
        const double name_height = plan_.text * 1.25;
        const double two = name_height + plan_.small * 1.3;
        const Colour colour = theme_.ink;
        const bool leads = row.state == ReplicaState::leader;
        if (row.rect.height < two) {
            const Rect line{plan_.legend_x, row.rect.y, plan_.cells_x - plan_.legend_x - 12,
                            row.rect.height};
            plain(row, line.inset(-3), entity);
            std::string text = fmt::format("{} {}", row.node, state_text(row));
            const TextStyle style = small(colour, Align::left, leads);
            if (text_width(text, style) > line.width) text = text.substr(0, text.find(" · "));
            easel_.text(line, text, style, entity);
            const double end = line.x + text_width(text, style) + plan_.small * 0.4;
            return paint_disks(row, {end, line.y, line.right() + 10 - end, line.height});
        }
        const double top = row.rect.y + (row.rect.height - two) / 2;
        const Rect legend{plan_.legend_x, top, plan_.legend_width, two};
        plain(row, legend.inset(-3), entity);
        const TextStyle name{.size = plan_.text, .bold = true, .colour = theme_.ink};
        easel_.text({legend.x, top, legend.width, name_height}, row.node, name, entity);
        const double end = legend.x + text_width(row.node, name) + plan_.small * 0.4;
        paint_disks(row, {end, top, legend.right() - end, name_height});
        easel_.text({legend.x, top + name_height, legend.width, plan_.small * 1.3}, state_text(row),
                    small(colour, Align::left, leads), entity);
    }

    void paint_replica(const ReplicaRow& row) {
        const std::string id = fmt::format("{}@{}", partition_, row.node);
        const EntityIndex entity = easel_.entity(
            EntityKind::replica, "replica:" + id, row.rect,
            fmt::format("{} {} {}", partition_, easel_.say(msg("a broker", "on")), row.node),
            replica_facts(row));
        paint_strip(row, entity);
        paint_legend(row, entity);
        paint_transactions(easel_, plan_, row, id);
        paint_cells(easel_, moment_, plan_, row, id);
        paint_bars(row, id);
        paint_values(row, entity);
    }

    /// The high watermark's flag points back at what it covers, the log's end is a square ahead.
    void paint_bars(const ReplicaRow& row, const std::string& id) {
        const ReplicaView& replica = *row.replica;
        const bool named = plan_.lane > plan_.small;
        const double top = row.rect.y + 2;
        const double bottom = row.rect.bottom() - plan_.base;
        const double head = plan_.small * 0.62;
        const double lane = plan_.lane - 2;
        const double apart = replica.hw == replica.log_end ? 1.5 * plan_.scale : 0;
        if (plan_.shows_boundary(replica.hw)) {
            const double x = plan_.x_of(replica.hw) - apart;
            const std::string name = fmt::format("HW {}", replica.hw.value);
            const EntityIndex mark = easel_.entity(
                EntityKind::mark, "mark:hw:" + id, {x - head - 2, top, head + 4, lane}, name,

                easel_.say("records below it are committed, as far as this replica knows"));
            easel_.line({x, top}, {x, bottom}, pen(theme_.good, 1.7), mark);
            if (named)
                easel_.polygon({{x, top}, {x - head, top + lane / 2}, {x, top + lane}},
                               {.colour = theme_.good}, {}, mark);
            if (named)
                easel_.text({x - head - 3 - plan_.small * 4, top, plan_.small * 4, lane}, "HW",
                            small(theme_.good, Align::right, true), mark);
        }
        if (plan_.shows_boundary(replica.log_end)) {
            const double x = plan_.x_of(replica.log_end) + apart;
            const std::string name = fmt::format("LEO {}", replica.log_end.value);
            const EntityIndex mark =
                easel_.entity(EntityKind::mark, "mark:leo:" + id, {x - 2, top, head + 4, lane},
                              name, easel_.say("the next record gets this offset"));
            easel_.line({x, top}, {x, bottom}, pen(theme_.quiet, 0.9), mark);
            if (named)
                easel_.box({x, top + (lane - head) / 2, head, head}, 0, {.colour = theme_.panel},
                           pen(theme_.quiet), mark);
            if (named)
                easel_.text({x + head + 3, top, plan_.small * 4, lane}, "LEO", small(theme_.quiet),
                            mark);
        }
        if (replica.log_start.value > 0 && plan_.shows_boundary(replica.log_start)) {
            const double x = plan_.x_of(replica.log_start);
            const EntityIndex mark = easel_.entity(
                EntityKind::mark, "mark:start:" + id, {x - 3, top, 9, bottom - top},
                fmt::format("{} {}", easel_.say("log start"), replica.log_start.value));
            easel_.line({x, top + lane}, {x, bottom}, pen(theme_.quiet, 1.7), mark);
            easel_.line({x, bottom}, {x + 6, bottom}, pen(theme_.quiet, 1.7), mark);
        }
    }

    void paint_values(const ReplicaRow& row, EntityIndex entity) {
        const ReplicaView& replica = *row.replica;
        const double line = plan_.small * 1.35;
        const double lines = row.rect.height < 2 * line ? 1 : 2;
        const double top = row.rect.y + (row.rect.height - lines * line) / 2;
        const Rect all{plan_.values_x, top, plan_.values_width, lines * line};
        plain(row, all.inset(-3), entity);
        const double head = plan_.small * 0.62;
        const double half = plan_.is_narrow ? all.width : all.width * 0.5;
        const double text = all.x + head + 5;
        double middle = top + line / 2;
        easel_.polygon({{all.x + head, middle - head * 0.8},
                        {all.x, middle},
                        {all.x + head, middle + head * 0.8}},
                       {.colour = theme_.good}, {}, entity);
        easel_.text({text, top, half - head - 8, line}, fmt::format("HW {}", replica.hw.value),
                    small(theme_.ink, Align::left, true), entity);
        const auto log_end = [&](double x, double y) {
            easel_.box({x, y + (line - head) / 2, head, head}, 0, {.colour = theme_.panel},
                       pen(theme_.quiet), entity);
            easel_.text({x + head + 5, y, half - head - 5, line},
                        fmt::format("LEO {}", replica.log_end.value), small(theme_.ink), entity);
        };
        if (!plan_.is_narrow) log_end(all.x + half, top);
        if (lines < 2) return;
        if (plan_.is_narrow) return log_end(all.x, top + line);
        middle += line;
        std::string second;
        if (plan_.has_synced()) {
            easel_.line({all.x, middle + 1}, {all.x + head + 1, middle + 1}, pen(theme_.ink, 2.4),
                        entity);
            second = fmt::format("{} {}   ", easel_.say("synced"), replica.synced.value);
        }
        if (replica.log_start.value > 0)
            second += fmt::format("{} {}", easel_.say("start"), replica.log_start.value);
        easel_.text({text, top + line, all.right() - text, line}, second, small(theme_.ink),
                    entity);
    }

    const Moment& moment_;
    const Theme& theme_;
    const LogsPlan& plan_;
    const DiskSigns disks_;
    Easel easel_;
    std::string partition_;
};

DrawList nothing_yet(const Look& look) {
    Easel easel(look);
    easel.text({0, 0, look.size.width, look.size.height}, easel.say("There is no partition yet."),
               {.size = look.theme.text, .align = Align::centre, .colour = look.theme.quiet});
    return std::move(easel).finish();
}

}  // namespace

DrawList logs(const Moment& moment, const Look& look, const LogsOptions& options) {
    if (partitions_in_order(moment).empty()) return nothing_yet(look);
    const LogsPlan plan = plan_logs(moment, look, options);
    // The controller has placed it, and no broker has heard of it.
    if (plan.replicas.empty()) return nothing_yet(look);
    return LogsPainter(moment, look, plan).paint();
}

}  // namespace brokerscope::sim::scene
