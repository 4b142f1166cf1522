#include "sim/screen/sandbox/controls/commands.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

/// Idempotence requires acks=all, so each of the two may change the other.
bool change(Settings& settings, std::size_t group, std::string_view name, std::string_view value) {
    const int step = value == "+" ? 1 : -1;
    if (name == "acks") {
        settings.acks = value == "all" ? Acks::all : value == "1" ? Acks::leader : Acks::none;
        settings.idempotence &= settings.acks == Acks::all;
    } else if (name == "idempotence") {
        settings.idempotence = value == "on";
        if (settings.idempotence) settings.acks = Acks::all;
    } else if (name == "commit") {
        settings.commit = value == "after"    ? CommitMode::after
                          : value == "before" ? CommitMode::before
                                              : CommitMode::automatic;
    } else if (name == "group-type") {
        if (settings.is_share_group(group) != (value == "share"))
            settings.share_groups ^= 1 << group;
    } else if (name == "sending") {
        settings.sends_by_hand = value == "by-hand";
    } else if (name == "partitions") {
        settings.partitions += step;
    } else if (name == "replicas") {
        settings.replication_factor += step;
        settings.min_insync_replicas =
            std::min(settings.min_insync_replicas, std::max(settings.replication_factor, 1));
    } else if (name == "min-isr") {
        settings.min_insync_replicas += step;
    } else {
        return false;
    }
    return true;
}

}  // namespace

std::size_t shown_topic(const Deployment& deployment, const ViewState& state) {
    return std::min(state.topic, deployment.topics().size() - 1);
}

std::size_t chosen_group(const Topic& topic, const ViewState& state) {
    return std::min(state.group, topic.groups.size() - 1);
}

std::optional<Command> command_of(std::string_view control, const Deployment& deployment,
                                  const ViewState& state) {
    const std::size_t colon = control.find(':');
    if (colon == std::string_view::npos) return std::nullopt;
    const std::string_view name = control.substr(0, colon);
    const std::string_view value = control.substr(colon + 1);
    const std::size_t place = shown_topic(deployment, state);
    const Topic& topic = deployment.topics()[place];
    if (name == "send") return Send{std::string(value), state.key, state.value};
    if (name == "restart") return Restart{std::string(value)};
    if (Settings settings = topic.settings;
        change(settings, chosen_group(topic, state), name, value))
        return Configure{place, settings};
    constexpr std::array<std::string_view, 6> things{"brokers", "topics",    "producers",
                                                     "groups",  "consumers", "controllers"};
    const auto thing = std::ranges::find(things, name);
    if (thing == things.end()) return std::nullopt;
    Resize resize{static_cast<Resize::Of>(thing - things.begin()), value == "+", place,
                  chosen_group(topic, state), topic.settings};
    resize.settings.partitions = Settings{}.partitions;
    return resize;
}

Command command_of(Tool tool, std::string_view node) {
    const auto strike = [&](Fault fault) { return Strike{fault, std::string(node)}; };
    switch (tool) {
        case Tool::crash: return strike(Fault::crash);
        case Tool::power_loss: return strike(Fault::power_loss);
        case Tool::isolate: return strike(Fault::isolate);
        case Tool::pause: return strike(Fault::pause);
        case Tool::drop_request: return strike(Fault::drop_request);
        case Tool::drop_response: return strike(Fault::drop_response);
        case Tool::other:
        case Tool::restart: break;
    }
    return Restart{std::string(node)};
}

}  // namespace brokerscope::sim::sandbox
