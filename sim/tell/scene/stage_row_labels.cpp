// What is written next to a replica's log on the stage. See stage_row.h.

#include "sim/tell/scene/membership.h"
#include "sim/tell/scene/stage_row.h"
#include "sim/tell/scene/text_metrics.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace brokerscope::sim::scene {

namespace {

/// The role, without its details if there is no room.
std::string role_for(const ReplicaLook& look, const TextStyle& style, double width) {
    if (text_width(look.role, style) <= width) return look.role;
    return look.role.substr(0, look.role.find(','));
}

/// A crown or a chip in the color of the replica's records, and its role in words where they have
/// room. Returns where they end.
double draw_role(StageParts& parts, const ReplicaLook& look, Rect room, const TextStyle& style) {
    const Theme& theme = parts.theme();
    const double chip = parts.layout.small * 0.7;
    const Rect sign{room.x, room.centre().y - chip / 2, chip, chip};
    if (look.fill == theme.leader)
        draw_crown(parts.sketch, {sign.x - chip * 0.1, sign.y, chip * 1.25, chip}, style.colour);
    else
        parts.sketch.box(sign, chip / 4, {look.fill, look.hatch, theme.edge},
                         {theme.edge, 1, look.edge});
    room.x += chip * 1.5;
    room.width -= chip * 1.5;
    const std::string words = role_for(look, style, room.width);
    const TextStyle letters = parts.shrunk(words, style, room.width);
    // Where not even small letters have room the sign says it alone.
    if (text_width(words, letters) > room.width) return room.x;
    return room.x + parts.sketch.text(room, words, letters);
}

/// One above the other after the log, or in the label's line from `left` on.
void draw_ends(StageParts& parts, const ReplicaView& replica, const ReplicaRowPlan& row,
               bool offline, double left) {
    const Theme& theme = parts.theme();
    const TextStyle quiet = parts.small(offline ? theme.ink : theme.quiet);
    const TextStyle green = offline ? quiet : parts.small(theme.good);
    const std::string hw = fmt::format("HW {}", replica.hw.value);
    const std::string end = fmt::format("LEO {}", replica.log_end.value);
    const double line = line_height(quiet);
    const Rect& room = row.info;
    if (row.is_stacked) {
        const double wide = text_width(hw, green) + 1;
        if (room.right() - wide > left + parts.layout.small * 0.5)
            parts.sketch.text({room.right() - wide, room.y, wide, room.height}, hw, green);
    } else if (room.width > 0 && room.height >= 2 * line) {
        parts.sketch.text({room.x, room.centre().y - line, room.width, line}, hw, green);
        parts.sketch.text({room.x, room.centre().y, room.width, line}, end, quiet);
    } else if (room.width > 0) {
        parts.sketch.text(room, hw, green);
    }
}

}  // namespace

void draw_row_label(StageParts& parts, const ReplicaView& replica, const ReplicaLook& look,
                    const ReplicaRowPlan& row, const std::string& partition) {
    const Theme& theme = parts.theme();
    const bool offline = look.hatch != Hatch::none;
    const bool leads = look.fill == theme.leader;
    const TextStyle title = parts.small(theme.ink);
    TextStyle role = parts.small(offline ? theme.ink : theme.quiet);
    if (leads) role = parts.bold(parts.small(theme.name == "dark" ? theme.in_sync : theme.leader));
    const Rect& label = row.label;
    const double line = line_height(title);
    double end = label.right();
    if (!row.is_stacked && label.height >= 1.75 * line) {
        const double step = std::min(line, label.height / 2);
        const double top = label.centre().y - step;
        parts.sketch.text({label.x, top, label.width, step}, partition,
                          parts.shrunk(partition, title, label.width));
        draw_role(parts, look, {label.x, top + step, label.width, step}, role);
    } else {
        const double top = row.is_stacked ? label.y : label.centre().y - line / 2;
        const double x = label.x + parts.layout.small * 0.5 +
                         parts.sketch.text({label.x, top, label.width, line}, partition, title);
        if (row.is_stacked || leads)
            end = draw_role(parts, look, {x, top, label.right() - x, line}, role);
    }
    draw_ends(parts, replica, row, offline, end);
}

double room_for_readers(const StageParts& parts) {
    std::set<std::string> groups;
    for (const scenario::Client& client : parts.moment.scenario.clients)
        if (client.consumer && !client.consumer->group().empty())
            groups.insert(client.consumer->group());
    return static_cast<double>(groups.size()) * parts.layout.small * 0.55;
}

void draw_readers(StageParts& parts, trace::Partition partition, const std::string& name,
                  Rect room) {
    const double small = parts.layout.small;
    const double height = std::min(room.height * 0.8, small * 2.5);
    double x = room.right() - small * 0.4;
    for (const GroupReader& reader : readers_of(parts.moment, partition)) {
        const Rect band{x, room.centre().y - height / 2, small * 0.4, height};
        parts.sketch.begin(EntityKind::mark, fmt::format("mark:reader:{}@{}", name, reader.client),
                           band, parts.fill({"{} reads {}", "{} 读取 {}"}, {reader.client, name}),
                           std::string(parts.say({"for its group", "代表它的组"})));
        parts.sketch.box(band, band.width / 3, {band_of(reader.number)},
                         {parts.theme().edge, parts.line() * 0.6});
        parts.sketch.end();
        x -= small * 0.55;
    }
}

}  // namespace brokerscope::sim::scene
