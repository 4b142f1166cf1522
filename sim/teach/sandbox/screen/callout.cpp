// The callout below the board: what happened to a record, or what a search or a retry has shown.
// See pad.h.

#include "sim/teach/sandbox/screen/pad.h"
#include "sim/tell/scene/text_metrics.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

struct Callout {
    std::string headline;
    std::string detail;
    std::vector<Button> buttons = {};
};

Callout loss(const Pad& pad, const Harm& harm, const std::string& record) {
    if (harm.offset.value < 0)
        return {pad.say("Record {} counted as sent, but no broker wrote it.",
                        "{} 被当作已发送，但没有 Broker 写入它。", record),
                pad.say("With acks=0 the producer gets no response, so it never retries.",
                        "acks=0 时生产者收不到响应，所以不会重试。")};
    const std::string headline =
        pad.say("Record {} was acked by {}, and is lost.", "{} 已被 {} 确认，却丢失了。", record,
                pad.node(harm.node));
    if (harm.node == harm.other_node)
        return {headline, pad.say("It was only in the page cache, which a power loss erases.",
                                  "它只在页缓存里，断电后就没有了。")};
    return {headline, pad.say("{} became the leader of partition {} without having it.",
                              "{} 成为分区 {} 的 Leader 时没有这条消息。",
                              pad.node(harm.other_node), harm.partition.index)};
}

Callout describe(const Pad& pad, const Harm& harm) {
    const std::string record = pad.label(harm.record);
    const std::string node = pad.node(harm.node);
    const std::string other = pad.label(harm.other);
    switch (harm.kind) {
        case Harm::Kind::lost: return loss(pad, harm, record);
        case Harm::Kind::skipped:
            if (harm.other_offset.value >= 0)
                return {
                    pad.say("Record {} will never be processed.", "{} 永远不会被处理。", record),
                    pad.say("It took offset {} from a lost record, and {} was already past it.",
                            "它占用了一条丢失消息的偏移量 {}，而 {} 已经读过了那里。",
                            harm.offset.value, node)};
            return {pad.say("Record {} will never be processed.", "{} 永远不会被处理。", record),
                    pad.say("{} committed past offset {} and stopped before processing it.",
                            "{} 提交的位置越过了偏移量 {}，还没处理就停止了。", node,
                            harm.offset.value)};
        case Harm::Kind::written_twice:
            return {pad.say("Record {} is in the log twice, at offsets {} and {}.",
                            "{} 在日志里出现了两次：偏移量 {} 和 {}。", record,
                            harm.other_offset.value, harm.offset.value),
                    pad.say("The producer retried a write that had succeeded, and the leader could "
                            "not tell.",
                            "生产者重试了一次已经成功的写入，而 Leader 无法分辨。")};
        case Harm::Kind::processed_twice:
            return {
                pad.say("Record {} was processed twice.", "{} 被处理了两次。", record),
                pad.run.ledger().record(harm.record)->copies > 1
                    ? pad.say("It is in the log twice, and {} cannot tell the copies apart.",
                              "它在日志里有两份，{} 无法分辨。", node)
                    : pad.say(
                          "The work of {} was not committed, so {} resumed from an earlier offset.",
                          "{} 的进度没有提交，所以 {} 从更早的偏移量继续。",
                          pad.node(harm.other_node), node)};
        case Harm::Kind::written_late:
            return {pad.say("Record {} is in the log after {}, which was sent later.",
                            "{} 在日志里排在后发送的 {} 之后。", record, other),
                    pad.say("A later request overtook its retry.", "后面的请求超过了它的重试。")};
        case Harm::Kind::processed_late:
            return {
                pad.say("Record {} was processed after {}, a later record with the same key.",
                        "{} 在同一个键的后续消息 {} 之后才被处理。", record, other),
                pad.run.ledger().record(harm.other)->partition != harm.partition
                    ? pad.say("The key has moved to another partition.", "这个键换到了别的分区。")
                    : pad.say("Consumers follow the order of the log.",
                              "消费者按日志里的顺序处理。")};
    }
    return {};
}

Callout about_harm(const Pad& pad, const Harm& harm) {
    Callout callout = describe(pad, harm);
    if (const auto remedy = remedy_for(harm, pad.sandbox.script()))
        callout.buttons.push_back({"remedy",
                                   pad.say("Rewind, try {}", "倒回，改用{}", pad.remedy(*remedy)),
                                   Icon::restart});
    callout.buttons.push_back({"explain", pad.say("Explain", "解释")});
    return callout;
}

/// The value that the user chose for a record; empty: none. Sends fire in the script's order.
std::string_view value_of(const Pad& pad, RecordId record) {
    const auto firings = pad.run.firings();
    const auto own = std::ranges::find(firings, std::optional(record), &Firing::record);
    if (own == firings.end()) return {};
    auto earlier = std::ranges::count(firings.begin(), own, "send", &Firing::action);
    for (const Step& step : pad.sandbox.script().steps) {
        const auto* send = std::get_if<Send>(&step.command);
        if (send == nullptr) continue;
        if (earlier-- == 0) return send->value;
    }
    return {};
}

Callout about_record(const Pad& pad, const RecordLedger::Record& record) {
    std::string headline =
        pad.say("Record {} is number {} of {}.", "{0} 是{2} 的第 {1} 条消息。",
                pad.label(record.id), record.id.number.value, pad.node(record.id.client));
    if (const std::string_view value = value_of(pad, record.id); !value.empty())
        headline += pad.say(" Its value is “{}”.", "它的值是“{}”。", value);
    const std::string place =
        record.copies > 0
            ? pad.say("It is at offset {} of partition {}.", "它在分区 {1} 的偏移量 {0}。",
                      record.offset.value, record.partition.index)
            : pad.say("It is not in the leader's log.", "它不在 Leader 的日志里。");
    const std::string ack = record.is_acked     ? pad.say("It was acked", "已确认")
                            : record.has_failed ? pad.say("Its send failed", "发送失败")
                                                : pad.say("It has no ack yet", "还没有确认");
    return {
        headline,
        record.is_processed
            ? pad.say("{} {}, and it has been processed.", "{}{}，已处理。", place, ack)
            : pad.say("{} {}, and it has not been processed.", "{}{}，还没有处理。", place, ack),
        {{"explain", pad.say("Follow", "跟踪")}}};
}

Callout about_retrial(const Pad& pad, const Retrial& trial) {
    const std::string remedy = pad.remedy(trial.remedy);
    if (pad.sandbox.now() < trial.until)
        return {
            pad.say("Trying again with {}.", "改用{}再试一次。", remedy),
            pad.say("The same faults strike at the same times.", "同样的故障在同样的时刻发生。")};
    const HarmCounts harm = pad.run.harm();
    const bool is_about_loss = trial.remedy != Remedy::idempotence;
    const std::int64_t harmed = is_about_loss ? harm.lost : harm.duplicated + harm.out_of_order;
    return {is_about_loss
                ? pad.say("With {}: {} lost, instead of {}.", "改用{}：丢失 {} 条，之前是 {} 条。",
                          remedy, harmed, trial.harmed)
                : pad.say("With {}: {} duplicated or out of order, instead of {}.",
                          "改用{}：重复或乱序 {} 条，之前是 {} 条。", remedy, harmed, trial.harmed),
            pad.say("One run proves little. “Break it for me” tries many.",
                    "一次运行说明不了太多，“帮我弄坏它”会试很多次。")};
}

std::optional<Callout> callout_of(const Pad& pad) {
    const Subject& subject = pad.state.subject;
    if (const Harm* harm = pad.shown_harm()) return about_harm(pad, *harm);
    const auto records = pad.run.ledger().records();
    if (const auto* shown = std::get_if<ShownRecord>(&subject);
        shown != nullptr && shown->place < records.size())
        return about_record(pad, records[shown->place]);
    if (const auto* trial = std::get_if<Retrial>(&subject)) return about_retrial(pad, *trial);
    if (const auto* search = std::get_if<Searching>(&subject))
        return Callout{
            pad.say("Searching for a fault that does harm…", "正在寻找会造成损害的故障…"),
            pad.say("{} runs with these settings so far.", "已用这些配置运行 {} 次。",
                    search->done)};
    const auto* searched = std::get_if<Searched>(&subject);
    if (searched == nullptr) return std::nullopt;
    if (searched->has_found)
        return Callout{pad.say("The search found a way. Watch.", "找到了办法，请看。"),
                       pad.say("This is a new cluster with your settings. Undo returns to yours.",
                               "这是用你的配置新建的集群，撤销可以回到原来的。")};
    return Callout{
        pad.say("{} runs did no harm.", "{} 次运行都没有造成损害。", searched->runs),
        pad.say(
            "They failed one broker at a time, the network and clients. Try two brokers at once.",
            "试过单个 Broker、网络和客户端的故障。可以试试同时让两个 Broker 出故障。")};
}

}  // namespace

void draw_callout(Pad& pad, Rect area) {
    std::optional<Callout> callout = callout_of(pad);
    if (!callout) return;
    callout->buttons.push_back({.id = "dismiss",
                                .icon = Icon::close,
                                .look = Button::Look::flat,
                                .name = pad.say("Close", "关闭")});
    double buttons = 0;
    for (const Button& button : callout->buttons) buttons += pad.width_of(button) + 6;
    const double text = std::min(std::max(scene::text_width(callout->headline, pad.bold(16)),
                                          scene::text_width(callout->detail, pad.plain(15))) +
                                     20,
                                 area.width - buttons - 18);
    const double width = 18 + text + buttons;
    const Rect rect{area.centre().x - width / 2, area.y, width, area.height};
    pad.sketch.begin(scene::EntityKind::mark, "mark:callout", rect, callout->headline,
                     callout->detail);
    pad.sketch.box(rect, 10, {pad.theme.attention_tint}, {pad.theme.attention, 2.5});
    pad.sketch.text({rect.x + 18, rect.y + 5, text, 22}, callout->headline, pad.bold(16));
    pad.sketch.text({rect.x + 18, rect.y + 26, text, 22}, callout->detail, pad.plain(15));
    pad.sketch.end();
    double x = rect.x + 18 + text;
    for (const Button& button : callout->buttons) {
        pad.button({x, rect.centre().y - 17, pad.width_of(button), 34}, button);
        x += pad.width_of(button) + 6;
    }
}

double stack_callout(Pad& pad, Rect area) {
    std::optional<Callout> callout = callout_of(pad);
    if (!callout) return area.y;
    callout->buttons.push_back({"dismiss", pad.say("Close", "关闭")});
    Rect text{area.x + 12, area.y + 10, area.width - 24, 0};
    const auto height_of = [&](const std::string& words, const scene::TextStyle& style) {
        return static_cast<double>(scene::wrap(words, style, text.width).size()) * (style.size + 5);
    };
    area.height =
        height_of(callout->headline, pad.bold(16)) + height_of(callout->detail, pad.plain(15)) + 68;
    pad.sketch.begin(scene::EntityKind::mark, "mark:callout", area, callout->headline,
                     callout->detail);
    pad.sketch.box(area, 10, {pad.theme.attention_tint}, {pad.theme.attention, 2.5});
    text.y = pad.paragraph(text, callout->headline, pad.bold(16));
    text.y = pad.paragraph(text, callout->detail, pad.plain(15));
    pad.sketch.end();
    pad.button_row({text.x, text.y + 8, text.width, 40}, callout->buttons);
    return area.bottom() + 10;
}

}  // namespace brokerscope::sim::sandbox
