// Which events a timeline marks, and what it calls them. See timeline.h.
#include "sim/language/speech.h"
#include "sim/picture/scene/timeline/timeline.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace brokerscope::sim::scene {

bool is_on_purpose(std::string_view action) {
    constexpr std::array<std::string_view, 13> on_purpose{
        "create-topic",  "add-partitions", "scale",   "send",       "start",
        "reset-offsets", "shutdown",       "heal",    "disk.flush", "set-quota",
        "clock.forward", "set-config",     "reassign"};
    return std::ranges::contains(on_purpose, action);
}

std::optional<MarkKind> mark_of(const trace::Event& event, const trace::NameTable& names) {
    if (event.time.ns < 0) return std::nullopt;
    const trace::Payload& fact = event.payload;
    if (const auto* fired = std::get_if<trace::FaultFired>(&fact))
        return is_on_purpose(names.text(fired->action)) ? MarkKind::change : MarkKind::fault;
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
    const std::string word(msg("Rebalance").in(language));
    // Like an election, it is how the cluster reacts, and so no part of a known future.
    return TimelineMark{.time = time, .kind = MarkKind::election, .word = word, .label = word};
}

std::string_view word_of(MarkKind kind, std::string_view language) {
    constexpr std::array<Translatable, 12> all{
        {msg("fault"), msg("leader elected"), msg("log truncated"), msg("retry"),
         msg("message lost"), msg("alarm"), msg("your action"), msg("violation"),
         msg("planned action"), msg("record lost"), msg("duplicate"), msg("out of order")}};
    return all[static_cast<std::size_t>(kind)].in(language);
}

TimelineMark fault_mark(core::Instant time, std::string_view action, std::string_view target,
                        std::string_view language) {
    struct Face {
        std::string_view action;
        Icon icon;
        Translatable label;
    };
    static constexpr Face faces[] = {{"crash", Icon::crash, msg("{} crashed")},
                                     {"power-loss", Icon::power, msg("{} lost power")},
                                     {"isolate", Icon::isolate, msg("{} isolated")},
                                     {"crash-at", Icon::crash, msg("Crash during a write")},
                                     {"cpu.slow", Icon::pause, msg("CPU slowed")},
                                     {"clock.skew", Icon::none, msg("Clock wrong")},
                                     {"clock.drift", Icon::none, msg("Clock drifting")},
                                     {"clock.forward", Icon::none, msg("Time skipped")},
                                     {"expire", Icon::none, msg("Early timeout")},
                                     {"pause", Icon::pause, msg("{} paused")},
                                     {"shutdown", Icon::restart, msg("{} stopped")},
                                     {"cut", Icon::isolate, msg("Link cut")},
                                     {"one-way", Icon::isolate, msg("Link cut")},
                                     {"partition", Icon::isolate, msg("Network partition")},
                                     {"slow", Icon::pause, msg("Link slowed")},
                                     {"answer", Icon::drop_request, msg("Request rejected")},
                                     {"wipe", Icon::close, msg("Disk wiped")},
                                     {"delay", Icon::pause, msg("Message delayed")},
                                     {"hold", Icon::pause, msg("Message held")},
                                     {"lose", Icon::drop_response, msg("Message dropped")},
                                     {"create-topic", Icon::none, msg("Topic created")},
                                     {"delete-topic", Icon::none, msg("Topic deleted")},
                                     {"add-partitions", Icon::none, msg("Partitions added")},
                                     {"reassign", Icon::none, msg("Partition reassigned")},
                                     {"scale", Icon::none, msg("Clients changed")},
                                     {"send", Icon::none, msg("Records sent")},
                                     {"start", Icon::none, msg("{} started")},
                                     {"elect", Icon::none, msg("Leader election")},
                                     {"reset-offsets", Icon::none, msg("Offsets reset")},
                                     {"delete-records", Icon::none, msg("Records deleted")},
                                     {"set-quota", Icon::none, msg("Quota changed")},
                                     {"set-config", Icon::none, msg("Setting changed")},
                                     {"disk.flush", Icon::none, msg("Disk flushed")}};
    const Face* face = std::ranges::find(faces, action, &Face::action);
    if (action.starts_with("disk.") && !is_on_purpose(action))
        return {.time = time,
                .icon = Icon::close,
                .label = std::string(msg("Disk fault").in(language))};
    if (face == std::end(faces)) return {.time = time};
    return {.time = time, .icon = face->icon, .label = Speech(language)(face->label, target)};
}

TimelineMark harm_mark(const Harm& harm) {
    return {.event = harm.since,
            .time = harm.time,
            .kind = harm.is_loss()        ? MarkKind::lost_record
                    : harm.is_duplicate() ? MarkKind::duplicate
                                          : MarkKind::out_of_order};
}

}  // namespace brokerscope::sim::scene
