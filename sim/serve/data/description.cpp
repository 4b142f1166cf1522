#include "sim/serve/data/description.h"

#include "core/base/hash.h"
#include "sim/scenario/transactions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <fstream>

namespace brokerscope::sim::data {

namespace {

using Json = nlohmann::json;

constexpr const char* data_format_key = "brokerscope.data";

std::string json_text(const Json& json, int indent) {
    return json.dump(indent, ' ', false, Json::error_handler_t::replace);
}

/// One wrong letter could turn a protection off.
std::string checksum_of(Json description) {
    description.erase("checksum");
    return fmt::format("{:016x}", core::hash64(json_text(description, -1)));
}

/// Throws if a key is missing or has another type.
Description from_format_1(const Json& stored) {
    Json brokers = Json::array();
    const Json& directories = stored.at("log.dirs");
    std::set<std::string> distinct;
    for (const std::string& id : stored.at("brokers").get<std::vector<std::string>>()) {
        Json& broker = brokers.emplace_back(Json{{"id", id}});
        const std::string list =
            fmt::format("{}", fmt::join(directories.value(id, std::vector<std::string>{}), ","));
        distinct.insert(list);
        if (!list.empty()) broker["config"]["log.dirs"] = list;
    }
    Json cluster{{"controllers", stored.at("controllers").size()},
                 {"version", stored.at("version").get<std::string>()}};
    // As a setting of the cluster, a `--set` of another value is seen as a difference.
    if (distinct.size() == 1 && !distinct.begin()->empty()) {
        cluster["config"]["log.dirs"] = *distinct.begin();
        for (Json& broker : brokers) broker.erase("config");
    }
    cluster["brokers"] = std::move(brokers);
    return {.format = 1, .cluster = std::move(cluster)};
}

Description from_checksummed_format(const Json& stored) {
    const Json& security = stored.at("security");
    return {.format = stored.at(data_format_key).get<int>(),
            .cluster = stored.at("cluster").get<Json::object_t>(),
            .security = {security.at("tls").get<std::string>(),
                         security.at("client-cert").get<std::vector<std::string>>(),
                         security.at("users").get<bool>(),
                         security.at("listeners").get<std::map<std::string, Protections>>()},
            .cluster_id = stored.value("cluster.id", std::string(Description::first_cluster_id))};
}

/// The settings of `own` that `shared` lacks, or has with another value.
Json settings_beyond(const scenario::Settings& own, const scenario::Settings& shared) {
    Json json = Json::object();
    for (const auto& [name, value] : own)
        if (const auto same = shared.find(name); same == shared.end() || same->second != value)
            json[name] = value;
    return json;
}

Json describe_brokers(const scenario::Cluster& cluster,
                      const std::vector<scenario::PortSetting>& applied) {
    Json brokers = Json::array();
    for (const scenario::Broker& broker : cluster.brokers) {
        Json& entry = brokers.emplace_back(Json{{"id", broker.id}});
        if (!broker.rack.empty()) entry["rack"] = broker.rack;
        Json own = settings_beyond(broker.config, cluster.config);
        for (const scenario::PortSetting& setting : applied)
            if (setting.broker == broker.id) own[setting.name] = setting.value.value_or("");
        if (!own.empty()) entry["config"] = std::move(own);
    }
    return brokers;
}

/// What cannot change without losing replicas or the quorum.
std::map<std::string, Json> shape_of(const scenario::Cluster& cluster) {
    std::map<std::string, Json> shape{{"controllers", cluster.controllers.size()},
                                      {"log.dirs", Json::object()}};
    for (const scenario::Broker& broker : cluster.brokers) {
        shape["brokers"].push_back(broker.id);
        if (!broker.log_dirs().empty()) shape["log.dirs"][broker.id] = broker.log_dirs();
    }
    return shape;
}

}  // namespace

std::expected<std::optional<Description>, DescriptionError> read_description(
    const std::filesystem::path& folder) {
    const std::filesystem::path file = folder / description_file;
    if (std::error_code ignored; !std::filesystem::is_regular_file(file, ignored))
        return std::nullopt;
    const auto is_shallow = [](int depth, auto, const auto&) { return depth < 8; };
    const Json stored = Json::parse(std::ifstream(file), is_shallow, false);
    try {
        const Json& format = stored.at(data_format_key);
        const bool has_checksum = stored.contains("checksum");
        if (format == 1 && !has_checksum) return from_format_1(stored);
        if ((format == 2 || format == 3) && stored.at("checksum") == checksum_of(stored))
            return from_checksummed_format(stored);
        if (format.get<int>() > Description::current_format)
            return std::unexpected(DescriptionError{fmt::format(
                "it has format {}, but this Brokerscope reads formats up to {}. Use the "
                "release that wrote it",
                format.dump(), Description::current_format)});
    } catch (const Json::exception&) {  // NOLINT(bugprone-empty-catch): it is damage, too
    }
    return std::unexpected(DescriptionError{
        fmt::format("its {} is damaged, was edited or cannot be read. Restore that file, or add "
                    "--repair and the options that created the folder",
                    description_file),
        true});
}

std::string description_text(const Description& description) {
    const StoredSecurity& security = description.security;
    Json json{{data_format_key, Description::current_format},
              {"cluster", description.cluster},
              {"cluster.id", description.cluster_id},
              {"security",
               {{"tls", security.tls_folder},
                {"client-cert", security.client_certificates},
                {"users", security.has_users},
                {"listeners", security.listeners}}}};
    json["checksum"] = checksum_of(json);
    return json_text(json, 1) + "\n";
}

Json describe_cluster(const scenario::Cluster& cluster,
                      const std::vector<scenario::PortSetting>& applied) {
    const scenario::Settings of_controllers = cluster.controller_config.value_or(cluster.config);
    scenario::Settings shared = cluster.config;
    std::erase_if(shared, [&](const auto& setting) {
        return !scenario::is_port_setting(setting.first) &&
               std::ranges::count(of_controllers, setting) == 0;
    });
    Json json{{"brokers", describe_brokers(cluster, applied)},
              {"controllers", cluster.controllers.size()},
              {"version", core::to_string(cluster.fixes.release())},
              {"config", settings_beyond(shared, {})}};
    if (!cluster.controllers.front().broker.empty())
        json["controllers"] = {{"combined", cluster.controllers.size()}};
    for (const scenario::PortSetting& setting : applied)
        if (setting.broker.empty()) json["config"][setting.name] = setting.value.value_or("");
    if (Json own = settings_beyond(cluster.config, shared); !own.empty())
        json["broker.config"] = std::move(own);
    if (Json own = settings_beyond(of_controllers, shared); !own.empty())
        json["controller.config"] = std::move(own);
    if (cluster.transaction_version <
        scenario::default_transaction_version(cluster.fixes.release()))
        json["features"]["transaction.version"] = cluster.transaction_version;
    for (std::size_t i = 0; i < core::fix_count; ++i)
        if (const auto fix = static_cast<core::Fix>(i); cluster.fixes.is_taken_out(fix))
            json["without"].push_back(core::to_string(fix));
    return json;
}

std::string cluster_mismatch(const scenario::Cluster& stored, const scenario::Cluster& wanted) {
    const std::map<std::string, Json> had = shape_of(stored);
    for (const auto& [part, value] : shape_of(wanted))
        if (had.at(part) != value)
            return fmt::format(
                "it belongs to a different cluster, with {} {} instead of {}. Start the same "
                "cluster, or use another folder",
                part, json_text(had.at(part), -1), json_text(value, -1));
    if (wanted.fixes.release() < stored.fixes.release())
        return fmt::format(
            "it has Kafka version {}, and cannot go back to {}. Omit cluster.version, or use "
            "another folder",
            core::to_string(stored.fixes.release()), core::to_string(wanted.fixes.release()));
    return {};
}

Protections lost_protections(const StoredSecurity& stored, const StoredSecurity& wanted) {
    Protections lost;
    for (const auto& [name, has] : wanted.listeners) {
        const auto same = stored.listeners.find(name);
        const auto was_required = [&](const std::string& protection) {
            if (same != stored.listeners.end()) return same->second.contains(protection);
            return std::ranges::all_of(stored.listeners, [&](const auto& listener) {
                return listener.second.contains(protection);
            });
        };
        for (const auto& [other, had] : stored.listeners)
            for (const std::string& protection : had)
                if (!has.contains(protection) && was_required(protection)) lost.insert(protection);
    }
    return lost;
}

}  // namespace brokerscope::sim::data
