#include "sim/run/guests/acts_from_outside.h"

#include "sim/run/guests/guests.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// What was wrong, without a place in a file that nobody wrote.
std::string sentences(const scenario::Diagnostics& diagnostics, const scenario::Scenario& whole) {
    std::string all;
    for (const scenario::Diagnostic& one : diagnostics.list()) {
        all += (all.empty() ? "" : "\n") + one.message;
        const auto is_meant = [&](const scenario::Client& client) {
            return one.message.contains(fmt::format("\"{}\" is not a node", client.id));
        };
        if (const auto meant = std::ranges::find_if(whole.clients, is_meant);
            meant != whole.clients.end())
            all += fmt::format("\nto target that client, write client({})", meant->id);
        else if (one.message.starts_with("there is no node"))
            all +=
                "\nto target a client that has not connected yet, start the server with --set "
                "'clients.NAME={profile: outside}'";
    }
    return all;
}

}  // namespace

scenario::Scenario with_acts(scenario::Scenario scenario) {
    if (!scenario.came.outside) return scenario;
    for (const StampedGuestInput& came : scenario.came.outside->inputs)
        if (came.input.fault) scenario.faults.push_back(*came.input.fault);
    return scenario;
}

std::expected<scenario::Fault, std::string> read_act(scenario::Scenario whole,
                                                     std::string_view entry) {
    // Nobody can make a real program send.
    for (scenario::Client& client : whole.clients)
        if (client.is_real()) client.producer.reset();
    auto fault = scenario::load_fault(entry, whole);
    if (!fault) return std::unexpected(sentences(fault.error(), whole));
    return *std::move(fault);
}

std::expected<scenario::Fault, std::string> read_act_for(const Run& run, std::string_view entry) {
    scenario::Scenario whole = run.judged_scenario();
    std::erase_if(whole.cluster.topics, [&](const scenario::Topic& topic) {
        return run.guests()->topics().is_deleted(topic.name);
    });
    return read_act(std::move(whole), entry);
}

std::expected<std::size_t, std::string> perform_act(Run& run, const std::string& entry) {
    auto fault = read_act_for(run, entry);
    if (!fault) return std::unexpected(fault.error());
    const std::size_t number = run.faults().size();
    run.receive({.kind = GuestInput::Kind::act,
                 .text = entry,
                 .fault = std::make_shared<const scenario::Fault>(*std::move(fault))});
    return number;
}

std::expected<scenario::Fault, std::string> read_past_act(scenario::Scenario whole,
                                                          std::string_view entry) {
    const std::vector<std::string> made = scenario::topics_made_by(entry);
    std::erase_if(whole.cluster.topics, [&](const scenario::Topic& topic) {
        return std::ranges::find(made, topic.name) != made.end();
    });
    // At that time a topic may have had fewer partitions, or more copies, than it had in the end.
    for (scenario::Topic& topic : whole.cluster.topics) {
        topic.grown = topic.partitions_max();
        topic.partitions = 1;
        topic.replication_factor = static_cast<std::int32_t>(whole.cluster.brokers.size());
    }
    return read_act(with_acts(std::move(whole)), entry);
}

}  // namespace brokerscope::sim
