// A deployment as a scenario file. See deployment.h.

#include "sim/scenario/load.h"
#include "sim/scenario/values.h"
#include "sim/screen/document/text_edits.h"
#include "sim/screen/sandbox/model/deployment.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim::sandbox {

namespace {

std::string time_text(core::Instant time) { return scenario::to_string(time - core::Instant{}); }

std::string producer_text(const DeclaredClient& client, core::Instant end) {
    const Settings& settings = client.settings;
    // Producers take turns within a second. Their keys spread evenly over two or three partitions.
    const core::Instant first = client.start + core::milliseconds(2000) +
                                core::milliseconds(250) * ((number_of(client.node) - 1) % 4);
    // The account would miss whatever is planned and never sent.
    end = std::min(end, client.stop);
    // A producer that comes back after the end would make up for the records that it has missed.
    if (end < time_max && end <= client.back) end = std::min(end, client.down);
    const std::string schedule =
        settings.sends_by_hand || end <= first
            ? "count: 0"
            : fmt::format("every: 1s, from: {}, to: {}", time_text(first), time_text(end));
    return fmt::format(
        "    producer: {{acks: {}, enable.idempotence: {}, request.timeout.ms: 8s,\n"
        "               delivery.timeout.ms: 60s, metadata.max.age.ms: 3s}}\n"
        "    send: {{topic: {}, key: \"user-{{{} + n % {}}}\", {}}}\n",
        acks_words[std::to_underlying(settings.acks)], settings.idempotence, client.topic,
        first_user, users, schedule);
}

std::string consumer_text(const DeclaredClient& client) {
    return fmt::format(
        "    consumer: {{group.id: {0}, auto.offset.reset: earliest, metadata.max.age.ms: 3s,\n"
        "               session.timeout.ms: 8s, heartbeat.interval.ms: 1s, request.timeout.ms: "
        "10s}}\n"
        "    subscribe: [{1}]\n"
        "    process: {{takes: 350ms, effect: work-of-{0}, commit: {2}}}\n",
        client.group, client.topic, commit_words[std::to_underlying(client.settings.commit)]);
}

std::string share_consumer_text(const DeclaredClient& client) {
    return fmt::format(
        "    share-consumer: {{group.id: {0}, metadata.max.age.ms: 3s, request.timeout.ms: 10s}}\n"
        "    subscribe: [{1}]\n"
        "    process: {{takes: 350ms, effect: work-of-{0}, commit: {{async: true}}}}\n",
        client.group, client.topic);
}

/// An election on the slow network would take too long. Brokers reach them as they reach clients.
std::string controller_links(int controllers) {
    std::string links;
    for (int number = 1; number <= controllers; ++number) {
        std::vector<std::string> peers{"admin"};
        for (int other = 1; other < number; ++other) peers.push_back(controller_name(other));
        for (const std::string& peer : peers)
            links += fmt::format("      - {{between: [{}, {}], latency: 50ms}}\n",
                                 controller_name(number), peer);
    }
    return links;
}

}  // namespace

/// Continues `cluster.config`.
std::string Deployment::share_groups_text() const {
    if (share_groups_.empty()) return "";
    std::string text =
        "    share.coordinator.state.topic.num.partitions: 3\n"
        "    share.coordinator.state.topic.min.isr: 1\n";
    for (const char* setting :
         {"heartbeat.interval.ms: 1s", "session.timeout.ms: 8s", "record.lock.duration.ms: 15s"})
        text += fmt::format("    group.share.{0}\n    group.share.min.{0}\n", setting);
    text += "  version: \"4.2\"\n  groups:\n";
    for (const std::string& group : share_groups_)
        text += fmt::format("    {}: {{share.auto.offset.reset: earliest}}\n", group);
    return text;
}

std::string Deployment::with_other_settings(std::string text) const {
    for (const auto& [path, value] : others_) {
        const std::string_view role = std::string_view(path).substr(0, path.find('.'));
        const std::string_view key = std::string_view(path).substr(role.size() + 1);
        const auto set = [&](const std::string& owner) {
            text = with_setting_in_text(text, fmt::format("{}.{}={}", owner, key, value))
                       .value_or(text);
        };
        if (role == "cluster") set("cluster");
        if (role == "topics") {
            for (const Topic& topic : initial_topics_) set("cluster.topics." + topic.name);
            for (std::size_t i = 0; i < faults_.size(); ++i)
                if (faults_[i].contains("do: {create-topic: "))
                    set(fmt::format("faults.{}.do.create-topic", i));
        }
        for (const DeclaredClient& client : clients_) {
            const bool is_for_other_type =
                share_groups_.contains(client.group)
                    ? key.starts_with("consumer.") || key.starts_with("process.commit")
                    : key.starts_with("share-consumer.");
            if (role == (client.group.empty() ? "producers" : "consumers") && !is_for_other_type)
                set("clients." + client.node);
        }
    }
    return text;
}

std::optional<std::string> Deployment::mistake() const {
    const auto loaded = scenario::load(scenario_text(time_max), "the sandbox");
    return loaded ? std::nullopt : std::optional(loaded.error().list().front().message);
}

std::string Deployment::scenario_text(core::Instant end, core::Instant last_send) const {
    std::string text = fmt::format(
        "scenario: sandbox\n"
        "title: {{en: Sandbox, zh: 沙盒}}\n"
        "seed: {}\n"
        "duration: {}\n"
        "cluster:\n"
        "  # The network is slow and timeouts are short, so that everything can be watched.\n"
        "  config:\n"
        "    auto.create.topics.enable: false\n"
        "    broker.heartbeat.interval.ms: 1s\n"
        "    broker.session.timeout.ms: 4s\n"
        "    replica.lag.time.max.ms: 10s\n"
        "    group.initial.rebalance.delay.ms: 0\n"
        "    offsets.topic.num.partitions: {}\n"
        "{}  brokers:\n",
        seed_, time_text(end), offsets_partitions, share_groups_text());
    std::string links;
    for (int number = 1; const core::Instant start : broker_starts_) {
        text += fmt::format("    - {{id: {}, rack: a{}}}\n", number,
                            start > core::Instant{} ? ", start: " + time_text(start) : "");
        links += fmt::format("      - {{between: [{}, rack-a], latency: {}}}\n",
                             broker_name(number++), scenario::to_string(replication_latency / 2));
    }
    if (controllers_ > 1) {
        text += fmt::format("  controllers: {}\n", controllers_);
        links += controller_links(controllers_);
    }
    text += fmt::format("  network:\n    latency: {}\n    links:\n{}  topics:\n",
                        scenario::to_string(client_latency), links);
    for (const Topic& topic : initial_topics_)
        text += fmt::format(
            "    {}: {{partitions: {}, replication.factor: {}, "
            "config: {{min.insync.replicas: {}}}}}\n",
            topic.name, topic.settings.partitions, topic.settings.replication_factor,
            topic.settings.min_insync_replicas);
    text += "clients:\n";
    for (const DeclaredClient& client : clients_) {
        text += fmt::format("  {}:\n", client.node);
        if (client.start > core::Instant{})
            text += fmt::format("    start: {}\n", time_text(client.start));
        text += client.group.empty() ? producer_text(client, std::min(end, last_send))
                : share_groups_.contains(client.group) ? share_consumer_text(client)
                                                       : consumer_text(client);
    }
    if (!faults_.empty()) text += "faults:\n";
    for (const std::string& fault : faults_) text += fmt::format("  - {}\n", fault);
    // A scenario ends early when no client has work, as when every producer has crashed.
    if (end == time_max || (lasting_.empty() && !faults_.empty()))
        text += "until: {audit.ended: {}}\n";
    else if (!lasting_.empty())
        text +=
            fmt::format("  - {{at: {}, do: {{heal: all}}}}\n", time_text(end - core::seconds(1)));
    return with_other_settings(text + "expect: {}\n");
}

}  // namespace brokerscope::sim::sandbox
