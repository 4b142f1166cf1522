// Brokers with their replicas. See stage.h.

#include "sim/tell/scene/icons.h"
#include "sim/tell/scene/stage_parts.h"
#include "sim/tell/scene/text_metrics.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <tuple>

namespace brokerscope::sim::scene {

bool is_down(const NodeView* node) {
    return node == nullptr || node->state == ProcessState::crashed ||
           node->state == ProcessState::stopped || node->state == ProcessState::unknown;
}

namespace {

/// The replicas on a node: topics of the scenario in its order, then by number.
std::vector<const ReplicaView*> replicas_on(const StageParts& parts, std::string_view node) {
    std::vector<const ReplicaView*> found;
    for (const ReplicaView& replica : parts.moment.view.replicas())
        if (parts.name(replica.node) == node &&
            parts.moment.scenario.topic(parts.name(replica.partition.topic)) != nullptr)
            found.push_back(&replica);
    const auto& topics = parts.moment.scenario.cluster.topics;
    const auto key = [&](const ReplicaView* replica) {
        const auto at =
            std::ranges::find(topics, parts.name(replica->partition.topic), &scenario::Topic::name);
        return std::pair(at - topics.begin(), replica->partition.index);
    };
    std::ranges::sort(found, {}, key);
    return found;
}

void draw_lock(StageParts& parts, Point at, double size, Colour colour) {
    const Pen pen{colour, parts.line()};
    parts.sketch.box({at.x, at.y + size * 0.45, size * 0.8, size * 0.55}, size * 0.1, {colour});
    parts.sketch.polyline({{at.x + size * 0.6, at.y + size * 0.45},
                           {at.x + size * 0.6, at.y + size * 0.15},
                           {at.x + size * 0.8, at.y},
                           {at.x + size * 1.05, at.y + size * 0.15}},
                          pen);
}

/// Two bars: it stands still. A lock: nobody counts on it.
void draw_sign(StageParts& parts, const NodeView* node, Point at, double size, Colour colour) {
    if (node == nullptr || is_down(node)) return;
    if (node->state == ProcessState::paused)
        for (int i = 0; i < 2; ++i)
            parts.sketch.box({at.x + i * size * 0.42, at.y, size * 0.24, size * 0.8}, 1, {colour});
    else if (node->fenced)
        draw_lock(parts, at, size * 0.7, colour);
}

/// `, disk full` behind the state of a broker.
std::string disks_in_words(const StageParts& parts, std::string_view broker) {
    std::string words;
    for (const DiskSign& sign : parts.disks.of(broker))
        words += fmt::format("{}{}", parts.say({", ", "，"}), sign.title(parts.look.language));
    return words;
}

/// Where a broker's disks stand in its head, if anything is wrong with them.
struct DisksPlan {
    Rect rect;
    bool in_words = false;  ///< else the signs alone
};

double disk_height(const StageParts& parts) { return parts.layout.small * 1.2; }
double disk_gap(const StageParts& parts) { return parts.layout.small * 0.35; }

/// In words if there is room for them.
DisksPlan plan_disks(const StageParts& parts, std::string_view broker, Rect room) {
    const TextStyle style = parts.bold(parts.small({}));
    double signs = 0;
    double words = 0;
    for (const DiskSign& sign : parts.disks.of(broker)) {
        signs += disk_width(disk_height(parts)) + disk_gap(parts);
        words += text_width(sign.title(parts.look.language), style) + 2 * disk_gap(parts);
    }
    const bool in_words = signs + words <= room.width;
    return {{room.x, room.y, signs + (in_words ? words : 0), room.height}, in_words};
}

void draw_disks(StageParts& parts, std::string_view broker, const DisksPlan& plan, bool down,
                Colour ground) {
    const Colour ink = down ? ink_on(ground, parts.theme()) : parts.theme().ink;
    const TextStyle style = parts.bold(parts.small(ink));
    const double height = disk_height(parts);
    const double width = disk_width(height);
    const double gap = disk_gap(parts);
    double x = plan.rect.x;
    for (const DiskSign& sign : parts.disks.of(broker)) {
        const std::string title = sign.title(parts.look.language);
        const double words = plan.in_words ? text_width(title, style) + gap : 0;
        const Rect disk{x, plan.rect.centre().y - height / 2, width, height};
        parts.sketch.begin(EntityKind::mark, sign.id(broker), {x, disk.y, width + words, height},
                           fmt::format("{}{}{}", broker, parts.say({": ", "："}), title),
                           sign.meaning(parts.look.language));
        if (plan.in_words)
            parts.plate({x + width + gap, plan.rect.y, words - gap + 1, plan.rect.height}, title,
                        style, down, ground);
        draw_disk(parts.sketch, sign.trouble, disk, parts.theme(), parts.line() * 0.8);
        parts.sketch.end();
        x += width + words + (plan.in_words ? 2 : 1) * gap;
    }
}

/// For what a broker keeps a request.
Bilingual reason_of(core::ApiKey api) {
    switch (api) {
        case core::ApiKey::fetch: return {"waits for records", "等新消息"};
        case core::ApiKey::produce: return {"waits for replicas", "等副本"};
        case core::ApiKey::join_group: return {"waits for the group", "等组员到齐"};
        case core::ApiKey::sync_group: return {"awaits partitions", "等待分配"};
        case core::ApiKey::offset_commit:
        case core::ApiKey::txn_offset_commit: return {"waits for its commit", "等提交写好"};
        default: return {"waits", "等待"};
    }
}

/// A client's request that is not answered, or not even read, for a while.
struct Waiting {
    trace::Name client;
    core::ApiKey api = core::ApiKey::none;
    bool for_quota = false;
};

/// Between the rise of the high watermark and the response, a Produce request waits for nothing.
bool awaits_replicas(const StageParts& parts, trace::Name broker) {
    return std::ranges::any_of(parts.moment.view.replicas(), [&](const ReplicaView& replica) {
        return replica.node == broker && replica.role == ReplicaRole::leader &&
               replica.hw < replica.log_end;
    });
}

/// A Fetch stays parked for a moment after its broker has stopped leading.
bool is_left_over(const StageParts& parts, const ParkedView& kept) {
    const scenario::Client* client = parts.moment.scenario.client(parts.name(kept.client));
    if (kept.api != core::ApiKey::fetch || client == nullptr || client->is_real() ||
        !client->consumer || client->consumer->config.contains("client.rack"))
        return false;
    return std::ranges::count(replicas_on(parts, parts.name(kept.broker)), ReplicaRole::leader,
                              &ReplicaView::role) == 0;
}

/// Do the clients only call services directly?
bool is_bypassed(const scenario::Scenario& scenario) {
    const auto calls = [](const scenario::Send& send) { return send.topic.empty(); };
    return !scenario.services.empty() &&
           std::ranges::all_of(scenario.clients, [&](const scenario::Client& client) {
               return !client.consumer && client.producer &&
                      std::ranges::all_of(client.producer->send, calls);
           });
}

/// The clients that wait at a broker, as they stand on the stage.
std::vector<Waiting> waiting_at(const StageParts& parts, std::string_view broker) {
    std::vector<Waiting> waiting;
    const auto add = [&](trace::Name at, const Waiting& one) {
        if (parts.name(at) == broker && parts.layout.find(parts.name(one.client)))
            waiting.push_back(one);
    };
    for (const ThrottledClient& client : parts.moment.view.throttled())
        if (client.until > parts.moment.time) add(client.broker, {client.client, client.api, true});
    for (const ParkedView& kept : parts.moment.view.parked())
        if (parts.name(kept.broker) == broker && !is_left_over(parts, kept) &&
            (kept.api != core::ApiKey::produce || awaits_replicas(parts, kept.broker)))
            add(kept.broker, {kept.client, kept.api});
    std::ranges::sort(waiting, {}, [&](const Waiting& kept) {
        const StagePlace* place = parts.layout.find(parts.name(kept.client));
        // Most readers wait for records most of the time: if room is short, that is left out.
        return std::tuple(kept.api == core::ApiKey::fetch && !kept.for_quota, place->role,
                          place->order, kept.api);
    });
    return waiting;
}

std::string waiting_in_words(const StageParts& parts, const Waiting& kept) {
    Bilingual reason = kept.for_quota ? Bilingual{"is throttled", "等配额"} : reason_of(kept.api);
    for (const ConsumedView& one : parts.moment.view.consumed())
        if (!kept.for_quota && kept.api == core::ApiKey::fetch && one.node == kept.client &&
            (!one.in_work.empty() || one.failing))
            reason = {"prefetches", "请求更多消息"};  // it is at work meanwhile
    return fmt::format("{} {}", parts.name(kept.client), parts.say(reason));
}

/// Requests that are kept here, from the right: the dot that flew in, whose it is, and why it
/// waits. If there are too many for that, whose they are; the last ones are left out.
void draw_waiting(StageParts& parts, const std::vector<Waiting>& waiting, Rect room) {
    const double small = parts.layout.small;
    const double radius = small * 0.68;
    const TextStyle style = parts.small(parts.theme().ink);
    std::vector<std::string> texts;
    const auto width = [&] {
        double sum = 0;
        for (const std::string& text : texts)
            sum += text_width(text, style) + 2 * radius + small * 1.2;
        return sum;
    };
    for (const Waiting& kept : waiting) texts.push_back(waiting_in_words(parts, kept));
    if (width() > room.width)
        for (std::size_t i = 0; i < texts.size(); ++i)
            texts[i] = fmt::format("{}{}", parts.name(waiting[i].client),
                                   waiting[i].for_quota ? parts.say({": quota", "：配额"}) : "");
    while (!texts.empty() && width() > room.width) texts.pop_back();
    double x = room.right() - width();
    for (std::size_t i = 0; i < texts.size(); ++i) {
        x += small * 0.8;
        const Point c{x + radius, room.centre().y};
        parts.sketch.circle(c, radius, {parts.theme().request});
        parts.sketch.text(
            {c.x - radius, c.y - radius, 2 * radius, 2 * radius},
            core::to_string(waiting[i].api).substr(0, 1),
            parts.centred(parts.bold(parts.small(ink_on(parts.theme().request, parts.theme())))));
        x += 2 * radius + small * 0.4;
        const double wide = text_width(texts[i], style);
        parts.sketch.text({x, room.y, wide + 1, room.height}, texts[i], style);
        x += wide;
    }
}

/// How a node is that is not simply up, at the right of `room`.
void draw_state(StageParts& parts, const NodeView* node, Rect room, Colour ground) {
    std::string state = state_in_words(parts, node);
    if (state.empty()) return;
    const bool down = is_down(node);
    TextStyle style =
        parts.bold(parts.small(down ? ink_on(ground, parts.theme()) : parts.theme().ink));
    style.align = Align::right;
    const double sign = parts.layout.small * 1.3;
    room.x += sign;
    room.width -= sign;
    if (room.width < parts.layout.small * 2) return;
    state = state_within(parts, node, style, room.width);
    style = parts.shrunk(state, style, room.width);
    if (text_width(state, style) > room.width) return;  // the gray card says that it is gone
    if (down) {
        const double pad = parts.layout.small * 0.55;
        const double width = text_width(state, style) + 2 * pad;
        const double height = std::min(room.height, style.size * 1.5);
        const Rect pill{room.right() - width, room.centre().y - height / 2, width, height};
        parts.sketch.box(pill, height / 2, {parts.theme().ink});
        style.colour = parts.theme().ground;
        parts.sketch.text(pill, state, parts.centred(style));
        return;
    }
    parts.sketch.text(room, state, style);
    const double left = room.right() - text_width(fit(state, style, room.width), style) - sign;
    draw_sign(parts, node, {left, room.centre().y - sign * 0.42}, sign, style.colour);
}

/// The head of a broker's box: its name at the left, how it is at the right, or who waits there.
/// Between them is room for its disks, which are drawn behind it.
DisksPlan draw_head(StageParts& parts, const StagePlace& place, const NodeView* node, Rect head,
                    Colour ground) {
    const bool down = is_down(node);
    const TextStyle name =
        parts.bold(parts.style(down ? ink_on(ground, parts.theme()) : parts.theme().ink));
    if (head.width > parts.layout.small * 26) {
        const double icon = parts.layout.text;
        draw_icon(parts.sketch, down ? Icon::crash : Icon::broker,
                  {head.x + icon / 2, head.centre().y}, icon, name.colour);
        head.x += icon * 1.4;
        head.width -= icon * 1.4;
    }
    std::string title = place.node;
    for (const scenario::Broker& broker : parts.moment.scenario.cluster.brokers)
        if (broker.id == place.node && !broker.rack.empty() && head.width > parts.layout.small * 20)
            title += parts.fill({" (rack {})", "（机架 {}）"}, {broker.rack});
    double wanted = std::min(text_width(title, name), head.width);
    parts.plate({head.x, head.y, wanted + 1, head.height}, title, name, down, ground);
    const bool fine = node != nullptr && node->state == ProcessState::up && !node->fenced;
    const TextStyle strong = parts.bold(parts.small({}));
    const double left = head.x + wanted + parts.layout.small * 0.8;
    const double others =
        fine ? parts.layout.small * 9
             : text_width(state_in_words(parts, node), strong) + parts.layout.small * 2;
    const DisksPlan disks =
        plan_disks(parts, place.node, {left, head.y, head.right() - left - others, head.height});
    if (disks.rect.width > 0) wanted = disks.rect.right() - head.x;
    const double gap = parts.layout.small * 0.6;
    const double free = head.width - wanted - gap;
    const double most = std::max(free - others, std::min(free - (fine ? 0 : gap * 8), gap * 12));
    if (const double role =
            draw_coordinator(parts, node, {head.x + wanted + gap, head.y, most, head.height});
        role > 0)
        wanted += gap + role;
    if (fine) {
        const double behind = head.x + wanted + parts.layout.small;
        draw_waiting(parts, waiting_at(parts, place.node),
                     {behind, head.y, head.right() - behind, head.height});
    } else {
        draw_state(parts, node, {head.x + wanted, head.y, head.width - wanted, head.height},
                   ground);
    }
    return disks;
}

/// Does a lesson speak of the partition, or of a record in it?
bool is_spoken_of(const StageParts& parts, trace::Partition partition) {
    const std::string name = fmt::format("{}/{}", parts.name(partition.topic), partition.index);
    const std::string record = fmt::format("record:{}@", name);
    return std::ranges::any_of(std::array{&parts.look.focus, &parts.look.kept},
                               [&](const auto* ids) {
                                   const auto next = ids->lower_bound(record);
                                   return ids->contains("partition:" + name) ||
                                          (next != ids->end() && next->starts_with(record));
                               });
}

constexpr double row_least = 1.4;  ///< in small letters

struct BrokerRows {
    std::vector<std::pair<const ReplicaView*, double>> shown;  ///< with the height of its offsets
    std::size_t hidden = 0;
    double height = 0;  ///< of a row without its offsets
};

BrokerRows plan_rows(const StageParts& parts, const StagePlace& place) {
    const double small = parts.layout.small;
    double room = std::max(place.rect.height - small * 0.6 - parts.layout.text * 1.4, 0.0);
    auto replicas = replicas_on(parts, place.node);
    BrokerRows rows;
    if (const auto fits = static_cast<std::size_t>(room / (small * row_least));
        replicas.size() > fits) {
        // What a lesson speaks of stays, then the leaders. A line says how many more there are.
        std::ranges::stable_sort(replicas, std::greater{}, [&](const ReplicaView* replica) {
            return std::pair(is_spoken_of(parts, replica->partition),
                             replica->role == ReplicaRole::leader);
        });
        rows.hidden = replicas.size() - (fits > 0 ? fits - 1 : 0);
        replicas.resize(replicas.size() - rows.hidden);
        room -= small * row_least;
    }
    const auto count = static_cast<double>(std::max<std::size_t>(replicas.size(), 1));
    for (const ReplicaView* replica : replicas) rows.shown.emplace_back(replica, 0);
    // As many leaders get offsets as have room for them.
    for (const bool is_meant : {true, false})
        for (auto& [replica, foot] : rows.shown)
            if (!parts.look.together && is_spoken_of(parts, replica->partition) == is_meant &&
                (room - offsets_height(parts)) / count >= small * row_least &&
                parts.moment.view.log_of(replica->partition) == replica) {
                foot = offsets_height(parts);
                room -= foot;
            }
    rows.height = room / count;
    return rows;
}

void draw_broker(StageParts& parts, const StagePlace& place) {
    const Theme& theme = parts.theme();
    const double small = parts.layout.small;
    const NodeView* node = parts.node(place.node);
    const bool down = is_down(node);
    std::string state = state_in_words(parts, node) + isolation_in_words(parts, place.node) +
                        disks_in_words(parts, place.node);
    for (const Waiting& kept : waiting_at(parts, place.node))
        state += fmt::format("{}{}", parts.say({", ", "，"}), waiting_in_words(parts, kept));
    parts.sketch.begin(EntityKind::node, fmt::format("node:{}", place.node), place.rect, place.node,
                       fmt::format("broker, {}", state));
    draw_isolation(parts, place);
    const Colour ground = parts.node_card(place.rect, down);
    const Rect inner{place.rect.x + small * 0.55, place.rect.y + small * 0.3,
                     place.rect.width - small * 1.1, place.rect.height - small * 0.6};
    const double head = std::min(parts.layout.text * 1.4, inner.height);
    const DisksPlan disks =
        draw_head(parts, place, node,
                  {inner.x + small * 0.2, inner.y, inner.width - small * 0.4, head}, ground);
    parts.sketch.end();
    draw_disks(parts, place.node, disks, down, ground);
    const double room = inner.height - head;
    if (is_bypassed(parts.moment.scenario)) {
        const std::string_view words =
            parts.say({"not used: calls go directly", "未使用：直接调用"});
        parts.sketch.text(
            {inner.x, inner.y + head, inner.width, room}, words,
            parts.shrunk(words, parts.centred(parts.small(theme.quiet)), inner.width));
        return;
    }
    const BrokerRows rows = plan_rows(parts, place);
    double y = inner.y + head;
    for (const auto& [replica, foot] : rows.shown) {
        draw_replica(parts, *replica,
                     {inner.x + small * 0.2, y, inner.width - small * 0.4, rows.height + foot},
                     foot);
        y += rows.height + foot;
    }
    if (rows.hidden == 0 || room < small * row_least) return;
    parts.plate({inner.x + small * 0.2, y, inner.width, small * row_least},
                parts.fill(rows.shown.empty() ? Bilingual{"partitions: {}", "{} 个分区"}
                                              : Bilingual{"{} more partitions", "另有 {} 个分区"},
                           {fmt::format("{}", rows.hidden)}),
                parts.small(down ? ink_on(ground, theme) : theme.quiet), down, ground);
}

/// The letters of the names of tiles, so that the longest has room: at most a little smaller than
/// others; none: numbers have to do.
std::optional<TextStyle> name_on_tiles(const StageParts& parts) {
    constexpr double smallest = 0.8;
    TextStyle style = parts.centred(parts.bold(parts.small({})));
    double share = 1;
    for (const StagePlace& place : parts.layout.places)
        if (place.role == StageRole::broker)
            share = std::min(share, (place.rect.width - parts.layout.small * 0.5 - 1) /
                                        text_width(place.node, style));
    if (share < smallest) return std::nullopt;
    style.size *= share;
    return style;
}

/// One of many: its name, how it is, and how much it leads.
void draw_tile(StageParts& parts, const StagePlace& place, const std::optional<TextStyle>& named) {
    const Theme& theme = parts.theme();
    const NodeView* node = parts.node(place.node);
    const bool down = is_down(node);
    std::size_t leads = 0;
    const auto replicas = replicas_on(parts, place.node);
    for (const ReplicaView* replica : replicas) leads += replica->role == ReplicaRole::leader;
    parts.sketch.begin(
        EntityKind::node, fmt::format("node:{}", place.node), place.rect, place.node,
        fmt::format("broker, {}{}{}, {}", state_in_words(parts, node),
                    isolation_in_words(parts, place.node), disks_in_words(parts, place.node),
                    parts.fill({"leads {} of {} partitions", "领导 {} / {} 个分区"},
                               {fmt::format("{}", leads), fmt::format("{}", replicas.size())})));
    const Colour ground = down ? theme.offline : theme.panel;
    Brush fill{ground};
    if (down) fill = {ground, Hatch::diagonal, faded(theme.edge, 0.6)};
    draw_isolation(parts, place);
    parts.sketch.box(place.rect, parts.layout.small * 0.4, fill, {theme.edge, parts.line()});
    const Rect inner = place.rect.inset(parts.layout.small * 0.25);
    const double line = parts.layout.small * 1.3;
    const std::string number = node == nullptr ? place.node : fmt::format("{}", node->broker.value);
    TextStyle style = named.value_or(parts.centred(parts.bold(parts.small({}))));
    style.colour = down ? ink_on(ground, theme) : theme.ink;
    parts.plate({inner.x, inner.y, inner.width, std::min(line, inner.height)},
                named ? place.node : number, style, down, ground);
    const double sign = parts.layout.small;
    draw_sign(parts, node, {place.rect.right() - sign * 0.8, place.rect.y - sign * 0.35}, sign,
              theme.ink);
    if (inner.height >= 2 * line)
        parts.plate({inner.x, inner.y + line, inner.width, line},
                    fmt::format("{}/{}", leads, replicas.size()),
                    parts.centred(parts.small(down ? ink_on(ground, theme) : theme.quiet)), down,
                    ground);
    parts.sketch.end();
    const double height = disk_height(parts);
    draw_disks(parts, place.node,
               {{place.rect.x - sign * 0.3, place.rect.y - height * 0.55, 0, height}, false}, down,
               ground);
}

}  // namespace

void draw_brokers(StageParts& parts) {
    std::optional<TextStyle> on_tiles;
    if (parts.layout.tiles) on_tiles = name_on_tiles(parts);
    if (!parts.layout.tiles) measure_logs(parts);
    parts.rows.height = parts.layout.size.height;
    for (const StagePlace& place : parts.layout.places)
        if (place.role == StageRole::broker && !parts.layout.tiles)
            if (const BrokerRows rows = plan_rows(parts, place); !rows.shown.empty())
                parts.rows.height = std::min(parts.rows.height, rows.height);
    for (const StagePlace& place : parts.layout.places) {
        if (place.role != StageRole::broker) continue;
        if (parts.layout.tiles)
            draw_tile(parts, place, on_tiles);
        else
            draw_broker(parts, place);
    }
}

}  // namespace brokerscope::sim::scene
