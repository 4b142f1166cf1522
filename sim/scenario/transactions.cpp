#include "sim/scenario/transactions.h"

#include "sim/scenario/guarantees.h"

#include <algorithm>

namespace brokerscope::sim::scenario {

const Settings* producer_settings_of(const Client& client) {
    if (client.producer) return &client.producer->config;
    return client.consumer && !client.consumer->output.empty() ? &client.consumer->output : nullptr;
}

std::string transactional_id_of(const Client& client) {
    const Settings* settings = producer_settings_of(client);
    if (settings == nullptr) return {};
    const auto id = settings->find("transactional.id");
    if (id == settings->end() || id->second.empty()) return {};
    const bool is_instance = !client.is_real() && client.id.starts_with(client.family);
    return id->second + (is_instance ? client.id.substr(client.family.size()) : "");
}

bool has_transactions(const Scenario& scenario) {
    return std::ranges::any_of(scenario.clients, [](const Client& client) {
        return !transactional_id_of(client).empty();
    });
}

bool expects_transactions(const Scenario& scenario) {
    return std::ranges::any_of(check_table, [&](const CheckInfo& info) {
        return is_about_transactions(info.check) && asks_for(scenario.expect, info.check);
    });
}

std::int16_t default_transaction_version(core::Release release) {
    return release < core::Release{4, 0} ? 0 : 2;
}

bool uses_transaction_version_2(const Scenario& scenario, const Client& client) {
    const auto allows = [&](core::ApiKey api, std::int16_t version) {
        const auto cap = scenario.versions.find(api);
        return cap == scenario.versions.end() || cap->second >= version;
    };
    if (scenario.cluster.transaction_version < 2) return false;
    if (client.is_real()) return true;
    return client.profile.starts_with("java") && client.profile != "java-3.0" &&
           allows(core::ApiKey::produce, 12) && allows(core::ApiKey::end_txn, 5) &&
           allows(core::ApiKey::txn_offset_commit, 5);
}

bool reads_committed(const Client& client) {
    if (!client.consumer) return false;
    const ConsumerSpec& consumer = *client.consumer;
    const Settings& config = consumer.is_share ? consumer.group_config : consumer.config;
    const auto level = config.find(consumer.is_share ? "share.isolation.level" : "isolation.level");
    return level != config.end() && level->second == "read_committed";
}

}  // namespace brokerscope::sim::scenario
