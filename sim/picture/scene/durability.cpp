#include "sim/picture/scene/durability.h"

#include "sim/judge/view/records/record_at.h"
#include "sim/picture/scene/drawing/easel.h"
#include "sim/picture/scene/drawing/icons.h"
#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/picture/scene/harm_marks.h"
#include "sim/picture/scene/partition_nodes.h"
#include "sim/picture/scene/record_label.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>

namespace brokerscope::sim::scene {

namespace {

class DurabilityPainter {
public:
    DurabilityPainter(const Moment& moment, const Look& look)
        : moment_(moment), theme_(look.theme), easel_(look), labels_(moment.scenario) {
        const std::vector<trace::Partition> partitions = partitions_in_order(moment);
        if (!partitions.empty()) gather(partitions.front());
        const auto rows = static_cast<double>(std::max<std::size_t>(replicas_.size(), 1));
        scale_ = std::min({look.size.width / 680, look.size.height / (top + 24 + 50 * rows), 1.6});
        width_ = std::min(look.size.width / scale_, 860.0);
        row_height_ = std::min((look.size.height / scale_ - top - 24) / rows, 68.0);
        bottom_ = top + row_height_ * rows;
        origin_ = {(look.size.width - width_ * scale_) / 2,
                   (look.size.height - (bottom_ + 24) * scale_) / 2};
        pitch_ = (width_ - left - 26) / columns_max;
    }

    DrawList paint() && {
        easel_.box(at(10, 4, width_ - 20, bottom_ + 14), 14 * scale_, {theme_.panel},
                   {theme_.hairline, 1.5});
        if (log_ == nullptr) return std::move(easel_).finish();
        paint_failure();
        paint_zones();
        for (double y = top; const ReplicaView* replica : replicas_) {
            paint_replica(*replica, y);
            y += row_height_;
        }
        paint_survivors();  // last, so that Tab reaches the brokers first
        return std::move(easel_).finish();
    }

private:
    static constexpr int columns_max = 10;
    static constexpr double left = 130;
    static constexpr double top = 116;

    enum class Zone : std::uint8_t { disk, some_disks, cache, lost };
    struct Column {
        RecordId record;
        core::Offset offset;
        Zone zone = Zone::lost;
    };

    void gather(trace::Partition partition) {
        log_ = moment_.view.log_of(partition);
        if (log_ == nullptr) return;
        for (const scenario::Broker& broker : moment_.scenario.cluster.brokers)
            if (const trace::Name* node = moment_.view.names().find(broker.id))
                if (const ReplicaView* replica = moment_.view.replica(partition, *node))
                    replicas_.push_back(replica);
        for (const Ghost& ghost : ghosts_of(moment_, partition))
            columns_.push_back({ghost.record, ghost.offset});
        const core::Offset from = std::max(log_->log_start, log_->log_end - columns_max);
        for (const LogCell& cell : cells_of(*log_, from, log_->log_end, moment_.index)) {
            if (!cell.record) continue;
            const auto disks = std::ranges::count_if(
                replicas_, [&](const ReplicaView* one) { return cell.offset < one->synced; });
            const Zone stored = disks == std::ssize(replicas_) ? Zone::disk : Zone::some_disks;
            columns_.push_back({*cell.record, cell.offset, disks == 0 ? Zone::cache : stored});
        }
        std::ranges::stable_sort(columns_, {}, &Column::record);
        if (columns_.size() > columns_max)
            columns_.erase(columns_.begin(), columns_.end() - columns_max);
    }

    Rect at(double x, double y, double width, double height) const {
        return {origin_.x + x * scale_, origin_.y + y * scale_, width * scale_, height * scale_};
    }
    TextStyle style(double size, Colour colour, bool bold, Align align = Align::left) const {
        return {.size = size * scale_, .bold = bold, .align = align, .colour = colour};
    }

    const NodeView& node_of(const ReplicaView& replica) const {
        return *moment_.view.node(replica.node);
    }
    bool is_down(const ReplicaView& replica) const {
        const ProcessState state = node_of(replica).state;
        return state == ProcessState::crashed || state == ProcessState::stopped;
    }
    std::ptrdiff_t exits() const {
        return std::ranges::count_if(replicas_, [&](const ReplicaView* one) {
            return is_down(*one) || node_of(*one).incarnation > 1;
        });
    }

    void paint_failure() {
        const auto powerless = std::ranges::count_if(
            replicas_, [&](const ReplicaView* one) { return node_of(*one).power_lost; });
        Icon icon = Icon::broker;
        std::string title = easel_.say("All brokers are running");
        Translatable detail = msg("Writes go to the page cache first.");
        if (powerless > 0) {
            icon = Icon::power;
            title = easel_.say("{} of {} machines lost power", powerless, replicas_.size());
            detail = msg("That erases the page cache.");
        } else if (exits() > 0) {
            icon = Icon::crash;
            title = easel_.say("{} of {} processes went down", exits(), replicas_.size());
            detail = msg("The page cache stays intact.");
        }
        const Rect disc = at(28, 20, 44, 44);
        easel_.ellipse(disc, {theme_.track}, {});
        draw_icon(easel_.of(-1), icon, disc.centre(), 22 * scale_, theme_.ink);
        easel_.text(at(84, 17, 310, 28), title, style(20, theme_.ink, true));
        easel_.text(at(84, 45, 310, 22), easel_.say(detail), style(16, theme_.quiet, false));
    }

    /// What survives is known only when the partition has a leader again.
    void paint_survivors() {
        std::int64_t acked = 0;
        for (const ProducerView& producer : moment_.view.producers()) acked += producer.acked;
        const auto lost = std::ranges::count_if(moment_.harms, [&](const Harm& harm) {
            return harm.kind == Harm::Kind::lost && harm.holds_at(moment_.view.last_event());
        });
        const bool has_leader = log_->role == ReplicaRole::leader && !is_down(*log_);
        const std::string total = has_leader && exits() > 0
                                      ? easel_.say("{} of {} survive", acked - lost, acked)
                                      : easel_.say("{} acked", acked);
        std::string harm = easel_.say(has_leader ? msg("none lost") : msg("no leader"));
        if (lost > 0) harm = easel_.say("{} lost", lost);
        const double x = width_ - 280;
        const EntityIndex entity =
            easel_.entity(EntityKind::mark, "mark:survivors", at(x, 14, 252, 53), total, harm);
        easel_.text(at(x, 14, 252, 31), total, style(25, theme_.ink, true, Align::right), entity);
        easel_.text(at(x, 45, 252, 22), harm,
                    style(17, lost > 0 ? theme_.violation : theme_.quiet, lost > 0, Align::right),
                    entity);
    }

    /// `is_short`: for a zone of one or two columns.
    static Translatable words_of(Zone zone, bool is_short = false) {
        constexpr Translatable words[][2] = {{msg("on disk"), msg("disk")},
                                             {msg("on some disks"), msg("some")},
                                             {msg("only in the page cache"), msg("RAM")},
                                             {lost_words, msg("lost")}};
        return words[static_cast<std::size_t>(zone)][is_short ? 1 : 0];
    }

    void paint_zones() {
        for (std::size_t from = 0, to = 0; from < columns_.size(); from = to) {
            const Zone zone = columns_[from].zone;
            while (to < columns_.size() && columns_[to].zone == zone) ++to;
            const double x = left + pitch_ * static_cast<double>(from) + 1;
            const double width = pitch_ * static_cast<double>(to - from) - 2;
            const bool is_lost = zone == Zone::lost;
            const Colour ground = zone == Zone::disk ? theme_.frame : theme_.panel;
            easel_.box(at(x, top - 36, width, bottom_ - top + 40), 8 * scale_,
                       {is_lost ? theme_.harm_tint : ground},
                       {is_lost ? theme_.harm_tint : theme_.hairline, 1});
            const TextStyle heading =
                style(16, is_lost ? theme_.violation : theme_.ink, true, Align::centre);
            const bool is_short = text_width(easel_.say(words_of(zone)), heading) > width * scale_;
            easel_.text(at(x, top - 30, width, 26), easel_.say(words_of(zone, is_short)), heading);
        }
    }

    void paint_replica(const ReplicaView& replica, double y) {
        const std::string broker(moment_.view.names().text(replica.node));
        const bool leads = replica.role == ReplicaRole::leader && !is_down(replica);
        Translatable role = leads ? msg("Leader") : msg("Follower");
        if (replica.role == ReplicaRole::none) role = msg("starting");
        if (is_down(replica)) role = node_of(replica).power_lost ? msg("no power") : msg("down");
        const double middle = y + row_height_ / 2;
        const EntityIndex node =
            easel_.entity(EntityKind::node, "node:" + broker, at(24, middle - 21, 96, 42), broker,
                          easel_.say(role));
        easel_.text(at(28, middle - 21, 92, 22), broker, style(17, theme_.ink, true), node);
        if (leads) draw_crown(easel_.of(node), at(28, middle + 5, 14, 11), theme_.leader);
        easel_.text(at(leads ? 46 : 28, middle + 1, 74, 20), easel_.say(role),
                    style(15, leads ? theme_.leader : theme_.quiet, leads), node);
        CardStyle card = leads ? leader_card(theme_) : follower_card(theme_);
        if (is_down(replica)) card = idle_card(theme_);
        for (double x = left; const Column& column : columns_) {
            paint_record(replica, column, at(x + 5, y + 6, pitch_ - 10, row_height_ - 12), card);
            x += pitch_;
        }
    }

    void paint_record(const ReplicaView& replica, const Column& column, Rect rect, CardStyle card) {
        const trace::NameTable& names = moment_.view.names();
        const std::string label = numbered(labels_.of(column.record, names));
        const bool is_synced = column.offset < replica.synced;
        const bool is_erased = is_down(replica) && node_of(replica).power_lost && !is_synced;
        const bool has_it = record_at(&replica, column.offset, moment_.index) == column.record;
        if (column.zone == Zone::lost && (!has_it || is_erased)) {
            draw_card(easel_.of(-1), rect, label, ghost_card(theme_));
            return mark_card(easel_.of(-1), rect, HarmSign::lost, theme_);
        }
        if (!has_it) return;
        if (is_erased) card = {theme_.panel, {theme_.edge, 1.5, Dash::dotted}, theme_.quiet};
        const EntityIndex entity =
            easel_.entity(EntityKind::record,
                          fmt::format("record:{}@{}#{}", partition_text(replica.partition, names),
                                      names.text(replica.node), column.offset.value),
                          rect, to_string(column.record, names),
                          easel_.say(words_of(is_synced ? Zone::disk : Zone::cache)));
        draw_card(easel_.of(entity), rect, label, card);
    }

    const Moment& moment_;
    const Theme& theme_;
    Easel easel_;
    RecordLabels labels_;
    const ReplicaView* log_ = nullptr;
    std::vector<const ReplicaView*> replicas_;
    std::vector<Column> columns_;
    // The sheet, which is scaled to the picture's size.
    double scale_ = 1;
    double width_ = 0;
    double row_height_ = 0;
    double bottom_ = 0;
    double pitch_ = 0;
    Point origin_;
};

}  // namespace

DrawList durability(const Moment& moment, const Look& look) {
    return DurabilityPainter(moment, look).paint();
}

}  // namespace brokerscope::sim::scene
