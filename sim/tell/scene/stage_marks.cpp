// Marks that few pictures have: coordinators, sequence numbers, a producer's buffer, and records
// that should not be where they are.

#include "core/base/printable.h"
#include "sim/judge/view/coordinators.h"
#include "sim/judge/view/divergence.h"
#include "sim/scenario/client_config.h"
#include "sim/scenario/transactions.h"
#include "sim/tell/scene/stage_column.h"
#include "sim/tell/scene/stage_row.h"
#include "sim/tell/scene/text_metrics.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

namespace brokerscope::sim::scene {

namespace {

/// Pre: the replica has a record at `offset`.
StageDetails::Batch batch_key(const ReplicaView& replica, core::Offset offset) {
    const LogBatch& batch = replica.log[replica.log.lower_bound(offset)];
    return {replica.partition, batch.base, batch.epoch};
}

double draw_disc(StageParts& parts, Point centre, Colour colour) {
    const double radius = parts.layout.small * 0.6;
    parts.sketch.circle(centre, radius, {colour}, {parts.theme().panel, 1});
    return radius;
}

/// From the longest to the shortest; none if the broker coordinates nothing.
std::vector<std::string> coordinator_wordings(const StageParts& parts, core::BrokerId broker) {
    std::set<std::string> ids, groups;
    const ClusterView& view = parts.moment.view;
    for (const scenario::Client& client : parts.moment.scenario.clients) {
        if (parts.details().transaction_coordinators)
            if (std::string id = scenario::transactional_id_of(client);
                transaction_coordinator(view, id) == broker)
                ids.insert(std::move(id));
        if (parts.details().group_coordinators && client.consumer)
            if (std::string id = client.consumer->group(); group_coordinator(view, id) == broker)
                groups.insert(std::move(id));
    }
    if (ids.empty() && groups.empty()) return {};
    const std::string role(parts.say(
        groups.empty() ? Bilingual{"transaction coordinator", "事务协调者"}
        : ids.empty()  ? Bilingual{"group coordinator", "组协调者"}
                       : Bilingual{"group and transaction coordinator", "组与事务协调者"}));
    ids.merge(groups);
    return {core::printable(fmt::format("{} ({})", role, fmt::join(ids, ", "))), role,
            std::string(parts.say({"coordinator", "协调者"}))};
}

/// A batch takes batch.size of the buffer, or more if one record is larger. The trace has no sizes
/// of unsent batches, so that case is estimated from the scenario.
std::int64_t batch_memory(const scenario::Client& client, std::string_view topic,
                          std::int64_t batch_size) {
    std::optional<std::int64_t> least;
    if (client.producer)
        for (const scenario::Send& send : client.producer->send)
            if (send.topic == topic)
                least = std::min(least.value_or(INT64_MAX), send.size.value_or(0));
    constexpr std::int64_t overhead = 85;
    return std::max(batch_size, least.value_or(0) + overhead);
}

}  // namespace

double draw_coordinator(StageParts& parts, const NodeView* node, Rect room) {
    if (node == nullptr || node->broker == core::no_broker) return 0;
    const Theme& theme = parts.theme();
    const double small = parts.layout.small;
    const TextStyle style = parts.centred(parts.small(theme.ink));
    for (const std::string& words : coordinator_wordings(parts, node->broker)) {
        const double width = text_width(words, style) + small;
        if (width > room.width) continue;
        const Rect pill{room.x, room.centre().y - small * 0.7, width, small * 1.4};
        parts.sketch.box(pill, pill.height / 2, {theme.frame}, {theme.ink, 1});
        parts.sketch.text(pill, words, style);
        return width;
    }
    return 0;
}

void draw_unequal(StageParts& parts, Point centre, Colour colour) {
    const double r = draw_disc(parts, centre, colour);
    const auto [x, y] = centre;
    const Pen pen{parts.theme().panel, r * 0.17};
    for (const double bar : {y - r * 0.22, y + r * 0.22})
        parts.sketch.line({x - r * 0.55, bar}, {x + r * 0.55, bar}, pen);
    parts.sketch.line({x - r * 0.28, y + r * 0.6}, {x + r * 0.28, y - r * 0.6}, pen);
}

void draw_stray(StageParts& parts, Point centre) {
    const double r = draw_disc(parts, centre, parts.theme().harm);
    const auto [x, y] = centre;
    parts.sketch.line({x, y - r * 0.55}, {x, y + r * 0.1}, {parts.theme().panel, r * 0.25});
    parts.sketch.circle({x, y + r * 0.52}, r * 0.15, {parts.theme().panel});
}

void mark_inconsistency(StageParts& parts, const ReplicaView& replica, core::Offset offset,
                        Rect card) {
    const Point corner{card.right() - 4, card.bottom() - 2};
    if (parts.details().strays.contains(batch_key(replica, offset))) {
        parts.has_stray = true;
        draw_card_shape(parts.sketch, card, {}, {parts.theme().harm, parts.line() * 1.8});
        draw_stray(parts, corner);
    } else if (const auto found =
                   divergence_at(parts.moment.view, replica, offset, parts.moment.index)) {
        parts.has_divergent = true;
        if (found->is_harm)
            draw_card_shape(parts.sketch, card, {}, {parts.theme().harm, parts.line() * 1.8});
        draw_unequal(parts, corner, found->is_harm ? parts.theme().harm : parts.theme().ink);
    }
}

bool draw_sequenced(StageParts& parts, const ReplicaView& replica, const LogCell& cell, Rect rect,
                    Brush fill, Pen pen) {
    const auto& sequences = parts.details().sequences;
    const auto batch = sequences.find(batch_key(replica, cell.offset));
    if (batch == sequences.end() || !cell.record) return false;
    const std::string label = numbered(parts.labels.of(*cell.record, parts.moment.view.names()));
    const std::string number = fmt::format(
        "seq {}", batch->second.value + (cell.offset - std::get<core::Offset>(batch->first)));
    const TextStyle plain = parts.centred(parts.small(ink_on(fill.colour, parts.theme())));
    const TextStyle below = parts.shrunk(number, plain, rect.width - 5);
    if (rect.height < plain.size * 2.3 || text_width(number, below) > rect.width - 1 ||
        text_width(label, parts.bold(plain)) > rect.width)
        return false;
    draw_card_shape(parts.sketch, rect, fill, pen);
    const double line = rect.height * 0.44;
    parts.sketch.text({rect.x, rect.y + 1, rect.width, line}, label, parts.bold(plain));
    parts.sketch.text({rect.x, rect.y + 1 + line, rect.width, line}, number, below);
    return true;
}

void fill_buffer(Column& column, const scenario::Client& client, const ProducerView& producer) {
    StageParts& parts = column.parts;
    const Theme& theme = parts.theme();
    const double line = line_height(parts.small({}));
    if (!client.producer || client.is_real() || column.down || !column.fits(line)) return;
    const auto config = scenario::producer_config_of(client.producer->config, client.profile);
    if (!config) return;
    std::int64_t used = 0;
    std::int64_t each = 0;
    for (const ProducerBatchView& batch : producer.batches) {
        each = batch_memory(client, parts.name(batch.partition.topic), config->batch_size);
        used += each;
    }
    const bool is_full = used + each > config->buffer_memory;
    const std::int64_t percent = is_full ? 100 : used * 100 / config->buffer_memory;
    if (percent < 10 && !limits_buffer(client)) return;
    const Rect bar = column.take(line);
    parts.sketch.box(bar, 3, {theme.track});
    if (percent > 0)
        parts.sketch.box({bar.x, bar.y, bar.width * static_cast<double>(percent) / 100, bar.height},
                         3, {is_full ? theme.ink : faded(theme.in_sync, 0.55)});
    const std::string words =
        is_full ? std::string(parts.say({"buffer full", "缓冲区已满"}))
                : parts.fill({"buffer {}%", "缓冲区 {}%"}, {std::to_string(percent)});
    const TextStyle style =
        parts.centred(parts.bold(parts.small(is_full ? theme.ground : theme.ink)));
    parts.sketch.text(bar, words, parts.shrunk(words, style, bar.width));
}

bool limits_buffer(const scenario::Client& client) {
    if (!client.producer || !client.producer->config.contains("buffer.memory")) return false;
    const auto config = scenario::producer_config_of(client.producer->config, client.profile);
    return config && config->buffer_memory < core::ProducerConfig{}.buffer_memory;
}

}  // namespace brokerscope::sim::scene
