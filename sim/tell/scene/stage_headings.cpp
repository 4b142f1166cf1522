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
    std::int64_t count = 0;
    std::string_view words;
    Colour colour;
};

/// A record that a consumer has skipped is still in the log, where it does not look lost.
Bilingual loss_words(const Moment& moment) {
    const auto has = [&](Harm::Kind kind) {
        return std::ranges::any_of(moment.harms, [&](const Harm& harm) {
            return harm.kind == kind && harm.holds_at(moment.view.last_event());
        });
    };
    if (!has(Harm::Kind::skipped)) return {"lost after ack", "条确认后丢失"};
    return has(Harm::Kind::lost) ? Bilingual{"lost or skipped", "条丢失或跳过"}
                                 : Bilingual{"skipped", "条被跳过"};
}

/// A large number, and what it counts.
void draw_score_part(StageParts& parts, Rect line, const ScorePart& part) {
    const Colour colour = part.count > 0 ? part.colour : parts.theme().quiet;
    const TextStyle number{.size = line.height * 0.86, .bold = part.count > 0, .colour = colour};
    const double taken =
        parts.sketch.text(line, fmt::format("{}", part.count), number) + parts.layout.small * 0.35;
    const Rect rest{line.x + taken, line.y + line.height * 0.06, line.width - taken,
                    line.height * 0.94};
    parts.sketch.text(rest, part.words, parts.shrunk(part.words, parts.small(colour), rest.width));
}

}  // namespace

void draw_client_headings(StageParts& parts) {
    const Theme& theme = parts.theme();
    const double small = parts.layout.small;
    const TextStyle style = parts.bold(parts.small(theme.quiet));
    const std::vector<ClientBlock> blocks = client_blocks(parts);
    // One group's name above the members of several would be wrong.
    const bool are_all_named = std::ranges::all_of(blocks, [&](const ClientBlock& block) {
        return block.role != StageRole::consumer || block.room_above >= small * 1.9;
    });
    for (const ClientBlock& block : blocks) {
        if (block.room_above < 0) continue;  // in several columns, blocks would overlap
        const double head = block.room_above >= small * 1.9 ? small * 1.6 : 0;
        const Rect& r = block.rect;
        if (!block.group.empty()) {
            const double pad = small * 0.35;
            parts.sketch.box(
                {r.x - pad, r.y - head - pad * 0.5, r.width + 2 * pad, r.height + head + pad * 1.5},
                small, {theme.frame}, {theme.hairline, 1});
        }
        if (head > 0)
            parts.sketch.text({r.x, r.y - head - small * 0.1, r.width, small * 1.25},
                              are_all_named || block.role != StageRole::consumer
                                  ? heading_of(parts, block, style)
                                  : std::string(parts.say({"Consumers", "消费者"})),
                              parts.centred(style));
    }
}

void draw_score(StageParts& parts) {
    const Theme& theme = parts.theme();
    const Rect& room = parts.layout.score;
    if (room.width < parts.layout.small * 4) return;
    std::int64_t acked = 0;
    for (const ProducerView& producer : parts.moment.view.producers()) acked += producer.acked;
    const HarmCounts harm = count_harm(parts.moment.harms, parts.moment.view.last_event());
    parts.sketch.begin(
        EntityKind::mark, "mark:score", room,
        std::string(parts.say({"records so far", "到目前为止的消息"})),
        parts.fill({"acked {}, lost {}, duplicated {}, out of order {}",
                    "已确认 {}，丢失 {}，重复 {}，乱序 {}"},
                   {fmt::format("{}", acked), fmt::format("{}", harm.lost),
                    fmt::format("{}", harm.duplicated), fmt::format("{}", harm.out_of_order)}));
    const std::size_t columns = room.width > parts.layout.small * 14 ? 2 : 1;
    const Bilingual late = columns == 1 ? Bilingual{"out of order", "条乱序"}
                           : harm.out_of_order == 1
                               ? Bilingual{"record out of order", "条消息乱序"}
                               : Bilingual{"records out of order", "条消息乱序"};
    std::vector<ScorePart> all{
        {acked, parts.say({"acked", "条已确认"}), theme.ink},
        {harm.lost, parts.say(loss_words(parts.moment)), theme.violation},
        {harm.duplicated, parts.say({"duplicated", "条重复"}), theme.violation}};
    // Only the order within a partition or a key is counted, so a zero would claim too much.
    if (harm.out_of_order > 0) all.push_back({harm.out_of_order, parts.say(late), theme.violation});
    const double height = room.height / (columns == 2 ? 2 : 4);
    const double first = columns == 2 ? room.width * 0.44 : room.width;
    for (std::size_t i = 0; i < all.size(); ++i) {
        const std::size_t row = i / columns;
        const double y = room.y + static_cast<double>(row) * height;
        draw_score_part(parts,
                        i % columns == 0 ? Rect{room.x, y, first, height}
                                         : Rect{room.x + first, y, room.width - first, height},
                        all[i]);
    }
    parts.sketch.end();
}

}  // namespace brokerscope::sim::scene
