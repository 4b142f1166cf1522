#include "sim/run/guests/guests.h"

#include "core/broker/broker.h"
#include "sim/judge/guarantee/promises_to_programs.h"
#include "sim/run/process_of.h"
#include "sim/run/topic_ids.h"
#include "sim/scenario/format/forms.h"
#include "sim/world/guest/guest.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace trace = core::trace;

std::string program_name(std::string_view client_id) {
    constexpr std::size_t name_bytes_max = 100;
    std::string name(client_id.substr(0, name_bytes_max));
    std::ranges::replace_if(
        name, [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7f'; }, '?');
    if (name.empty()) return "client";
    // Reports and recordings hold UTF-8 alone.
    using nlohmann::json;
    return json::parse(json(name).dump(-1, ' ', false, json::error_handler_t::replace))
        .get<std::string>();
}

scenario::Client& part_of_program(scenario::Scenario& scenario, const std::string& name) {
    const auto known = std::ranges::find(scenario.clients, name, &scenario::Client::id);
    if (known != scenario.clients.end()) return *known;
    return scenario.clients.emplace_back(scenario::Client{
        .id = name, .family = name, .profile = std::string(scenario::Client::joined)});
}

class Guests::Nobody final : public GuestCarrier {
public:
    void on_answer(GuestLink, const core::SharedBytes&) override {}
    void on_gone(GuestLink) override {}
};

Guests::Guests(World& world, const scenario::Scenario& scenario, GuestCarrier* carrier,
               std::function<void(trace::Name, const std::string&)> on_reader)
    : world_(world),
      scenario_(scenario),
      nobody_(std::make_unique<Nobody>()),
      carrier_(carrier == nullptr ? *nobody_ : *carrier),
      on_reader_(std::move(on_reader)),
      topics_(scenario, world.names()) {
    for (const scenario::Client& client : scenario.clients) {
        if (client.profile != scenario::Client::outside) continue;
        auto& expected = programs_[client.id] = std::make_unique<Program>();
        expected->name = client.id;
        add_node(*expected);
    }
}

Guests::~Guests() = default;

Guests::Program& Guests::program(const std::string& client_id) {
    std::unique_ptr<Program>& known = programs_[client_id];
    if (known) return *known;
    known = std::make_unique<Program>();
    Program& fresh = *known;
    fresh.name = program_name(client_id);
    while (world_.find(fresh.name) || scenario::is_reserved_name(fresh.name))
        fresh.name += " (outside)";
    add_node(fresh);
    return fresh;
}

bool Guests::is_listening(std::size_t broker) const {
    const NodeId node = world_.node(scenario_.cluster.brokers.at(broker).id);
    const auto* process = process_of<core::Broker>(world_, node);
    return process != nullptr && process->is_serving();
}

void Guests::add_node(Program& fresh) {
    fresh.memory.look_up_topic = [this](const core::Uuid& id) {
        return topic_with_id(world_, scenario_.cluster, id);
    };
    fresh.memory.on_group = [this, &fresh](const std::string& group) {
        on_reader_(world_.names().intern(fresh.name), group);
    };
    fresh.memory.on_second_group = [this, &fresh](const std::string& group) {
        advice_.push_back(
            fmt::format("{} consumes in the groups {} and {}, but the checks treat it as one "
                        "consumer. Give each consumer its own client.id.",
                        fresh.name, program_name(fresh.memory.group), program_name(group)));
    };
    const Outside* outside = scenario_.came.outside.get();
    const scenario::Scenario& declared = outside && outside->before ? *outside->before : scenario_;
    for (const scenario::Topic& topic : declared.cluster.topics)
        fresh.memory.declared_topics.push_back(topic.name);
    fresh.node = world_.add_node({.name = fresh.name, .make = [this, &fresh](core::Env& env) {
                                      return std::make_unique<Guest>(env, fresh.memory, carrier_);
                                  }});
    on_reader_(world_.names().intern(fresh.name), "");
}

void Guests::receive(const GuestInput& input) {
    switch (input.kind) {
        case GuestInput::Kind::open: open(input); return;
        case GuestInput::Kind::frame:
            if (const auto at = links_.find(input.link); at != links_.end())
                world_.call(at->second->node,
                            [link = input.link, frame = input.frame](core::Handler& handler) {
                                as<Guest>(handler).send(link, frame);
                            });
            return;
        case GuestInput::Kind::close: close(input.link); return;
        case GuestInput::Kind::act: return;
        case GuestInput::Kind::clock: world_.forward_wall_clocks(input.gain); return;
        case GuestInput::Kind::end: send_away(); return;
    }
}

void Guests::open(const GuestInput& input) {
    Program& who = program(input.program);
    has_had_client_ |= input.program != own_client_id;
    if (has_ended_ || who.is_down || input.broker >= scenario_.cluster.brokers.size()) {
        carrier_.on_gone(input.link);
        return;
    }
    if (!world_.has_process(who.node)) world_.start(who.node);
    links_[input.link] = &who;
    who.links.insert(input.link);
    const core::Endpoint broker{scenario_.cluster.brokers[input.broker].id,
                                outside_port + static_cast<std::int32_t>(input.listener)};
    world_.call(who.node, [link = input.link, broker](core::Handler& handler) {
        as<Guest>(handler).open(link, broker);
    });
}

void Guests::close(GuestLink link) {
    const auto at = links_.find(link);
    if (at == links_.end()) return;
    Program& who = *at->second;
    world_.call(who.node, [link](core::Handler& handler) { as<Guest>(handler).close(link); });
    who.links.erase(link);
    links_.erase(at);
}

void Guests::send_away() {
    has_ended_ = true;
    for (const auto& [client_id, who] : programs_)
        if (world_.has_process(who->node)) world_.shutdown(who->node);
}

void Guests::on_event(const trace::Event& event) {
    topics_.on_event(event);
    if (const auto* appended = std::get_if<trace::BatchAppended>(&event.payload)) {
        if (appended->role == trace::Role::leader) written_.push_back(appended->content);
    } else if (const auto* recompressed = std::get_if<trace::BatchRecompressed>(&event.payload)) {
        written_.push_back(recompressed->content);
    }
    if (is_history_limited_) written_.clear();
    const bool is_struck = std::holds_alternative<trace::NodeCrashed>(event.payload);
    const bool is_back = std::holds_alternative<trace::NodeStarted>(event.payload);
    if (!is_struck && !is_back) return;
    for (const auto& [client_id, who] : programs_) {
        if (world_.names().text(event.node) != who->name) continue;
        who->is_down = is_struck;
        if (is_back) return;
        for (const GuestLink link : std::exchange(who->links, {})) {
            links_.erase(link);
            carrier_.on_gone(link);
        }
    }
}

/// The value of `possible_retries_setting`. A retry of what was never written is no duplicate.
std::string Guests::possible_retries(const Program& who) const {
    std::vector<trace::ContentHash> written;
    std::string pairs;
    for (const auto& [number, record] : who.memory.batches.unconfirmed().all()) {
        if (record.possible_retry == 0) continue;
        if (written.empty()) std::ranges::sort(written = written_);
        if (is_history_limited_ ||
            std::ranges::any_of(record.batches, [&](trace::ContentHash batch) {
                return std::ranges::binary_search(written, batch);
            }))
            pairs +=
                fmt::format("{}{} {}", pairs.empty() ? "" : " ", number, record.possible_retry);
    }
    for (const auto& [first, again] : who.memory.batches.repeated())
        pairs += fmt::format("{}{} {}", pairs.empty() ? "" : " ", first, again);
    return pairs;
}

void Guests::add_to(scenario::Scenario& scenario) const {
    topics_.add_to(scenario);
    scenario.came.nobody_connected = scenario_.came.outside && !has_had_client_;
    for (const auto& [client_id, who] : programs_) {
        scenario::Client& client = part_of_program(scenario, who->name);
        scenario.came.producers_share_a_name |= who->memory.has_several_producers;
        if (const auto acks = who->memory.acks) {
            client.producer.emplace();
            client.producer->config["acks"] = *acks < 0 ? "all" : std::to_string(*acks);
            client.producer->config["enable.idempotence"] =
                who->memory.is_idempotent ? "true" : "false";
            if (std::string pairs = possible_retries(*who); !pairs.empty())
                client.producer->config[std::string(possible_retries_setting)] = std::move(pairs);
        }
        if (const auto& id = who->memory.transactional_id) {
            if (!client.producer) client.producer.emplace();
            client.producer->config["transactional.id"] = program_name(*id);
            if (const std::int32_t timeout = who->memory.transaction_timeout_ms; timeout > 0)
                client.producer->config["transaction.timeout.ms"] = std::to_string(timeout);
        }
        if (!who->memory.read_topics.empty()) {
            client.consumer.emplace().is_share = who->memory.is_share;
            if (!who->memory.group.empty()) client.consumer->config["group.id"] = who->memory.group;
            if (!who->memory.reads_uncommitted && !who->memory.is_share)
                client.consumer->config["isolation.level"] = "read_committed";
            for (const trace::Name topic : who->memory.read_topics)
                if (scenario.topic(world_.names().text(topic)) != nullptr)
                    client.consumer->subscribe.emplace_back(world_.names().text(topic));
        }
    }
}

std::string Guests::name_at(GuestLink link) const {
    const auto at = links_.find(link);
    return at == links_.end() ? "" : at->second->name;
}

std::vector<std::string> Guests::present() const {
    std::vector<std::string> names;
    for (const auto& [client_id, who] : programs_)
        if (!who->links.empty()) names.push_back(who->name);
    return names;
}

}  // namespace brokerscope::sim
