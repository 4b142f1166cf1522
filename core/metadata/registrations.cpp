#include "core/metadata/registrations.h"

#include <fmt/format.h>

namespace brokerscope::core {

Replicas without(const Replicas& replicas, BrokerId broker) {
    Replicas rest;
    rest.reserve(replicas.size());
    for (const BrokerId replica : replicas)
        if (replica != broker) rest.push_back(replica);
    return rest;
}

Replicas without_all(Replicas replicas, const Replicas& brokers) {
    std::erase_if(replicas, [&](BrokerId replica) { return contains(brokers, replica); });
    return replicas;
}

std::string to_string(const Replicas& replicas) {
    std::string text = "[";
    for (const BrokerId replica : replicas) {
        if (text.size() > 1) text += ", ";
        text += fmt::format("{}", replica.value);
    }
    return text + "]";
}

const Endpoint* BrokerRegistration::endpoint(std::string_view name) const {
    for (const Listener& listener : listeners)
        if (listener.name == name) return &listener.endpoint;
    return nullptr;
}

bool BrokerRegistration::has_online(const Uuid& log_dir) const {
    return log_dir.is_zero() || log_dirs.empty() ||
           std::ranges::find(log_dirs, log_dir) != log_dirs.end();
}

Uuid PartitionRegistration::directory(BrokerId replica) const {
    const auto place = std::ranges::find(replicas, replica);
    if (directories.empty() || place == replicas.end()) return {};
    return directories.at(static_cast<std::size_t>(place - replicas.begin()));
}

}  // namespace brokerscope::core
