// What consumers' work did outside the cluster: a chip an effect, with the number of its record,
// and in words which record had it more than once. Members of a group are one in this: what one did
// and another repeats, the customer pays twice.

#include "sim/judge/view/record_at.h"
#include "sim/tell/scene/membership.h"
#include "sim/tell/scene/stage_column.h"
#include "sim/tell/scene/text_metrics.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

namespace brokerscope::sim::scene {

namespace {

constexpr std::int64_t looked_at = 256;

/// `visit(read, offset, record)` for the last effects of a name on the nodes that `is_meant` names.
template <class IsMeant, class Visit>
void each_effect(const StageParts& parts, trace::Name effect, IsMeant is_meant, Visit visit) {
    std::vector<std::pair<const EffectRange*, const ConsumedView*>> ranges;
    for (const ConsumedView& read : parts.moment.view.consumed()) {
        if (read.effects.empty() || !is_meant(parts.name(read.node))) continue;
        for (const EffectRange& range : read.effects)
            if (range.effect == effect) ranges.emplace_back(&range, &read);
    }
    std::ranges::stable_sort(ranges, {}, [](const auto& one) { return one.first->turn; });
    for (const auto& [range, read] : ranges) {
        const ReplicaView* log = parts.moment.view.log_of(read->partition);
        for (core::Offset at = std::max(range->from, range->to - looked_at); at < range->to;
             at = at + 1)
            visit(*read, at, record_of(*range, at, log, parts.moment.index));
    }
}

/// How often each record had the effect, by anybody who works for the same group.
std::map<RecordId, int> times_done(const StageParts& parts, const scenario::Client& client,
                                   trace::Name effect) {
    const std::string group = client.consumer ? client.consumer->group() : std::string();
    const auto is_meant = [&](std::string_view node) {
        const scenario::Client* other = parts.moment.scenario.client(node);
        return node == client.id || (!group.empty() && other != nullptr && other->consumer &&
                                     other->consumer->group() == group);
    };
    std::map<RecordId, int> times;
    each_effect(parts, effect, is_meant, [&](const auto&, auto, const auto& record) {
        if (record) ++times[*record];
    });
    return times;
}

struct Done {
    std::int64_t count = 0;
    std::int64_t earlier = 0;  ///< effects without a chip
    std::vector<Chip> chips;
    std::vector<std::string> again;  ///< labels of records that had it more than once
    int times = 0;                   ///< that they had it; 0: not all as often
    std::string_view topic;          ///< of the records
};

/// Records that the client processed once, before another member processed them again.
std::set<RecordId> repeated_by_others(const StageParts& parts, const scenario::Client& client) {
    std::set<RecordId> first, repeated;
    for (const Harm& harm : parts.moment.harms) {
        if (harm.kind != Harm::Kind::processed_twice ||
            !harm.holds_at(parts.moment.view.last_event()))
            continue;
        if (parts.name(harm.other_node) == client.id) first.insert(harm.record);
        if (parts.name(harm.node) == client.id) repeated.insert(harm.record);
    }
    std::erase_if(first, [&](RecordId record) { return repeated.contains(record); });
    return first;
}

Done done_by(const StageParts& parts, const scenario::Client& client) {
    Done done;
    if (!client.consumer) return done;
    const trace::Name* effect = parts.moment.view.names().find(client.consumer->process.effect);
    if (effect == nullptr) return done;
    const Theme& theme = parts.theme();
    const std::map<RecordId, int> times = times_done(parts, client, *effect);
    const std::set<RecordId> originals = repeated_by_others(parts, client);
    std::map<RecordId, std::string> again;
    for (const ConsumedView& read : parts.moment.view.consumed())
        if (parts.name(read.node) == client.id)
            for (const EffectRange& range : read.effects)
                if (range.effect == *effect) done.count += range.to - range.from;
    std::set<RecordId> late;
    std::vector<Chip> skipped;
    std::int64_t skips = 0;
    for (const Harm& harm : parts.moment.harms) {
        if (!harm.holds_at(parts.moment.view.last_event()) || parts.name(harm.node) != client.id)
            continue;
        if (harm.kind == Harm::Kind::processed_late) late.insert(harm.record);
        if (harm.kind == Harm::Kind::skipped) ++skips;
        if (harm.kind == Harm::Kind::skipped && std::ssize(skipped) < looked_at)
            skipped.push_back({.label = label_of(parts, harm.record, harm.offset),
                               .fill = {theme.harm_tint},
                               .pen = {theme.harm, parts.line(), Dash::dashed},
                               .is_kept = true,
                               .sign = HarmSign::lost});
    }
    const CardStyle own = member_card(theme, membership_of(parts.moment, client.id).number);
    const auto is_own = [&](std::string_view node) { return node == client.id; };
    each_effect(parts, *effect, is_own, [&](const auto& read, auto at, const auto& record) {
        const auto found = record ? times.find(*record) : times.end();
        const bool is_again = found != times.end() && found->second > 1;
        Chip chip = chip_of(parts, read, at, record);
        done.topic = parts.name(read.partition.topic);
        if (is_again && !originals.contains(*record)) {
            again.emplace(*record, chip.label);
            done.times = again.size() == 1 || done.times == found->second ? found->second : 0;
            chip.sign = HarmSign::duplicate;
        } else if (record && late.contains(*record)) {
            chip.sign = HarmSign::out_of_order;
        }
        chip.fill = {chip.sign ? theme.harm_tint : own.fill};
        chip.pen = chip.sign ? Pen{theme.harm, parts.line()} : own.edge;
        chip.is_kept = is_again || chip.sign.has_value();
        done.chips.push_back(std::move(chip));
    });
    done.earlier = done.count - std::ssize(done.chips);
    std::ranges::sort(skipped, {},
                      [](const Chip& one) { return std::pair(one.label.size(), one.label); });
    // A wall of skipped records would hide the processed ones.
    constexpr std::size_t skipped_max = 12;
    if (skipped.size() > skipped_max) {
        skipped.resize(1);
        skipped.front().label = fmt::format("×{}", skips);
        skipped.front().records = skips;
    }
    for (Chip& chip : skipped) done.chips.push_back(std::move(chip));
    for (auto& [record, label] : again) done.again.push_back(std::move(label));
    return done;
}

/// `order 3: charge ×2`, shorter where there is no room; without a repeat `charge: 5`. A number
/// behind × always says how often one record had it.
std::string effect_in_words(const StageParts& parts, const std::string& effect, const Done& done,
                            double width) {
    if (done.again.empty()) return fmt::format("{}: {}", effect, done.count);
    const TextStyle style = parts.bold(parts.small({}));
    const bool orders = done.topic == "orders";
    const bool one = done.again.size() == 1;
    const std::string_view records =
        orders ? (one ? parts.say({"order", "订单"}) : parts.say({"orders", "订单"}))
               : (one ? parts.say({"record", "消息"}) : parts.say({"records", "消息"}));
    const std::string list = fmt::format("{}", fmt::join(done.again, parts.say({", ", "、"})));
    std::string often =
        done.times > 0 ? fmt::format("{} ×{}", effect, done.times)
                       : fmt::format("{} {}", effect, parts.say({"more than once", "不止一次"}));
    const std::string_view colon = parts.say({": ", "："});
    // A number alone could be an order's or how many they are: the word always stands with it.
    std::string count = fmt::format("{} {}", done.again.size(), records);
    const std::string brief = done.times > 0 ? fmt::format("×{}", done.times)
                                             : std::string(parts.say({"repeated", "重复"}));
    const std::string wordings[] = {
        fmt::format("{} {}{}{}", records, list, colon, often),
        fmt::format("{} {} {}", records, list, brief),
        fmt::format("{}{}{}", count, colon, often),
        fmt::format("{} {}", count, brief),
    };
    for (const std::string& wording : wordings)
        if (text_width(wording, style) <= width) return wording;
    return count;
}

/// Text and chips beside each other, where there is no room below each other.
bool in_one_line(const StageParts& parts, const Done& done, double height) {
    return height < line_height(parts.small({})) + chip_line(parts) &&
           height > chip_line(parts) - 0.01 && !done.chips.empty();
}

}  // namespace

double effects_height(const StageParts& parts, const scenario::Client& client, const Rect& room) {
    if (!client.consumer || client.consumer->process.effect.empty()) return 0;
    const Done done = done_by(parts, client);
    const double text = line_height(parts.small({}));
    const double line = chip_line(parts);
    // What it reads takes a line, and up to three before the chips get a third one.
    const double left =
        std::max(room.height - 3 * text, std::min(room.height - text, text + 2 * line));
    for (std::size_t lines = std::min<std::size_t>(lines_of(parts, done.chips, room.width), 6);
         lines > 0; --lines)
        if (text + static_cast<double>(lines) * line <= left)
            return text + static_cast<double>(lines) * line;
    if (!done.chips.empty() && line <= left) return line;
    return text <= left ? text : 0;
}

void fill_effects(Column& column, const scenario::Client& client) {
    if (!client.consumer) return;
    StageParts& parts = column.parts;
    const Theme& theme = parts.theme();
    const std::string effect = effect_name(client.consumer->process.effect, parts.look.language);
    const double line = line_height(parts.small({}));
    if (effect.empty() || !column.fits(line)) return;
    Done done = done_by(parts, client);
    const bool beside = in_one_line(parts, done, column.room.height);
    const std::string text = effect_in_words(parts, effect, done, column.room.width);
    parts.sketch.begin(EntityKind::effect,
                       fmt::format("effect:{}@{}", client.consumer->process.effect, client.id),
                       {column.room.x, column.room.y, column.room.width, column.room.height},
                       parts.fill({"effect {} of {}", "{}（{} 的业务效果）"}, {effect, client.id}),
                       fmt::format("{}: {}{}{}", effect, done.count,
                                   done.again.empty() ? "" : parts.say({", ", "，"}),
                                   done.again.empty() ? "" : text));
    const TextStyle style =
        parts.bold(parts.small(done.again.empty() ? theme.ink : theme.violation));
    if (beside) {
        const Rect all = column.take(std::min(chip_line(parts), column.room.height));
        const double wide = text_width(effect + " ", style);
        parts.plate({all.x, all.y, wide, all.height}, effect, style, column.down, column.ground);
        draw_chips(parts, {all.x + wide, all.y, all.width - wide, all.height},
                   std::move(done.chips), done.earlier);
    } else {
        column.text(text, style);
        if (!done.chips.empty() && column.fits(chip_line(parts)))
            draw_chips(parts, column.take(column.room.height), std::move(done.chips), done.earlier);
    }
    parts.sketch.end();
}

}  // namespace brokerscope::sim::scene
