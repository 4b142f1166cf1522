#include "sim/lessons/play/drills.h"

#include "core/base/random.h"
#include "sim/language/speech.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <tuple>
#include <utility>

namespace brokerscope::sim::lesson {

namespace {

namespace trace = core::trace;

enum DrillKind : std::uint8_t { log_end, watermark, committed };

struct Pattern {
    Translatable question;  ///< `{0}`: the partition; `{1}`: the group
    Translatable why;
};
constexpr std::array<Pattern, 3> patterns{{
    {msg("The leader of {0} appends the next batch. What will its [[log-end-offset]] be?"),
     msg("It is the offset of the next record: the last record's offset plus one.")},
    {msg("A follower fetches from the leader of {0}, which reveals how far it has replicated. What "
         "will the leader's [[high-watermark]] be?"),
     msg("Every in-sync replica has all the records below this offset.")},
    {msg("Group {1} commits an offset for {0}. What will its [[committed-offset]] be?"),
     msg("It is where the group would resume after a restart: just after the last processed "
         "record.")},
}};

Text drill_text(Translatable pattern, const std::string& partition, std::string_view group) {
    Text text;
    for (const std::string_view language : languages())
        if (auto caption = parse_caption(Speech(language)(pattern, partition, group)))
            text.by_language.emplace(language, std::move(*caption));
    return text;
}

/// An event that changes one of the three numbers.
struct Change {
    DrillKind kind = log_end;
    trace::Partition partition;
    trace::Name group;  ///< of what is committed
    std::int64_t number = 0;
    std::size_t place = 0;
};

std::optional<Change> change_by(const trace::Event& event, std::size_t place) {
    if (const auto* appended = std::get_if<trace::BatchAppended>(&event.payload);
        appended != nullptr && appended->role == trace::Role::leader && !appended->control)
        return Change{log_end,
                      appended->partition,
                      {},
                      (appended->base_offset + appended->count).value,
                      place};
    if (const auto* advanced = std::get_if<trace::HwAdvanced>(&event.payload);
        advanced != nullptr && advanced->role == trace::Role::leader)
        return Change{watermark, advanced->partition, {}, advanced->hw.value, place};
    if (const auto* stored = std::get_if<trace::OffsetsCommitted>(&event.payload))
        return Change{committed, stored->partition, stored->group, stored->offset.value, place};
    return std::nullopt;
}

/// Those of the story before which the number could be seen standing still.
std::vector<Change> changes_in(TraceReader& reader, const Recording& recording) {
    struct Last {
        std::int64_t number = 0;
        std::size_t place = 0;
    };
    std::map<std::tuple<DrillKind, trace::Partition, trace::Name>, Last> last;
    std::vector<Change> changes;
    const std::size_t end = reader.lower_bound(end_of(recording).time);
    for (std::size_t place = reader.lower_bound(core::Instant{1}); place < end; ++place) {
        const trace::Event event = reader.at(place);
        const auto change = change_by(event, place);
        if (!change || reader.names().text(change->partition.topic).starts_with("__")) continue;
        const auto known = last.find({change->kind, change->partition, change->group});
        const std::size_t cause = reader.lower_bound(event.cause);
        const bool is_new = known != last.end() && known->second.number != change->number &&
                            known->second.place < cause && cause < place;
        if (is_new) changes.push_back(*change);
        last[{change->kind, change->partition, change->group}] = {change->number, place};
    }
    return changes;
}

Stop before(TraceReader& reader, std::size_t place) {
    const trace::Event& event = reader.at(place - 1);
    return {event.id, event.time};
}

Drill drill_of(const Change& change, TraceReader& reader) {
    const Pattern& pattern = patterns[change.kind];
    const trace::Event event = reader.at(change.place);
    const core::TopicPartition partition{std::string(reader.names().text(change.partition.topic)),
                                         change.partition.index};
    const std::string name = core::to_string(partition);
    const auto* stored = std::get_if<trace::OffsetsCommitted>(&event.payload);
    const std::string_view group =
        stored == nullptr ? std::string_view() : reader.names().text(stored->group);
    Drill drill;
    drill.step.what = Ask{{.kind = QuestionKind::number,
                           .text = drill_text(pattern.question, name, group),
                           .answers = {},
                           .number = {},
                           .within = 0,
                           .points = {},
                           .place = {}},
                          drill_text(pattern.why, name, group)};
    drill.step.focus = {partition};
    // From before the message came that changes it: it is seen arriving.
    drill.prepared.begin = before(reader, reader.lower_bound(event.cause));
    drill.prepared.stop = Stop{event.id, event.time};
    drill.prepared.number = change.number;
    return drill;
}

}  // namespace

std::vector<Drill> draw_drills(const Recording& recording, std::uint64_t seed, std::size_t most) {
    TraceReader reader(recording.store());
    std::vector<Change> left = changes_in(reader, recording);
    auto random = core::RandomStream::named(seed, "drills");
    std::vector<Change> drawn;
    for (std::size_t turn = 0; drawn.size() < most && !left.empty() && turn < 3 * most; ++turn) {
        std::vector<std::size_t> fitting;
        for (std::size_t i = 0; i < left.size(); ++i)
            if (left[i].kind == static_cast<DrillKind>(turn % patterns.size()))
                fitting.push_back(i);
        if (fitting.empty()) continue;
        const std::size_t chosen = fitting[random.below(fitting.size())];
        drawn.push_back(left[chosen]);
        left.erase(left.begin() + static_cast<std::ptrdiff_t>(chosen));
    }
    std::ranges::sort(drawn, {}, &Change::place);
    std::vector<Drill> drills;
    drills.reserve(drawn.size());
    for (const Change& change : drawn) drills.push_back(drill_of(change, reader));
    return drills;
}

}  // namespace brokerscope::sim::lesson
