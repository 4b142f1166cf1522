#include "sim/screen/sandbox/model/remedy.h"

#include "sim/screen/sandbox/model/deployment.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

/// False if no control has this value. The sandbox sets it for every topic and client.
bool apply(std::string setting, Settings& settings) {
    std::erase(setting, '"');
    if (setting.ends_with(".acks=all")) {
        settings.acks = Acks::all;
    } else if (setting.ends_with(".enable.idempotence=true")) {
        settings.acks = Acks::all;
        settings.idempotence = true;
    } else if (setting.ends_with(".process.commit=after") ||
               setting.ends_with(".enable.auto.commit=false")) {
        settings.commit = CommitMode::after;
    } else if (setting.ends_with(".min.insync.replicas=2") && settings.replication_factor >= 2) {
        settings.min_insync_replicas = std::max(settings.min_insync_replicas, 2);
    } else {
        return false;
    }
    return true;
}

/// The node of this deployment that has the role of `node` in another: it may have restarted less.
std::string same_client(const Deployment& deployment, const std::string& node) {
    const auto is_same = [&](const Client& client) {
        return client.number == number_of(node) && client.node.front() == node.front();
    };
    for (const Topic& topic : deployment.topics()) {
        for (const Client& producer : topic.producers)
            if (is_same(producer)) return producer.node;
        for (const Group& group : topic.groups)
            for (const Client& consumer : group.consumers)
                if (is_same(consumer)) return consumer.node;
    }
    return node;
}

}  // namespace

std::optional<Script> with_fix(Script script, std::span<const std::string> settings) {
    bool has_controls = true;
    bool has_changed = false;
    const auto fix = [&](Settings& own) {
        const Settings before = own;
        for (const std::string& setting : settings) has_controls &= apply(setting, own);
        has_changed |= own != before;
    };
    for (TopicSetup& topic : script.start.topics) fix(topic.settings);
    std::vector<Step> steps = std::exchange(script.steps, {});
    Deployment deployment(script);
    for (Step& step : steps) {
        if (auto* change = std::get_if<Configure>(&step.command)) fix(change->settings);
        if (auto* resize = std::get_if<Resize>(&step.command);
            resize != nullptr && resize->of == Resize::Of::topics && resize->grows)
            fix(resize->settings);
        std::visit(
            [&](auto& command) {
                if constexpr (requires { command.node; })
                    command.node = same_client(deployment, command.node);
                else if constexpr (requires { command.producer; })
                    command.producer = same_client(deployment, command.producer);
            },
            step.command);
        if (deployment.refusal(step.command)) continue;  // a change to what is now set anyway
        deployment.apply(step);
        script.steps.push_back(std::move(step));
    }
    return has_controls && has_changed ? std::optional(std::move(script)) : std::nullopt;
}

}  // namespace brokerscope::sim::sandbox
