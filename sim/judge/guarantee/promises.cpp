#include "sim/judge/guarantee/promises.h"

#include "sim/judge/guarantee/terms.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/settings/role_settings.h"

#include <algorithm>
#include <charconv>

namespace brokerscope::sim {

using scenario::Scenario;

bool has_endless_fault(const std::vector<scenario::Fault>& faults) {
    return std::ranges::any_of(faults, [](const scenario::Fault& fault) {
        return std::holds_alternative<scenario::ForEver>(fault.end);
    });
}

bool resets_to_earliest(const scenario::Client& client) {
    if (client.consumer && client.consumer->is_share)
        return setting_or(client.consumer->group_config, "share.auto.offset.reset", "") ==
               "earliest";
    if (client.consumer && client.consumer->seek)
        return client.consumer->seek->to == scenario::Seek::To::beginning;
    return !client.consumer ||
           setting_or(client.consumer->config, "auto.offset.reset", "latest") == "earliest";
}

bool asks_unclean_election(const scenario::Action& action) {
    return may_be(action, [](const scenario::Action& one) {
        const auto* elect = std::get_if<scenario::Elect>(&one.what);
        return elect != nullptr && elect->unclean;
    });
}

namespace {

/// Replaces `value` if `action` sets a weaker one: fewer in-sync replicas, or unclean elections.
void weaken(std::string& value, const scenario::Action& action, std::string_view topic,
            std::string_view name) {
    if (const auto* one_of = std::get_if<scenario::OneOf>(&action.what))
        for (const scenario::Action& inner : one_of->actions) weaken(value, inner, topic, name);
    const auto* change = std::get_if<scenario::SetConfig>(&action.what);
    if (change == nullptr || (change->topic != topic && !change->topic.empty())) return;
    const auto set = change->config.find(name);
    if (set == change->config.end()) return;
    if (name == "min.insync.replicas"
            ? scenario::parse_integer(set->second) < scenario::parse_integer(value)
            : set->second == "true")
        value = set->second;
}

}  // namespace

bool changes_settings(const scenario::Action& action) {
    if (const auto* one_of = std::get_if<scenario::OneOf>(&action.what))
        return std::ranges::any_of(one_of->actions, changes_settings);
    return std::holds_alternative<scenario::SetConfig>(action.what);
}

std::string topic_setting(const Scenario& scenario, const scenario::Topic& topic,
                          std::string_view name, std::string_view otherwise) {
    const auto& changed = scenario.came.topic_settings;
    if (const auto seen = changed.find(topic.name); seen != changed.end())
        if (const auto at = seen->second.find(name); at != seen->second.end()) return at->second;
    const auto own = topic.config.find(name);
    std::string weakest =
        own != topic.config.end()
            ? own->second
            : std::string(
                  setting_or(scenario::settings_deciding(scenario.cluster, name), name, otherwise));
    for (const scenario::Fault& fault : scenario.faults)
        weaken(weakest, fault.action, topic.name, name);
    return weakest;
}

std::string topic_setting(const Scenario& scenario, std::string_view topic, std::string_view name,
                          std::string_view otherwise) {
    if (const scenario::Topic* known = scenario.topic(topic))
        return topic_setting(scenario, *known, name, otherwise);
    scenario::Topic undeclared;
    undeclared.name = topic;
    return topic_setting(scenario, undeclared, name, otherwise);
}

std::int32_t effective_min_isr(const Scenario& scenario, const scenario::Topic& topic) {
    const std::string text = topic_setting(scenario, topic, "min.insync.replicas", "1");
    std::int64_t wanted = 1;
    std::from_chars(text.data(), text.data() + text.size(), wanted);
    const auto note_fewer_replicas = [&](const scenario::Action& action) {
        const auto* move = std::get_if<scenario::Reassign>(&action.what);
        if (move != nullptr && move->partition.topic == topic.name && !move->replicas.empty())
            wanted = std::min<std::int64_t>(wanted, std::ssize(move->replicas));
        return false;
    };
    for (const scenario::Fault& fault : scenario.faults) may_be(fault.action, note_fewer_replicas);
    return static_cast<std::int32_t>(
        std::min<std::int64_t>(wanted, std::max<std::int64_t>(topic.replication_factor, 1)));
}

std::int32_t highest_min_isr_set(const Scenario& scenario, const scenario::Topic& topic) {
    std::int64_t highest = 0;
    std::int64_t replicas = topic.replication_factor;
    const auto note = [&](const scenario::Action& action) {
        const auto* move = std::get_if<scenario::Reassign>(&action.what);
        if (move != nullptr && move->partition.topic == topic.name)
            replicas = std::max<std::int64_t>(replicas, std::ssize(move->replicas));
        const auto* change = std::get_if<scenario::SetConfig>(&action.what);
        if (change != nullptr && (change->topic == topic.name || change->topic.empty()))
            highest = std::max(highest, number_or(change->config, "min.insync.replicas", 0));
        return false;
    };
    for (const scenario::Fault& fault : scenario.faults) may_be(fault.action, note);
    return static_cast<std::int32_t>(std::min(highest, replicas));
}

}  // namespace brokerscope::sim
