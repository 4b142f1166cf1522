#include "core/base/api_key.h"
#include "sim/scenario/event_fields.h"
#include "sim/scenario/write/writer.h"
#include "sim/scenario/write/writer_parts.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <fmt/format.h>

namespace brokerscope::sim::scenario {
namespace {

template <class... Visitors>
struct Overloaded : Visitors... {
    using Visitors::operator()...;
};

std::string write_nodes(const NodeRefs& nodes) { return write_value(nodes, nodes_shape); }

std::string write_condition(const FieldCondition& condition, const EventKind& kind) {
    const EventField& field = kind.fields[condition.field];
    return std::visit(
        Overloaded{
            [&](std::int64_t value) -> std::string {
                switch (field.type) {
                    case FieldType::boolean: return value != 0 ? "true" : "false";
                    case FieldType::api:
                        return std::string(core::to_string(static_cast<core::ApiKey>(value)));
                    case FieldType::error:
                        return std::string(core::to_string(static_cast<core::ErrorCode>(value)));
                    case FieldType::word:
                        return yaml_scalar(field.words[static_cast<std::size_t>(value)]);
                    case FieldType::broker: return "none";
                    default: return fmt::to_string(value);
                }
            },
            [](const std::string& text) { return yaml_scalar(text); },
            [](const core::TopicPartition& partition) {
                return yaml_scalar(core::to_string(partition));
            },
            [](const NodeRefs& nodes) { return write_nodes(nodes); }},
        condition.value);
}

void write_conditions(FlowMap& map, const std::vector<FieldCondition>& conditions,
                      const EventKind& kind) {
    for (const FieldCondition& condition : conditions)
        map.add(condition.name, write_condition(condition, kind));
}

/// `beside` are further entries, such as `nth`.
std::string write_event(const EventMatch& event,
                        const std::vector<std::pair<std::string, std::string>>& beside) {
    const EventKind* kind = event_kind(event.written_kind);
    ASSERT(kind != nullptr, "a match is on a kind that there is");
    FlowMap fields;
    if (!event.node.empty()) fields.add("node", write_nodes(event.node));
    if (event.record) fields.add("record", yaml_scalar(to_string(*event.record)));
    if (event.offset) fields.add("offset", fmt::to_string(*event.offset));
    write_conditions(fields, event.fields, *kind);
    FlowMap map;
    map.add(event.written_kind, fields.text());
    for (const auto& [key, value] : beside) map.add(key, value);
    return map.text();
}

std::string write_action(const Action& action);

/// The value of an action's key. Most are just their rows.
struct ActionWriter {
    const Shape& shape;

    template <class What>
    std::string operator()(const What& what) const {
        WrittenMap map(shape);
        map.set_all(what);
        if constexpr (std::same_as<What, Delay>)
            if (what.until) map.set("until", write_event(*what.until, {}));
        if constexpr (requires { what.filter; }) {
            FlowMap keys = map.flow();
            if (what.filter)
                write_conditions(keys, what.filter->fields, *event_kind("message.sent"));
            return keys.empty() && !what.filter ? "" : keys.text();
        }
        return map.text();
    }
    std::string operator()(const Cut& cut) const {
        return pair_of<&Cut::a, &Cut::b>.write(&cut, shape);
    }
    std::string operator()(const PartitionNetwork& partition) const {
        return write_value(partition.sides, shape);
    }
    std::string operator()(const Heal& heal) const { return write_value(heal.id, shape); }
    std::string operator()(const DeleteTopic& removal) const {
        return write_value(removal.topic, shape);
    }
    std::string operator()(const OneOf& one_of) const {
        std::vector<std::string> actions;
        actions.reserve(one_of.actions.size());
        for (const Action& action : one_of.actions) actions.push_back(write_action(action));
        return flow_list(actions);
    }
    std::string operator()(const CreateTopic& create) const {
        WrittenMap map(shape);
        if (create.again) return map.set("topic", yaml_scalar(create.topic.name)).text();
        return write_topic(map, create.topic).text();
    }
    std::string operator()(const SetQuota& set) const {
        return WrittenMap(shape).set_all(set).set_all(set.quota).text();
    }
    std::string operator()(const SetConfig& set) const {
        FlowMap config;
        for (const auto& [name, value] : set.config) config.add(name, yaml_scalar(value));
        const std::string_view key = set.topic.empty() ? "broker.config" : "config";
        return WrittenMap(shape).set_all(set).set(key, config.text()).text();
    }
    std::string operator()(const Reassign& move) const {
        return WrittenMap(shape)
            .set_all(move)
            .set("cancel", move.replicas.empty() ? "true" : "")
            .text();
    }
    std::string operator()(const SendMore& send) const {
        WrittenMap map(shape);
        return write_send(map.set_all(send), send.entry).text();
    }
};

std::string write_action(const Action& action) {
    const std::string_view word = name_of(action);
    const std::string value = std::visit(ActionWriter{*action_shape.key(word)->shape}, action.what);
    return value.empty() ? std::string(word) : FlowMap{}.add(word, value).text();
}

std::string write_nth(const Nth& nth) {
    if (nth.all) return "all";
    if (nth.matches.size() == 1) return fmt::to_string(nth.matches[0]);
    std::vector<std::string> numbers;
    numbers.reserve(nth.matches.size());
    for (const std::int64_t match : nth.matches) numbers.push_back(fmt::to_string(match));
    return flow_list(numbers);
}

std::vector<std::pair<std::string, std::string>> beside_event(const Nth& nth) {
    if (nth == Nth{}) return {};
    return {{"nth", write_nth(nth)}};
}

void write_trigger(WrittenMap& map, const Trigger& trigger) {
    std::visit(Overloaded{[&](const AtInstant& at) {
                              const std::string fixed = to_string(at.at - core::Instant{});
                              map.set("at", yaml_scalar(at.drawn ? to_string(*at.drawn) : fixed));
                              if (at.drawn && at.at != core::Instant{})
                                  map.set("from", yaml_scalar(fixed));
                          },
                          [&](const OnEvent& on) {
                              auto beside = beside_event(on.nth);
                              if (on.after) beside.emplace_back("by", to_string(on.by));
                              map.set(on.after ? "after" : "when", write_event(on.event, beside));
                          },
                          [&](const Repeatedly& again) {
                              map.set("every", yaml_scalar(to_string(again.every)));
                              map.set("from", yaml_scalar(to_string(again.from - core::Instant{})));
                              if (again.to != core::Instant::never())
                                  map.set("to", yaml_scalar(to_string(again.to - core::Instant{})));
                          }},
               trigger);
}

void write_end(WrittenMap& map, const End& end) {
    std::visit(
        Overloaded{[](std::monostate) {},
                   [&](const Latency& span) { map.set("for", yaml_scalar(to_string(span))); },
                   [&](ForEver) { map.set("for", "ever"); },
                   [&](const UntilEvent& until) {
                       map.set("until", write_event(until.event, beside_event(until.nth)));
                   }},
        end);
}

}  // namespace

std::string to_yaml(const EventMatch& event, const Nth& nth) {
    return write_event(event, beside_event(nth));
}

std::string to_yaml(const Fault& fault) {
    WrittenMap map(*fault_list_shape.item);
    map.set_all(fault);
    write_trigger(map, fault.trigger);
    map.set("do", write_action(fault.action));
    write_end(map, fault.end);
    return map.text();
}

}  // namespace brokerscope::sim::scenario
