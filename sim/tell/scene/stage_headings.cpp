// What is written around the nodes of the stage: the count of harm, the roles of clients and the
// frames of consumer groups. See stage.h.

#include "sim/judge/view/record_ledger.h"
#include "sim/tell/scene/stage_parts.h"
#include "sim/tell/scene/text_metrics.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scene {

namespace {

/// Neighbors that have the same role and group.
struct ClientBlock {
    Rect rect;
    StageRole role = StageRole::producer;
    std::string group;
    bool is_service = false;
    std::size_t count = 1;
    double room_above = 0;
};

std::vector<ClientBlock> client_blocks(const StageParts& parts) {
    std::vector<ClientBlock> blocks;
    for (const StagePlace& place : parts.layout.places) {
        if (place.role != StageRole::producer && place.role != StageRole::consumer) continue;
        const scenario::Client* client = parts.moment.scenario.client(place.node);
        ClientBlock next{.rect = place.rect, .role = place.role, .is_service = client == nullptr};
        if (client != nullptr && client->consumer && place.role == StageRole::consumer)
            next.group = client->consumer->group();
        next.room_above = place.rect.y;
        if (blocks.empty() || blocks.back().role != next.role) {
            blocks.push_back(std::move(next));
            continue;
        }
        ClientBlock& last = blocks.back();
        if (last.group != next.group || last.is_service != next.is_service) {
            next.room_above -= last.rect.bottom();
            blocks.push_back(std::move(next));
            continue;
        }
        const double top = std::min(last.rect.y, place.rect.y);
        last.rect = {last.rect.x, top, place.rect.right() - last.rect.x,
                     std::max(last.rect.bottom(), place.rect.bottom()) - top};
        ++last.count;
    }
    return blocks;
}

std::string heading_of(const StageParts& parts, const ClientBlock& block, const TextStyle& style) {
    const bool one = block.count == 1;
    if (block.is_service) return std::string(parts.say({one ? "Service" : "Services", "服务"}));
    if (block.role == StageRole::producer)
        return std::string(parts.say({one ? "Producer" : "Producers", "生产者"}));
    if (block.group.empty())
        return std::string(parts.say({one ? "Consumer" : "Consumers", "消费者"}));
    std::string named = parts.fill({"Consumer group {}", "消费者组 {}"}, {block.group});
    if (text_width(named, style) <= block.rect.width) return named;
    return std::string(parts.say({"Consumer group", "消费者组"}));
}

struct ScorePart {
    std::string text;
    Colour colour;
};

/// In one line, in letters small enough for all of it.
void draw_score_line(StageParts& parts, Rect line, const ScorePart& first, const ScorePart& second,
                     double size) {
    const auto style = [&](const ScorePart& part) {
        return TextStyle{
            .size = size, .bold = part.colour != parts.theme().quiet, .colour = part.colour};
    };
    const auto width = [&] {
        return text_width(first.text, style(first)) + size + text_width(second.text, style(second));
    };
    if (width() > line.width) size *= (line.width - 1) / width();
    if (size < parts.layout.small * 0.7) return;
    const double taken = parts.sketch.text(line, first.text, style(first)) + size;
    parts.sketch.text({line.x + taken, line.y, line.width - taken, line.height}, second.text,
                      style(second));
}

}  // namespace

void draw_client_headings(StageParts& parts) {
    const Theme& theme = parts.theme();
    const double small = parts.layout.small;
    const TextStyle style = parts.bold(parts.small(theme.quiet));
    for (const ClientBlock& block : client_blocks(parts)) {
        if (block.room_above < 0) continue;  // in several columns, blocks would overlap
        const double head = block.room_above >= small * 1.9 ? small * 1.35 : 0;
        const Rect& r = block.rect;
        if (!block.group.empty()) {
            const double pad = small * 0.35;
            parts.sketch.box(
                {r.x - pad, r.y - head - pad * 0.5, r.width + 2 * pad, r.height + head + pad * 1.5},
                small * 0.7, {theme.frame}, {theme.hairline, 1});
        }
        if (head > 0)
            parts.sketch.text(
                {r.x, r.y - head - small * (block.group.empty() ? 0.35 : 0.1), r.width, head * 0.9},
                heading_of(parts, block, style), parts.centred(style));
    }
}

void draw_score(StageParts& parts) {
    const Theme& theme = parts.theme();
    const double small = parts.layout.small;
    std::int64_t acked = 0;
    for (const ProducerView& producer : parts.moment.view.producers()) acked += producer.acked;
    const HarmCounts harm = count_harm(parts.moment.harms, parts.moment.view.last_event());
    const auto part = [&](Bilingual words, std::int64_t count, Colour colour) {
        return ScorePart{parts.fill(words, {fmt::format("{}", count)}),
                         count > 0 ? colour : theme.quiet};
    };
    const ScorePart all[] = {
        part({"acked {}", "已确认 {}"}, acked, theme.ink),
        part({"lost {}", "丢失 {}"}, harm.lost, theme.violation),
        part({"duplicated {}", "重复 {}"}, harm.duplicated, theme.violation),
        part({"out of order {}", "乱序 {}"}, harm.out_of_order, theme.violation)};
    Rect room{small * 1.1, small * 0.4, small * 16, small * 3.3};
    for (const StagePlace& place : parts.layout.places)
        if (place.role == StageRole::controller)
            room.width = std::min(room.width, place.rect.x - small * 0.5 - room.x);
    if (room.width < small * 4) return;
    parts.sketch.begin(
        EntityKind::mark, "mark:score", room,
        std::string(parts.say({"records so far", "到目前为止的消息"})),
        fmt::format("{}, {}, {}, {}", all[0].text, all[1].text, all[2].text, all[3].text));
    draw_score_line(parts, {room.x, room.y, room.width, small * 1.9}, all[0], all[1], small * 1.5);
    draw_score_line(parts, {room.x, room.y + small * 1.9, room.width, small * 1.4}, all[2], all[3],
                    small);
    parts.sketch.end();
}

}  // namespace brokerscope::sim::scene
