// Which events a timeline marks, and what it calls them. See timeline.h.
#include "sim/tell/scene/bilingual.h"
#include "sim/tell/scene/timeline.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace brokerscope::sim::scene {

std::optional<MarkKind> mark_of(const trace::Event& event, const trace::NameTable& names) {
    constexpr std::array<std::string_view, 13> on_purpose{
        "create-topic",  "add-partitions", "scale",   "send",       "start",
        "reset-offsets", "shutdown",       "heal",    "disk.flush", "set-quota",
        "clock.forward", "set-config",     "reassign"};
    if (event.time.ns < 0) return std::nullopt;
    const trace::Payload& fact = event.payload;
    if (const auto* fired = std::get_if<trace::FaultFired>(&fact))
        return std::ranges::find(on_purpose, names.text(fired->action)) == on_purpose.end()
                   ? MarkKind::fault
                   : MarkKind::change;
    if (const auto* elected = std::get_if<trace::LeaderElected>(&fact))
        return elected->first ? std::nullopt : std::optional(MarkKind::election);
    if (const auto* cut = std::get_if<trace::LogTruncated>(&fact))
        return cut->to < cut->from ? std::optional(MarkKind::truncation) : std::nullopt;
    if (const auto* lost = std::get_if<trace::MessageLost>(&fact))
        return lost->quiet ? std::nullopt : std::optional(MarkKind::loss);
    if (std::holds_alternative<trace::BatchRetried>(fact)) return MarkKind::retry;
    if (std::holds_alternative<trace::AlarmRaised>(fact)) return MarkKind::alarm;
    return std::nullopt;
}

std::optional<TimelineMark> rebalance_mark(const trace::GroupRebalancing& start, core::Instant time,
                                           std::string_view language) {
    if (start.generation == 0) return std::nullopt;
    const std::string word(Bilingual{"Rebalance", "再均衡"}.in(language));
    // Like an election, it is how the cluster reacts, and so no part of a known future.
    return TimelineMark{.time = time, .kind = MarkKind::election, .word = word, .label = word};
}

std::string_view word_of(MarkKind kind, std::string_view language) {
    constexpr std::array<Bilingual, 12> all{{{"fault", "故障"},
                                             {"leader elected", "选出 Leader"},
                                             {"log truncated", "日志截断"},
                                             {"retry", "重试"},
                                             {"message lost", "报文丢失"},
                                             {"alarm", "报警"},
                                             {"your action", "你的操作"},
                                             {"violation", "违反保证"},
                                             {"planned action", "有意的操作"},
                                             {"record lost", "消息丢失"},
                                             {"duplicate", "重复"},
                                             {"out of order", "乱序"}}};
    return all[static_cast<std::size_t>(kind)].in(language);
}

TimelineMark fault_mark(core::Instant time, std::string_view action, std::string_view target,
                        std::string_view language) {
    struct Face {
        std::string_view action;
        Icon icon;
        Bilingual label;
    };
    static constexpr Face faces[] = {
        {"crash", Icon::crash, {"{} crashed", "{} 宕机"}},
        {"power-loss", Icon::power, {"{} lost power", "{} 断电"}},
        {"isolate", Icon::isolate, {"{} isolated", "{} 被隔离"}},
        {"pause", Icon::pause, {"{} paused", "{} 暂停"}},
        {"shutdown", Icon::restart, {"{} stopped", "{} 停止"}},
        {"cut", Icon::isolate, {"Link cut", "链路中断"}},
        {"one-way", Icon::isolate, {"Link cut", "链路中断"}},
        {"partition", Icon::isolate, {"Network partition", "网络分区"}},
        {"slow", Icon::pause, {"Link slowed", "链路变慢"}},
        {"answer", Icon::drop_request, {"Request rejected", "请求被拒绝"}},
        {"wipe", Icon::close, {"Disk wiped", "磁盘被清空"}},
        {"delay", Icon::pause, {"Message delayed", "报文被延迟"}},
        {"hold", Icon::pause, {"Message held", "报文被扣住"}},
        {"lose", Icon::drop_response, {"Message dropped", "报文被丢弃"}}};
    const Face* face = std::ranges::find(faces, action, &Face::action);
    if (face == std::end(faces)) return {.time = time};
    return {.time = time,
            .icon = face->icon,
            .label = fmt::format(fmt::runtime(face->label.in(language)), target)};
}

TimelineMark harm_mark(const Harm& harm) {
    return {.event = harm.since,
            .time = harm.time,
            .kind = harm.is_loss()        ? MarkKind::lost_record
                    : harm.is_duplicate() ? MarkKind::duplicate
                                          : MarkKind::out_of_order};
}

}  // namespace brokerscope::sim::scene
