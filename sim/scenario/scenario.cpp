#include "sim/scenario/scenario.h"

#include "core/base/int128.h"
#include "core/config/broker_config.h"

namespace brokerscope::sim::scenario {

Scenario::Scenario() = default;
Scenario::Scenario(const Scenario&) = default;
Scenario::Scenario(Scenario&&) noexcept = default;
Scenario& Scenario::operator=(const Scenario&) = default;
Scenario& Scenario::operator=(Scenario&&) noexcept = default;
Scenario::~Scenario() = default;
bool operator==(const Scenario&, const Scenario&) = default;

std::vector<std::string> Broker::log_dirs() const {
    const auto written = config.find("log.dirs");
    if (written == config.end()) return {};
    core::BrokerConfig parsed;
    if (!parsed.apply("log.dirs", written->second) || parsed.log_dirs.size() < 2) return {};
    return std::move(parsed.log_dirs);
}

bool Comparison::holds(std::int64_t found, std::int64_t sent) const {
    // A share is compared without dividing: found / sent <= value / 100.
    const core::Int128 left =
        unit == Unit::percent ? core::Int128{found} * 100 : core::Int128{found};
    const core::Int128 right =
        unit == Unit::percent ? core::Int128{value} * sent : core::Int128{value};
    switch (relation) {
        case Relation::equal: return left == right;
        case Relation::less: return left < right;
        case Relation::at_most: return left <= right;
        case Relation::more: return left > right;
        case Relation::at_least: return left >= right;
    }
    UNREACHABLE("a relation that is none");
}

std::string_view name_of(const Action& action) {
    return std::visit([](const auto& what) { return what.word; }, action.what);
}

std::string name_of(const Fault& fault, std::size_t index) {
    return fault.id.empty() ? "fault-" + std::to_string(index + 1) : fault.id;
}

std::string ConsumerSpec::group() const {
    const auto id = config.find("group.id");
    return id == config.end() ? std::string() : id->second;
}

const Topic* Scenario::topic(std::string_view name) const {
    for (const Topic& topic : cluster.topics)
        if (topic.name == name) return &topic;
    return nullptr;
}

const Client* Scenario::client(std::string_view wanted) const {
    for (const Client& client : clients)
        if (client.id == wanted) return &client;
    return nullptr;
}

bool Scenario::is_real(std::string_view node) const {
    const Client* known = client(node);
    return known != nullptr && known->is_real();
}

const Service* Scenario::service(std::string_view wanted) const {
    for (const Service& service : services)
        if (service.id == wanted) return &service;
    return nullptr;
}

const Fault* Scenario::fault(std::int32_t number, std::span<const Fault> edits) const {
    auto place = static_cast<std::size_t>(number);
    for (const std::span<const Fault> part : {std::span(faults), std::span(came.acts), edits}) {
        if (place < part.size()) return &part[place];
        place -= part.size();
    }
    return nullptr;
}

std::string Scenario::node_called(std::string_view name) const {
    constexpr std::string_view first = "-1";
    // A broker's ID stands for its name.
    if (!name.empty() && name.front() <= '9' && client(name) == nullptr && service(name) == nullptr)
        for (const Broker& broker : cluster.brokers)
            if (std::to_string(broker.node_id.value) == name) return broker.id;
    if (!name.ends_with(first) || client(name) != nullptr) return std::string(name);
    const std::string_view family = name.substr(0, name.size() - first.size());
    const bool has_second = client(std::string(family) + "-2") != nullptr;
    return std::string(client(family) != nullptr && has_second ? family : name);
}

std::size_t Cluster::initial_brokers() const {
    return brokers.size() -
           static_cast<std::size_t>(std::ranges::count_if(brokers, &Broker::joins_later));
}

std::vector<std::string> Scenario::node_ids() const {
    std::vector<std::string> ids;
    for (const Controller& controller : cluster.controllers) ids.push_back(controller.id);
    for (const Broker& broker : cluster.brokers) ids.push_back(broker.id);
    for (const Client& client : clients) ids.push_back(client.id);
    for (const Service& service : services) ids.push_back(service.id);
    return ids;
}

}  // namespace brokerscope::sim::scenario
