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

std::string write_value(const FieldCondition& condition, const EventKind& kind) {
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
        map.add(condition.name, write_value(condition, kind));
}

void write_filter(FlowMap& map, const std::optional<MessageFilter>& filter) {
    if (filter) write_conditions(map, filter->fields, *event_kind("message.sent"));
}

/// Whom an action hits: its nodes, and which of their disks.
template <class What>
FlowMap write_target(const What& what) {
    FlowMap map;
    map.add("node", write_nodes(what.node));
    if constexpr (requires { what.log_dir; })
        if (!what.log_dir.empty()) map.add("log.dir", yaml_scalar(what.log_dir));
    return map;
}

std::string write_two(const NodeRefs& a, const NodeRefs& b) {
    return flow_list({write_nodes(a), write_nodes(b)});
}

struct ActionWriter {
    std::string operator()(const Lose& lose) const {
        if (!lose.filter && lose.notice == Notice::reset) return "lose";
        FlowMap map;
        if (lose.notice == Notice::silence) map.add("notice", "silence");
        write_filter(map, lose.filter);
        return FlowMap{}.add("lose", map.text()).text();
    }
    std::string operator()(const Delay& delay) const {
        FlowMap map;
        if (delay.by) map.add("by", yaml_scalar(to_string(*delay.by)));
        if (delay.until) map.add("until", write_event(*delay.until, {}));
        write_filter(map, delay.filter);
        return FlowMap{}.add("delay", map.text()).text();
    }
    std::string operator()(const Hold& hold) const {
        if (!hold.filter) return "hold";
        FlowMap map;
        write_filter(map, hold.filter);
        return FlowMap{}.add("hold", map.text()).text();
    }
    std::string operator()(const Answer& answer) const {
        FlowMap map;
        map.add("error", core::to_string(answer.error));
        write_filter(map, answer.filter);
        return FlowMap{}.add("answer", map.text()).text();
    }
    std::string operator()(const Cut& cut) const {
        return FlowMap{}.add("cut", write_two(cut.a, cut.b)).text();
    }
    std::string operator()(const PartitionNetwork& partition) const {
        std::vector<std::string> sides;
        for (const NodeRefs& side : partition.sides) sides.push_back(write_nodes(side));
        return FlowMap{}.add("partition", flow_list(sides)).text();
    }
    std::string operator()(const OneWay& one_way) const {
        FlowMap map;
        map.add("from", write_nodes(one_way.from)).add("to", write_nodes(one_way.to));
        return FlowMap{}.add("one-way", map.text()).text();
    }
    std::string operator()(const Slow& slow) const {
        FlowMap map;
        map.add("between", write_two(slow.a, slow.b));
        if (slow.latency) map.add("latency", yaml_scalar(to_string(*slow.latency)));
        if (slow.bandwidth) map.add("bandwidth", size_to_string(*slow.bandwidth) + "/s");
        return FlowMap{}.add("slow", map.text()).text();
    }
    std::string operator()(const PowerLoss& power) const {
        constexpr std::string_view keeps[] = {"by-seed", "none", "all"};
        FlowMap map;
        map.add("node", write_nodes(power.node));
        map.add("keep", keeps[static_cast<std::size_t>(power.keep)]);
        if (power.torn) {
            FlowMap torn;
            torn.add("partition", yaml_scalar(core::to_string(power.torn->partition)));
            torn.add("at", fmt::to_string(power.torn->percent) + "%");
            map.add("torn", torn.text());
        }
        return FlowMap{}.add("power-loss", map.text()).text();
    }
    template <class Slowed>
        requires requires(const Slowed& what) { what.factor; }
    std::string operator()(const Slowed& slowed) const {
        FlowMap map = write_target(slowed);
        map.add("factor", fmt::to_string(slowed.factor));
        return FlowMap{}.add(Slowed::word, map.text()).text();
    }
    std::string operator()(const DiskError& error) const {
        FlowMap map = write_target(error);
        constexpr std::string_view operations[] = {"write", "read", "sync"};
        map.add("operation", operations[static_cast<std::size_t>(error.operation)]);
        map.add("nth", fmt::to_string(error.nth));
        if (error.percent > 0) map.add("partial", fmt::to_string(error.percent) + "%");
        return FlowMap{}.add("disk.error", map.text()).text();
    }
    template <class Write>
        requires(std::is_same_v<Write, DiskLoseWrite> || std::is_same_v<Write, DiskMisdirect>)
    std::string operator()(const Write& write) const {
        FlowMap map = write_target(write);
        map.add("nth", fmt::to_string(write.nth));
        return FlowMap{}.add(Write::word, map.text()).text();
    }
    std::string operator()(const DiskCorrupt& corrupt) const {
        FlowMap map;
        map.add("node", write_nodes(corrupt.node))
            .add("partition", yaml_scalar(core::to_string(corrupt.partition)))
            .add("offset", fmt::to_string(corrupt.offset.value));
        return FlowMap{}.add("disk.corrupt", map.text()).text();
    }
    std::string operator()(const CrashAt& crash) const {
        FlowMap map;
        map.add("node", write_nodes(crash.node)).add("operation", fmt::to_string(crash.operation));
        constexpr std::string_view parts[] = {"none", "part", "whole"};
        if (crash.applied != Applied::none)
            map.add("applied", parts[static_cast<std::size_t>(crash.applied)]);
        return FlowMap{}.add("crash-at", map.text()).text();
    }
    std::string operator()(const ClockSkew& skew) const {
        FlowMap map;
        map.add("node", write_nodes(skew.node));
        map.add("by", yaml_scalar(to_string(skew.by)));
        return FlowMap{}.add("clock.skew", map.text()).text();
    }
    std::string operator()(const ClockDrift& drift) const {
        FlowMap map;
        map.add("node", write_nodes(drift.node)).add("ppm", fmt::to_string(drift.ppm));
        return FlowMap{}.add("clock.drift", map.text()).text();
    }
    std::string operator()(const ClockForward& forward) const {
        FlowMap map;
        map.add("by", yaml_scalar(to_string(forward.by)));
        map.add("over", yaml_scalar(to_string(forward.over)));
        return FlowMap{}.add("clock.forward", map.text()).text();
    }
    std::string operator()(const Elect& elect) const {
        FlowMap map;
        map.add("partition", yaml_scalar(core::to_string(elect.partition)));
        if (!elect.leader.empty()) map.add("leader", write_nodes(elect.leader));
        if (elect.unclean) map.add("unclean", "true");
        return FlowMap{}.add("elect", map.text()).text();
    }
    std::string operator()(const Heal& heal) const {
        return FlowMap{}.add("heal", heal.id.empty() ? "all" : yaml_scalar(heal.id)).text();
    }
    std::string operator()(const Scale& scale) const {
        FlowMap map;
        map.add("client", yaml_scalar(scale.client))
            .add("instances", fmt::to_string(scale.instances));
        return FlowMap{}.add("scale", map.text()).text();
    }
    std::string operator()(const CreateTopic& create) const {
        if (create.again)
            return FlowMap{}
                .add("create-topic", FlowMap{}.add("topic", yaml_scalar(create.topic.name)).text())
                .text();
        return FlowMap{}.add("create-topic", write_topic(create.topic, true)).text();
    }
    std::string operator()(const DeleteTopic& removal) const {
        return FlowMap{}.add("delete-topic", yaml_scalar(removal.topic)).text();
    }
    std::string operator()(const AddPartitions& add) const {
        FlowMap map;
        map.add("topic", yaml_scalar(add.topic)).add("to", fmt::to_string(add.to));
        return FlowMap{}.add("add-partitions", map.text()).text();
    }
    std::string operator()(const DeleteRecords& deletion) const {
        FlowMap map;
        map.add("partition", yaml_scalar(core::to_string(deletion.partition)))
            .add("before", fmt::to_string(deletion.before.value));
        return FlowMap{}.add("delete-records", map.text()).text();
    }
    std::string operator()(const ResetOffsets& reset) const {
        const auto to = [&]() -> std::string {
            switch (reset.to) {
                case ResetOffsets::To::earliest: return "earliest";
                case ResetOffsets::To::latest: return "latest";
                case ResetOffsets::To::offset: return fmt::to_string(reset.offset.value);
                case ResetOffsets::To::time:
                    return yaml_scalar(to_string(reset.time - core::Instant{}));
            }
            UNREACHABLE("a place that is none");
        };
        FlowMap map;
        map.add("group", yaml_scalar(reset.group)).add("topic", yaml_scalar(reset.topic));
        return FlowMap{}.add("reset-offsets", map.add("to", to()).text()).text();
    }
    std::string operator()(const Expire& expire) const {
        FlowMap map;
        if (!expire.group.empty()) map.add("group", yaml_scalar(expire.group));
        if (!expire.member.empty()) map.add("member", yaml_scalar(expire.member));
        if (!expire.transaction.empty()) map.add("transaction", yaml_scalar(expire.transaction));
        return FlowMap{}.add("expire", map.text()).text();
    }
    std::string operator()(const SetQuota& set) const {
        return FlowMap{}.add("set-quota", write_quota(set.quota, set.client)).text();
    }
    std::string operator()(const SetConfig& set) const {
        FlowMap config;
        for (const auto& [name, value] : set.config) config.add(name, yaml_scalar(value));
        FlowMap map;
        if (!set.topic.empty()) map.add("topic", yaml_scalar(set.topic));
        if (set.broker != core::no_broker) map.add("broker", fmt::to_string(set.broker.value));
        map.add(set.topic.empty() ? "broker.config" : "config", config.text());
        return FlowMap{}.add("set-config", map.text()).text();
    }
    std::string operator()(const Reassign& move) const {
        std::vector<std::string> ids;
        ids.reserve(move.replicas.size());
        for (const core::BrokerId id : move.replicas) ids.push_back(fmt::to_string(id.value));
        FlowMap map;
        map.add("partition", yaml_scalar(core::to_string(move.partition)));
        map.add(ids.empty() ? "cancel" : "replicas", ids.empty() ? "true" : flow_list(ids));
        if (move.throttle) map.add("throttle", size_to_string(*move.throttle) + "/s");
        return FlowMap{}.add("reassign", map.text()).text();
    }
    std::string operator()(const SendMore& send) const {
        return FlowMap{}.add("send", write_send(send.entry, send.client)).text();
    }
    std::string operator()(const OneOf& one_of) const {
        std::vector<std::string> actions;
        for (const Action& action : one_of.actions) actions.push_back(write_action(action));
        return FlowMap{}.add("one.of", flow_list(actions)).text();
    }
    /// The actions that take nodes alone.
    template <class OnNodes>
    std::string operator()(const OnNodes& on_nodes) const {
        if constexpr (requires { on_nodes.log_dir; })
            if (!on_nodes.log_dir.empty())
                return FlowMap{}.add(OnNodes::word, write_target(on_nodes).text()).text();
        return FlowMap{}.add(name_of(Action{on_nodes}), write_nodes(on_nodes.node)).text();
    }

    static std::string write_action(const Action& action) {
        return std::visit(ActionWriter{}, action.what);
    }
};

std::string write_nth(const Nth& nth) {
    if (nth.all) return "all";
    if (nth.matches.size() == 1) return fmt::to_string(nth.matches[0]);
    std::vector<std::string> numbers;
    for (const std::int64_t match : nth.matches) numbers.push_back(fmt::to_string(match));
    return flow_list(numbers);
}

std::vector<std::pair<std::string, std::string>> beside_event(const Nth& nth) {
    if (nth == Nth{}) return {};
    return {{"nth", write_nth(nth)}};
}

void write_trigger(FlowMap& map, const Trigger& trigger) {
    std::visit(Overloaded{[&](const AtInstant& at) {
                              const std::string fixed = to_string(at.at - core::Instant{});
                              map.add("at", yaml_scalar(at.drawn ? to_string(*at.drawn) : fixed));
                              if (at.drawn && at.at != core::Instant{})
                                  map.add("from", yaml_scalar(fixed));
                          },
                          [&](const OnEvent& on) {
                              auto beside = beside_event(on.nth);
                              if (on.after) beside.emplace_back("by", to_string(on.by));
                              map.add(on.after ? "after" : "when", write_event(on.event, beside));
                          },
                          [&](const Repeatedly& again) {
                              map.add("every", yaml_scalar(to_string(again.every)));
                              map.add("from", yaml_scalar(to_string(again.from - core::Instant{})));
                              if (again.to != core::Instant::never())
                                  map.add("to", yaml_scalar(to_string(again.to - core::Instant{})));
                          }},
               trigger);
}

void write_end(FlowMap& map, const End& end) {
    std::visit(
        Overloaded{[](std::monostate) {},
                   [&](const Latency& span) { map.add("for", yaml_scalar(to_string(span))); },
                   [&](ForEver) { map.add("for", "ever"); },
                   [&](const UntilEvent& until) {
                       map.add("until", write_event(until.event, beside_event(until.nth)));
                   }},
        end);
}

}  // namespace

std::string write_nodes(const NodeRefs& nodes) {
    std::vector<std::string> names;
    for (const NodeRef& node : nodes) names.push_back(yaml_scalar(to_string(node)));
    return names.size() == 1 ? names[0] : flow_list(names);
}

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

std::string to_yaml(const EventMatch& event, const Nth& nth) {
    return write_event(event, beside_event(nth));
}

std::string to_yaml(const Fault& fault) {
    FlowMap map;
    if (!fault.id.empty()) map.add("id", yaml_scalar(fault.id));
    write_trigger(map, fault.trigger);
    map.add("do", ActionWriter::write_action(fault.action));
    write_end(map, fault.end);
    return map.text();
}

}  // namespace brokerscope::sim::scenario
