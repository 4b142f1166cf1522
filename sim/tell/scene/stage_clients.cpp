// Producers and consumers: what they have in their hands, and what they have brought to an end.

#include "sim/judge/view/record_at.h"
#include "sim/tell/scene/harm_marks.h"
#include "sim/tell/scene/icons.h"
#include "sim/tell/scene/membership.h"
#include "sim/tell/scene/stage_column.h"
#include "sim/tell/scene/text_metrics.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace brokerscope::sim::scene {

namespace {

const ProducerView* producer_of(const StageParts& parts, std::string_view id) {
    for (const ProducerView& one : parts.moment.view.producers())
        if (parts.name(one.node) == id) return &one;
    return nullptr;
}

/// The records in a producer's hands, a chip each; a batch of many is one chip.
std::vector<Chip> held_chips(const StageParts& parts, const ProducerView& producer) {
    const Theme& theme = parts.theme();
    std::vector<Chip> chips;
    for (const ProducerBatchView& batch : producer.batches) {
        Chip chip;
        const bool again = batch.attempt > 1;
        const auto known = static_cast<std::size_t>(std::clamp(batch.count, 0, 4));
        chip.fill = {batch.in_flight ? theme.leader : theme.panel};
        chip.pen = {theme.leader, parts.line() * (again ? 2.2 : 1),
                    batch.in_flight ? Dash::solid : Dash::dashed};
        if (again) chip.pen.colour = theme.out_of_sync;
        for (std::size_t i = 0; i < known && batch.count <= 4; ++i) {
            const std::int64_t record = batch.records.record_at(static_cast<std::int32_t>(i));
            chip.label = record > 0 ? parts.labels.of(parts.name(producer.node), record) : "?";
            chips.push_back(chip);
        }
        if (batch.count > 4) {
            chip.label = fmt::format("×{}", batch.count);
            chip.records = batch.count;
            chips.push_back(chip);
        }
    }
    for (const ErrandView& errand : producer.errands)
        chips.push_back({.label = parts.labels.of(parts.name(producer.node), errand.record.value),
                         .fill = {theme.leader},
                         .pen = {theme.leader, parts.line()}});
    return chips;
}

std::string counts_of(const StageParts& parts, const ProducerView& producer) {
    std::string out = parts.fill({"acked {}", "已确认 {}"}, {fmt::format("{}", producer.acked)});
    const auto add = [&](Bilingual words, std::int64_t count) {
        if (count > 0) out += "  " + parts.fill(words, {fmt::format("{}", count)});
    };
    add({"failed {}", "失败 {}"}, producer.failed + producer.refused);
    add({"unknown {}", "不明 {}"}, producer.unknown);
    return out;
}

std::string second_counts_of(const StageParts& parts, const ProducerView& producer) {
    std::string out;
    const auto add = [&](Bilingual words, std::int64_t count) {
        if (count == 0) return;
        if (!out.empty()) out += "  ";
        out += parts.fill(words, {fmt::format("{}", count)});
    };
    add({"retries {}", "重试 {}"}, producer.retries);
    add({"alarms {}", "报警 {}"}, producer.alarms);
    return out;
}

/// What it keeps of its own: `table orders ×5`.
void fill_tables(Column& column, const scenario::Client& client) {
    StageParts& parts = column.parts;
    for (const TableView& table : parts.moment.view.tables()) {
        if (parts.name(table.node) != client.id) continue;
        std::string text =
            parts.fill({"table {}: {}", "表 {}：{}"},
                       {std::string(parts.name(table.table)), fmt::format("{}", table.written)});
        if (table.undone > 0)
            text += parts.fill({"  undone {}", "  撤销 {}"}, {fmt::format("{}", table.undone)});
        const TextStyle style = parts.bold(parts.small(parts.theme().ink));
        column.text(text, style);
        const auto is_outbox = [&](const scenario::DatabaseSpec& database) {
            return database.topic == parts.name(table.table) &&
                   database.write == scenario::DatabaseSpec::Write::outbox;
        };
        if (!client.producer || std::ranges::none_of(client.producer->database, is_outbox))
            continue;
        column.text(parts.fill({"outbox: {}", "outbox：{}"},
                               {fmt::format("{}", table.written - table.undone)}),
                    style);
        column.text(parts.say({"↓ sent by relay", "↓ 由转发程序发送"}),
                    parts.small(parts.theme().ink));
    }
}

void fill_producer(Column& column, const scenario::Client& client) {
    StageParts& parts = column.parts;
    const Theme& theme = parts.theme();
    const ProducerView* producer = producer_of(parts, client.id);
    if (!client.producer) return;
    const auto& sends = client.producer->send;
    const auto& config = client.producer->config;
    const auto acks = config.find("acks");
    const auto calls = [](const scenario::Send& send) { return send.topic.empty(); };
    // Idempotence implies acks=all, so the ID can have that line.
    if (parts.details().producer_ids && producer != nullptr &&
        producer->producer_id != core::no_producer_id) {
        const TextStyle style = parts.small(theme.ink);
        const std::string id = parts.fill({"ID {}, epoch {}", "ID {}，epoch {}"},
                                          {std::to_string(producer->producer_id.value),
                                           std::to_string(producer->producer_epoch.value)});
        column.text(
            column.fitting(style, {parts.fill({"producer {}", "生产者 {}"}, {id}), id,
                                   fmt::format("ID {}  epoch {}", producer->producer_id.value,
                                               producer->producer_epoch.value)}),
            style);
    } else if (sends.empty() || !std::ranges::all_of(sends, calls))
        column.text(fmt::format("acks={}", acks == config.end() ? "all" : acks->second),
                    parts.small(theme.quiet));
    fill_tables(column, client);
    if (producer == nullptr) return;
    column.text(counts_of(parts, *producer), parts.small(theme.ink));
    const std::string second = second_counts_of(parts, *producer);
    if (!second.empty()) column.text(second, parts.bold(parts.small(theme.ink)));
    fill_buffer(column, client, *producer);
    std::vector<Chip> held = held_chips(parts, *producer);
    std::int64_t waiting = 0;
    for (const Chip& chip : held) waiting += chip.records;
    if (waiting == 0) return;
    if (column.fits(chip_line(parts) + line_height(parts.small({}))))
        column.text(parts.fill({"{} not acked yet", "{} 条尚未确认"}, {fmt::format("{}", waiting)}),
                    parts.small(theme.quiet));
    if (column.fits(chip_line(parts)))
        draw_chips(parts, column.take(column.room.height), std::move(held));
}

/// `0.4 s`, `12 s`: one figure is enough for a lag.
std::string seconds_of(core::Duration span) {
    const auto tenths = span.ns / 100'000'000;
    return tenths < 100 ? fmt::format("{}.{} s", tenths / 10, tenths % 10)
                        : fmt::format("{} s", tenths / 10);
}

/// `committed 3  lag 2 (0.4 s)`; without a commit it says so, and while one is on its way.
std::string commit_text(const StageParts& parts, const GroupPartitionView& owned,
                        std::optional<core::Offset> position) {
    if (position && commits_now(parts.moment, owned, *position))
        return std::string(parts.say({"commit in flight", "提交在途中"}));
    if (!owned.committed) return std::string(parts.say({"no offset committed", "尚未提交偏移量"}));
    std::string text =
        parts.fill({"committed {}", "已提交 {}"}, {fmt::format("{}", owned.committed->value)});
    if (const auto lag = lag_of(parts.moment, owned); lag && lag->records > 0)
        text += parts.fill({"  lag {} ({})", "  落后 {}（{}）"},
                           {fmt::format("{}", lag->records), seconds_of(lag->time)});
    return text;
}

/// `orders/0, 2`: each topic once, so that it is never cut.
std::string owned_list(const StageParts& parts, const Membership& member) {
    std::string list;
    std::optional<trace::Name> topic;
    for (const GroupPartitionView* owned : member.owned) {
        const trace::Partition partition = owned->partition;
        if (topic == partition.topic)
            list += fmt::format(", {}", partition.index);
        else
            list += fmt::format("{}{}/{}", list.empty() ? "" : "; ", parts.name(partition.topic),
                                partition.index);
        topic = partition.topic;
    }
    return list;
}

/// What the group gives this member: its partitions, or that there is none for it.
void fill_membership(Column& column, const Membership& member, bool is_low) {
    StageParts& parts = column.parts;
    const Theme& theme = parts.theme();
    const GroupView& group = *member.group;
    if (group.state == GroupState::rebalancing && !column.down) {
        column.text(parts.say({"rebalancing", "重平衡中"}), parts.bold(parts.small(theme.ink)));
    } else if (column.down) {
        return;  // nobody gives work to who is gone
    } else if (member.owned.empty()) {
        const TextStyle style = parts.bold(parts.small(theme.ink));
        column.text(column.fitting(style, {parts.say({"no assignment", "没有分到分区"}),
                                           parts.say({"no partition", "无分区"})}),
                    style);
    } else if (is_low) {
        // Many members are low: what they have is what matters. A single one says it itself below.
        if (member.owned.size() > 1) column.text(owned_list(parts, member), parts.small(theme.ink));
    } else {
        const std::string name(parts.name(group.group));
        const std::string generation = fmt::format("{}", group.generation);
        const TextStyle style = parts.small(theme.quiet);
        column.text(
            column.fitting(style, {parts.fill({"group {}, generation {}", "组 {}，第 {} 代"},
                                              {name, generation}),
                                   parts.fill({"generation {}", "第 {} 代"}, {generation})}),
            style);
    }
}

/// Does a consumer have this partition? Of a member what it had before does not count.
const GroupPartitionView* owned_by(const Membership& member, trace::Partition partition) {
    for (const GroupPartitionView* one : member.owned)
        if (one->partition == partition) return one;
    return nullptr;
}

/// Where it reads on, and where its group would. Whoever is gone, or has only just begun, has no
/// position: only what the group has committed is still there.
void fill_position(Column& column, const scenario::Client& client, const ConsumedView& read,
                   const GroupPartitionView* owned) {
    StageParts& parts = column.parts;
    const Theme& theme = parts.theme();
    const std::string partition =
        fmt::format("{}/{}", parts.name(read.partition.topic), read.partition.index);
    if (read.position) {
        const std::string next = fmt::format("{}", read.position->value);
        parts.sketch.begin(
            EntityKind::mark, fmt::format("mark:position:{}@{}", partition, client.id),
            {column.room.x, column.room.y, column.room.width, line_height(parts.small({}))},
            parts.fill({"position of {} in {}", "{} 在 {} 的消费位置"}, {client.id, partition}),
            parts.fill({"reads offset {} next", "下一个读取偏移量 {}"}, {next}));
        column.text(parts.fill({"{}  position {}", "{}  位置 {}"}, {partition, next}),
                    parts.small(theme.quiet));
        parts.sketch.end();
    } else if (owned != nullptr && !column.fits(2 * line_height(parts.small({})))) {
        return column.text(partition + ": " + commit_text(parts, *owned, {}),
                           parts.small(theme.ink));
    } else {
        column.text(partition, parts.small(theme.quiet));
    }
    if (owned != nullptr)
        column.text(commit_text(parts, *owned, read.position), parts.small(theme.ink));
}

/// What it has taken and not finished, a chip each.
void add_work(const StageParts& parts, const ConsumedView& read, std::vector<Chip>& work) {
    const ReplicaView* log = parts.moment.view.log_of(read.partition);
    // Next to the side effect that it has just had, a record would look like a duplicate.
    const auto& lately = parts.moment.lately;
    const auto* done = lately.empty() || lately.back().node != read.node
                           ? nullptr
                           : std::get_if<trace::RecordEffect>(&lately.back().payload);
    for (const core::Offset offset : read.in_work) {
        if (done != nullptr && done->partition == read.partition && done->offset == offset)
            continue;
        Chip chip = chip_of(parts, read, offset, record_at(log, offset, parts.moment.index));
        chip.fill = {parts.theme().panel};
        chip.pen = {parts.theme().consumer, parts.line() * 1.6, Dash::dashed};
        work.push_back(std::move(chip));
    }
}

void draw_work(Column& column, std::vector<Chip> work) {
    StageParts& parts = column.parts;
    Rect line = column.take(chip_line(parts));
    const std::string_view words = parts.say({"working on", "正在处理"});
    const TextStyle style = parts.small(parts.theme().quiet);
    const double lead = text_width(words, style) + parts.layout.small * 0.4;
    if (line.width > lead + 2 * line.height && lines_of(parts, work, line.width - lead) == 1) {
        parts.sketch.text({line.x, line.y, lead, line.height}, words, style);
        line.x += lead;
        line.width -= lead;
    }
    draw_chips(parts, line, std::move(work));
}

void fill_consumer(Column& whole, const scenario::Client& client) {
    StageParts& parts = whole.parts;
    const Theme& theme = parts.theme();
    const Membership member = membership_of(parts.moment, client.id);
    const double line = line_height(parts.small({}));
    Rect room = whole.room;
    for (const ConsumedView& read : parts.moment.view.consumed())
        if (parts.name(read.node) == client.id && read.failing) room.height -= line;
    const double below = effects_height(parts, client, room);
    Column column = whole;
    column.room.height -= below;
    const auto partitions = static_cast<double>(member.owned.size());
    const bool is_low = column.room.height < line * (2 * partitions + 1);
    if (member.group != nullptr) fill_membership(column, member, is_low);
    for (const ConsumedView& read : parts.moment.view.consumed())
        if (parts.name(read.node) == client.id && read.failing) {
            const auto record = record_at(parts.moment.view.log_of(read.partition), *read.failing,
                                          parts.moment.index);
            column.text(parts.fill({"{}: failed ×{}", "{}：失败 {} 次"},
                                   {numbered(label_of(parts, record, *read.failing)),
                                    fmt::format("{}", read.tries)}),
                        parts.bold(parts.small(theme.ink)));
        }
    std::vector<Chip> work;
    bool reads = false;
    std::int64_t polled = 0;
    for (const ConsumedView& read : parts.moment.view.consumed()) {
        if (parts.name(read.node) != client.id) continue;
        polled += read.polled;
        const GroupPartitionView* owned = owned_by(member, read.partition);
        if (member.group != nullptr && owned == nullptr && read.in_work.empty()) continue;
        if (read.position || !read.in_work.empty() || owned != nullptr) {
            reads = true;
            if (column.fits(line) && !(is_low && partitions > 1))
                fill_position(column, client, read, owned);
        }
        add_work(parts, read, work);
    }
    // It may have its partitions and not know yet where to begin.
    if (!reads && !member.owned.empty() && !(is_low && partitions > 1))
        column.text(owned_list(parts, member), parts.small(theme.ink));
    if (reads && client.consumer && client.consumer->process.effect.empty())
        column.text(parts.fill({"polled {}", "已读取 {}"}, {fmt::format("{}", polled)}),
                    parts.bold(parts.small(theme.ink)));
    if (!column.down && client.consumer->process.given && !work.empty() &&
        column.fits(chip_line(parts)))
        draw_work(column, std::move(work));
    whole.room = {column.room.x, column.room.y, column.room.width, column.room.height + below};
    fill_effects(whole, client);
}

std::string client_in_words(const StageParts& parts, const scenario::Client& client,
                            const NodeView* node) {
    std::string out = state_in_words(parts, node) + isolation_in_words(parts, client.id);
    if (client.producer) {
        if (const ProducerView* producer = producer_of(parts, client.id)) {
            out += ", " + counts_of(parts, *producer);
            const std::string second = second_counts_of(parts, *producer);
            if (!second.empty()) out += ", " + second;
        }
    }
    return out;
}

/// The line below a member's name tells of its group: there the group can be pointed at.
void point_at_group(const Column& column, const scenario::Client& client) {
    StageParts& parts = column.parts;
    const Membership member = membership_of(parts.moment, client.id);
    const double line = line_height(parts.small({}));
    if (member.group == nullptr || !column.fits(line)) return;
    const std::string name(parts.name(member.group->group));
    parts.sketch.begin(EntityKind::group, fmt::format("group:{}@{}", name, client.id),
                       {column.room.x, column.room.y, column.room.width, line},
                       parts.fill({"consumer group {}", "消费者组 {}"}, {name}),
                       parts.fill({"generation {}, {} members", "第 {} 代，{} 个成员"},
                                  {fmt::format("{}", member.group->generation),
                                   fmt::format("{}", member.group->members.size())}));
    parts.sketch.end();
}

void draw_client(StageParts& parts, const StagePlace& place, const scenario::Client& client) {
    const Theme& theme = parts.theme();
    const double small = parts.layout.small;
    const NodeView* node = parts.node(place.node);
    // Not yet there is not the same as gone.
    const bool waits = node == nullptr || node->state == ProcessState::unknown;
    const bool down = !waits && (is_down(node) || node->gave_up);
    const bool right = place.role == StageRole::producer;
    parts.sketch.begin(
        EntityKind::node, fmt::format("node:{}", place.node), place.rect, place.node,
        fmt::format("{}, {}",
                    right ? parts.say({"producer", "生产者"}) : parts.say({"consumer", "消费者"}),
                    client_in_words(parts, client, node)));
    draw_isolation(parts, place);
    const Colour ground = parts.node_card(place.rect, down, waits);
    double band = 0;
    if (const Membership member = membership_of(parts.moment, place.node);
        !right && member.group != nullptr && !down) {
        band = small * 0.3;
        const double apart = std::min(small * 0.9, place.rect.height * 0.2);
        parts.sketch.box(
            {place.rect.right() - band, place.rect.y + apart, band, place.rect.height - 2 * apart},
            band / 3, {band_of(member.number)}, {theme.edge, parts.line() * 0.6});
    }
    // Of many clients each is low: its name is smaller then, so that a line more has room.
    const double two = line_height(parts.style({})) + line_height(parts.small({}));
    const bool low = place.rect.height - small * 0.8 < two;
    const double edge = small * (low ? 0.1 : 0.4);
    Rect room{place.rect.x + small * 0.6, place.rect.y + edge,
              place.rect.width - small * 1.1 - band, place.rect.height - 2 * edge};
    Column column{parts, room, down, ground};
    const bool told = node != nullptr && (node->state != ProcessState::up || node->gave_up);
    std::string title = place.node;
    const TextStyle named = parts.bold(low ? parts.small(theme.ink) : parts.style(theme.ink));
    if (room.height < 2 * line_height(parts.small({}))) {  // all in the one line that there is
        const std::string owned = owned_list(parts, membership_of(parts.moment, place.node));
        const std::string whole = owned.empty() ? title : title + "  " + owned;
        if (text_width(whole, named) <= room.width) title = whole;
        // `billing-17` of thirty: what tells it from the others stays.
        if (const std::size_t number = title.rfind('-');
            text_width(title, named) > room.width * 1.25 && number != std::string::npos)
            title = title.substr(number + 1);
        column.room.y += std::max(0.0, (room.height - line_height(named)) / 2);
    }
    if (!low && text_width(title, named) + named.size * 1.6 < room.width)
        draw_icon(parts.sketch, right ? Icon::producer : Icon::consumer,
                  {room.right() - named.size * 0.7, room.y + line_height(named) / 2}, named.size,
                  theme.quiet);
    column.text(title, named);
    if (told) {
        const TextStyle style = parts.bold(parts.small(theme.ink));
        column.text(state_within(parts, node, style, column.room.width), style);
    }
    if (waits) column.text(parts.say({"not started yet", "尚未启动"}), parts.small(theme.quiet));
    parts.sketch.end();
    if (waits) return;
    if (client.producer && right) fill_producer(column, client);
    if (client.consumer && !right) point_at_group(column, client);
    if (client.consumer && !right) fill_consumer(column, client);
}

/// A node that is called directly: what waits in it, what it has done, whom it sent away.
void draw_service(StageParts& parts, const StagePlace& place, const scenario::Service& service) {
    const Theme& theme = parts.theme();
    const double small = parts.layout.small;
    const NodeView* node = parts.node(place.node);
    const bool waits = node == nullptr || node->state == ProcessState::unknown;
    const bool down = !waits && is_down(node);
    ServiceView counts;
    for (const ServiceView& one : parts.moment.view.services())
        if (parts.name(one.node) == service.id) counts = one;
    // Open calls include those in flight and those that are being rejected.
    const std::string waiting =
        parts.fill({"waiting {} of {}", "等待 {}，上限 {}"},
                   {fmt::format("{}", std::min<std::int64_t>(counts.open, service.queue)),
                    fmt::format("{}", service.queue)});
    const std::string refused =
        parts.fill({"rejected {}", "拒绝 {}"}, {fmt::format("{}", counts.refused)});
    parts.sketch.begin(EntityKind::node, fmt::format("node:{}", place.node), place.rect, place.node,
                       fmt::format("{}, {}, {}", parts.say({"service", "服务"}), waiting, refused));
    const Colour ground = parts.node_card(place.rect, down, waits);
    Column column{parts, place.rect.inset(small * 0.5), down, ground};
    column.text(place.node, parts.bold(parts.style(theme.ink)));
    if (down) {
        const TextStyle style = parts.bold(parts.small(theme.ink));
        column.text(state_within(parts, node, style, column.room.width), style);
    }
    column.text(waiting, parts.small(theme.ink));
    column.text(
        fmt::format("{}: {}",
                    service.effect.empty() ? std::string(parts.say({"done", "完成"}))
                                           : effect_name(service.effect, parts.look.language),
                    counts.done),
        parts.bold(parts.small(theme.ink)));
    if (counts.refused > 0) column.text(refused, parts.bold(parts.small(theme.ink)));
    parts.sketch.end();
}

}  // namespace

void draw_clients(StageParts& parts) {
    for (const StagePlace& place : parts.layout.places) {
        if (place.role != StageRole::producer && place.role != StageRole::consumer) continue;
        if (const scenario::Client* client = parts.moment.scenario.client(place.node))
            draw_client(parts, place, *client);
        else if (const scenario::Service* service = parts.moment.scenario.service(place.node))
            draw_service(parts, place, *service);
    }
}

}  // namespace brokerscope::sim::scene
