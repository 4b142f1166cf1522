#include "sim/picture/scene/overview.h"

#include "sim/judge/view/records/record_at.h"
#include "sim/picture/scene/drawing/easel.h"
#include "sim/picture/scene/drawing/icons.h"
#include "sim/picture/scene/harm_marks.h"
#include "sim/picture/scene/partition_nodes.h"
#include "sim/picture/scene/record_label.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>

namespace brokerscope::sim::scene {

namespace {

/// The places of the parts on a sheet that is scaled to the picture's size.
struct OverviewSheet {
    Size size;
    Point producer, log, consumer;
};
constexpr OverviewSheet sheet_across{{1366, 440}, {40, 170}, {345, 170}, {1116, 170}};
/// For a phone: the log is below the clients.
constexpr OverviewSheet sheet_upright{{700, 640}, {20, 10}, {12, 380}, {470, 10}};

class OverviewPainter {
public:
    OverviewPainter(const Moment& moment, const Look& look)
        : moment_(moment),
          theme_(look.theme),
          easel_(look),
          labels_(moment.scenario),
          is_upright_(look.size.width < 600 && look.size.height > 0.7 * look.size.width),
          sheet_(is_upright_ ? sheet_upright : sheet_across),
          scale_(
              std::min(look.size.width / sheet_.size.width, look.size.height / sheet_.size.height)),
          origin_{(look.size.width - sheet_.size.width * scale_) / 2,
                  (look.size.height - sheet_.size.height * scale_) / 2} {
        const std::vector<trace::Partition> partitions = partitions_in_order(moment);
        if (!partitions.empty()) log_ = moment.view.log_of(partitions.front());
    }

    DrawList paint() && {
        const auto& clients = moment_.scenario.clients;
        const auto producer = std::ranges::find_if(
            clients, [](const scenario::Client& one) { return one.producer.has_value(); });
        const auto consumer = std::ranges::find_if(
            clients, [](const scenario::Client& one) { return one.consumer.has_value(); });
        if (log_ != nullptr) paint_log();
        if (consumer != clients.end()) paint_consumer(consumer->id);
        if (producer != clients.end()) paint_producer(producer->id);
        return std::move(easel_).finish();
    }

private:
    static constexpr double height = 176;
    static constexpr std::int64_t slots = 6;
    static constexpr std::size_t cards_max = 3;

    Point at(double x, double y) const { return {origin_.x + x * scale_, origin_.y + y * scale_}; }
    Rect at(double x, double y, double width, double high) const {
        return {at(x, y).x, at(x, y).y, width * scale_, high * scale_};
    }
    TextStyle style(double size, Colour colour, bool bold = false) const {
        return {.size = size * scale_, .bold = bold, .align = Align::centre, .colour = colour};
    }
    std::string_view name(trace::Name name) const { return moment_.view.names().text(name); }
    core::Offset first_slot() const {
        return std::max(log_->log_start, log_->log_end - (slots - 1));
    }
    double slot_x(core::Offset offset) const {
        return sheet_.log.x + 95 + 94 * static_cast<double>(offset - first_slot());
    }

    EntityIndex paint_part(std::string_view node, Point corner, double width, Translatable role,
                           std::string_view purpose) {
        const auto [x, top] = corner;
        const Rect box = at(x, top, width, height);
        const EntityIndex entity =
            easel_.entity(EntityKind::node, fmt::format("node:{}", node), box, std::string(node),
                          fmt::format("{}, {}", easel_.say(role), purpose));
        easel_.box(box, 14 * scale_, {theme_.panel}, {theme_.hairline, 1.5}, entity);
        easel_.text(at(x - 20, top + height + 14, width + 40, 38), easel_.say(role),
                    style(28, theme_.ink, true), entity);
        easel_.text(at(x - 20, top + height + 52, width + 40, 28), purpose, style(19, theme_.quiet),
                    entity);
        return entity;
    }

    /// The last few, centered on `x`.
    void paint_cards(std::span<const std::string> labels, double x, double y, const CardStyle& card,
                     EntityIndex entity) {
        labels = labels.last(std::min(labels.size(), cards_max));
        x -= 29 * static_cast<double>(labels.size()) - 3;
        for (const std::string& label : labels) {
            draw_card(easel_.of(entity), at(x, y, 52, 54), numbered(label), card);
            x += 58;
        }
    }

    void paint_client(const std::string& id, Point corner, Icon icon, Translatable role,
                      Translatable purpose, std::span<const std::string> labels, Translatable state,
                      const CardStyle& card) {
        const auto [x, top] = corner;
        const EntityIndex entity = paint_part(id, corner, 210, role, easel_.say(purpose));
        easel_.text(at(x, top + 16, 210, 34), id, style(22, theme_.ink, true), entity);
        if (labels.empty())
            draw_icon(easel_.of(entity), icon, at(x + 105, top + 104), 52 * scale_, theme_.quiet);
        paint_cards(labels, x + 105, top + 68, card, entity);
        if (!labels.empty())
            easel_.text(at(x, top + 132, 210, 26), easel_.say(state), style(17, theme_.quiet),
                        entity);
    }

    void paint_log() {
        const double top = sheet_.log.y;
        const std::string leader(name(log_->node));
        const std::string where =
            partition_text(log_->partition, moment_.view.names()) + "@" + leader;
        const EntityIndex log = paint_part(leader, sheet_.log, 676, msg("Log"),
                                           easel_.say("keeps them in order, on {}", leader));
        easel_.text(at(sheet_.log.x + 10, top + 128, 80, 32), easel_.say("offset"),
                    style(20, theme_.quiet), log);
        for (core::Offset offset = first_slot(); offset < first_slot() + slots; ++offset) {
            const Rect slot = at(slot_x(offset), top + 20, 84, 100);
            if (offset <= log_->log_end)
                easel_.text(at(slot_x(offset), top + 128, 84, 32), std::to_string(offset.value),
                            style(24, theme_.quiet), log);
            const auto record = record_at(log_, offset, moment_.index);
            if (!record) {
                easel_.box(slot, 6 * scale_, {theme_.track},
                           offset == log_->log_end ? Pen{theme_.leader, 1.5} : Pen{}, log);
                continue;
            }
            const EntityIndex card =
                easel_.entity(EntityKind::record, fmt::format("record:{}#{}", where, offset.value),
                              slot, to_string(*record, moment_.view.names()),
                              fmt::format("{} {}", easel_.say("offset"), offset.value));
            draw_card(easel_.of(card), slot, numbered(labels_.of(*record, moment_.view.names())),
                      leader_card(theme_));
        }
    }

    void paint_consumer(const std::string& id) {
        std::vector<std::string> done;
        for (const ConsumedView& read : moment_.view.consumed()) {
            if (log_ == nullptr || read.partition != log_->partition || name(read.node) != id)
                continue;
            for (const EffectRange& range : read.effects)
                for (core::Offset offset = std::max(range.from, range.to - slots);
                     offset < range.to; ++offset)
                    if (const auto record = record_of(range, offset, log_, moment_.index))
                        done.push_back(labels_.of(*record, moment_.view.names()));
        }
        paint_client(id, sheet_.consumer, Icon::consumer, msg("Consumer"), msg("reads them"), done,
                     msg("processed"), member_card(theme_, 0));
    }

    void paint_producer(const std::string& id) {
        std::vector<std::string> waiting;
        std::vector<std::string> sent;
        const MessageView* request = nullptr;
        std::int64_t in_flight = 0;
        for (const ProducerView& producer : moment_.view.producers()) {
            if (name(producer.node) != id) continue;
            for (const ProducerBatchView& batch : producer.batches) {
                const MessageView* carrier = request_of(producer.node, batch);
                const bool is_sending =
                    carrier != nullptr || (batch.in_flight && !has_arrived(producer.node, batch));
                if (carrier != nullptr) request = carrier;
                if (batch.in_flight && !is_sending) continue;
                if (is_sending) in_flight += batch.count;
                for (std::int32_t i = 0; i < std::min<std::int32_t>(batch.count, cards_max); ++i)
                    (is_sending ? sent : waiting)
                        .push_back(labels_.of(id, batch.records.record_at(i)));
            }
        }
        paint_client(id, sheet_.producer, Icon::producer, msg("Producer"), msg("writes records"),
                     waiting, msg("waiting to be sent"), follower_card(theme_));
        if (!sent.empty() && log_ != nullptr) paint_request(sent, in_flight, request);
    }

    const MessageView* request_of(trace::Name producer, const ProducerBatchView& batch) const {
        for (const MessageView& one : moment_.view.in_flight())
            if (one.message.from == producer && one.message.to == batch.to &&
                one.message.correlation_id == batch.correlation_id)
                return &one;
        return nullptr;
    }
    /// Is the batch's first record among the last ones in the log, or bound for another log?
    bool has_arrived(trace::Name producer, const ProducerBatchView& batch) const {
        if (log_ == nullptr || batch.partition != log_->partition) return true;
        const auto record = record_at(log_, log_->log_end - 1, moment_.index);
        return record && record->client == producer &&
               record->number.value >= batch.records.record_at(0);
    }

    /// On an arc from the producer to the next free slot. `request` is null in the instants before
    /// it leaves and after it arrives.
    void paint_request(std::span<const std::string> labels, std::int64_t records,
                       const MessageView* request) {
        const auto arrives = [&](const trace::Event& event) {
            const auto* fact = std::get_if<trace::MessageDelivered>(&event.payload);
            return fact != nullptr && fact->api == core::ApiKey::produce && fact->to == log_->node;
        };
        double share = std::ranges::any_of(moment_.lately, arrives) ? 1 : 0;
        if (request != nullptr) {
            const auto hop =
                std::max<std::int64_t>(moment_.scenario.cluster.network.latency.first.ns, 1);
            share =
                static_cast<double>((moment_.time - request->sent).ns) / static_cast<double>(hop);
        }
        share = 0.2 + (is_upright_ ? 0.3 : 0.6) * std::clamp(share, 0.0, 1.0);
        const double end = slot_x(log_->log_end) + 42;
        const double top = sheet_.log.y;
        const auto on_arc = [&](double part) {
            if (is_upright_)  // between the clients, and then down
                return Point{230 + (end - 230) * part * part * part +
                                 520 * part * (1 - part) * (1 - part) +
                                 260 * part * part * (1 - part),
                             98 + (top - 102) * part};
            return Point{145 + (end - 145) * part, top - 4 - 400 * part * (1 - part)};
        };
        const auto arc = [&](double from, double to, Dash dash) {
            constexpr int steps = 16;
            std::vector<Point> points;
            for (int i = 0; i <= steps; ++i) {
                const Point point = on_arc(from + (to - from) * i / steps);
                points.push_back(at(point.x, point.y));
            }
            easel_.path(std::move(points), {theme_.leader, 2.5 * scale_, dash});
        };
        arc(0, share, Dash::solid);
        arc(share, 1, Dash::dotted);
        easel_.polygon({at(end - 8, top - 6), at(end + 8, top - 6), at(end, top + 10)},
                       {theme_.leader}, {});
        const Point middle = on_arc(share);
        const double half = 29 * static_cast<double>(std::min(labels.size(), cards_max)) + 5;
        const Rect box = at(middle.x - half, middle.y - 35, 2 * half, 70);
        const std::string words = std::cmp_greater(records, cards_max)
                                      ? easel_.say("{} records", records)
                                      : easel_.say("one request");
        const EntityIndex entity =
            request == nullptr
                ? -1
                : easel_.entity(EntityKind::message,
                                fmt::format("message:{}", request->message.message.value), box,
                                words, easel_.say("in flight"));
        easel_.box(box, 10 * scale_, {theme_.panel}, {theme_.leader, 1.5}, entity);
        paint_cards(labels, middle.x, middle.y - 27, leader_card(theme_), entity);
        easel_.text(at(middle.x - 80, middle.y - 64, 160, 24), words, style(19, theme_.ink, true),
                    entity);
    }

    const Moment& moment_;
    const Theme& theme_;
    Easel easel_;
    RecordLabels labels_;
    bool is_upright_;
    OverviewSheet sheet_;
    double scale_;
    Point origin_;
    const ReplicaView* log_ = nullptr;
};

}  // namespace

DrawList overview(const Moment& moment, const Look& look) {
    return OverviewPainter(moment, look).paint();
}

}  // namespace brokerscope::sim::scene
