// A stop that is picked, not typed: the words that lead back to an event.

#include "sim/judge/view/records/batch_records.h"
#include "sim/lessons/model/find_stop.h"
#include "sim/scenario/event_fields.h"
#include "sim/scenario/write/writer.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::lesson {

namespace {

using scenario::EventKind;
using scenario::FieldCondition;
using scenario::FieldType;

/// The record at an offset, by whichever log holds it at this moment.
std::optional<RecordId> record_at(const Cursor& cursor, trace::Partition partition,
                                  core::Offset offset) {
    for (const ReplicaView& replica : cursor.view.replicas()) {
        if (replica.partition != partition) continue;
        for (std::size_t i = 0; i < replica.log.size(); ++i) {
            const LogBatch& batch = replica.log[i];
            if (!batch.control && offset >= batch.base && offset < batch.end())
                return record_in(cursor.recording.index(), partition, batch, offset);
        }
    }
    return std::nullopt;
}

/// Takes from an event what a person would name: who, where, which record; no figures.
class Words {
public:
    Words(const Cursor& cursor, const trace::Event& event) : cursor_(cursor), event_(event) {}

    scenario::EventMatch match(const EventKind& kind) {
        scenario::EventMatch match{.kind = kind.kind, .written_kind = std::string(kind.name)};
        std::size_t index = 0;
        trace::visit_fields(event_.payload, [&](std::string_view, const auto& value) {
            const scenario::EventField& field = kind.fields[index];
            if (auto wanted = wanted_of(field, value))
                match.fields.push_back({index, std::string(field.name), std::move(*wanted)});
            ++index;
        });
        if (const std::string node(text(event_.node)); kind.has_node && is_declared(node))
            match.node = {{.name = node}};
        if (kind.holds_record) match.record = record();
        return match;
    }

private:
    /// The world itself has nodes, too, that no scenario names.
    bool is_declared(const std::string& node) const {
        const scenario::Scenario& story = cursor_.recording.scenario();
        const auto has = [&](const auto& nodes) {
            return std::ranges::any_of(nodes, [&](const auto& one) { return one.id == node; });
        };
        return has(story.cluster.brokers) || has(story.cluster.controllers) || has(story.clients) ||
               has(story.services);
    }
    std::string_view text(trace::Name name) const { return cursor_.view.names().text(name); }

    template <class T>
    std::optional<FieldCondition::Value> wanted_of(const scenario::EventField& field,
                                                   const T& value) {
        if constexpr (std::is_same_v<T, trace::Partition>) {
            partition_ = value;
            if (text(value.topic).empty()) return std::nullopt;
            return core::TopicPartition{std::string(text(value.topic)), value.index};
        } else if constexpr (std::is_same_v<T, trace::Name>) {
            const std::string name(text(value));
            if (name.empty()) return std::nullopt;
            if (field.type != FieldType::node) return name;
            if (is_declared(name)) return scenario::NodeRefs{{.name = name}};
        } else if constexpr (std::is_same_v<T, core::ErrorCode>) {
            if (value == core::ErrorCode::none) return std::nullopt;
            return static_cast<std::int64_t>(value);
        } else if constexpr (std::is_same_v<T, core::ApiKey> || std::is_enum_v<T>) {
            if (field.type != FieldType::api && field.type != FieldType::word) return std::nullopt;
            return static_cast<std::int64_t>(value);
        } else if constexpr (std::is_same_v<T, trace::ContentHash>) {
            content_ = identity_of(cursor_.recording.index(), event_);
        } else if constexpr (std::is_same_v<T, trace::RecordNumber>) {
            number_ = value;
        } else if constexpr (std::is_same_v<T, core::Offset>) {
            if (field.name == "offset" || field.name == "base_offset") offset_ = value;
        }
        return std::nullopt;
    }

    std::optional<scenario::RecordName> record() const {
        std::optional<RecordId> found;
        if (number_) found = RecordId{event_.node, *number_};
        if (!found && content_) found = cursor_.recording.index().record_at(*content_, 0);
        if (!found && partition_ && offset_) found = record_at(cursor_, *partition_, *offset_);
        if (!found) return std::nullopt;
        return scenario::RecordName{std::string(text(found->client)), found->number.value};
    }

    const Cursor& cursor_;
    const trace::Event& event_;
    std::optional<trace::Partition> partition_;
    std::optional<trace::ContentHash> content_;
    std::optional<trace::RecordNumber> number_;
    std::optional<core::Offset> offset_;
};

}  // namespace

std::string stop_here(const Recording& recording, trace::EventId id) {
    if (id >= end_of(recording).event) return "until: end";
    TraceReader reader(recording.store());
    for (std::size_t place = reader.lower_bound(id) + 1; place-- > 0;) {
        const trace::Event event = reader.at(place);
        if (event.time < core::Instant{0}) break;
        const std::string_view name = trace::kind_names[event.payload.index()];
        const EventKind* kind =
            scenario::event_kind(name == "batch.appended" ? "record.appended" : name);
        if (kind == nullptr) continue;
        const StandingRun there(recording, event.id);
        const scenario::EventMatch match = Words(there.cursor, event).match(*kind);
        const std::int64_t nth = count_until(match, event.id, recording);
        if (nth > 0) return "until: " + scenario::to_yaml(match, {.all = false, .matches = {nth}});
    }
    return {};
}

}  // namespace brokerscope::sim::lesson
