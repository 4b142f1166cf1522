#include "sim/cli/serve/serve_setup.h"

#include "core/base/printable.h"
#include "sim/serve/data/data_folder.h"
#include "sim/serve/data/description.h"
#include "sim/serve/security/credentials.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <limits>

namespace brokerscope::sim::cli {

namespace {

using Json = nlohmann::json;

/// The replication settings that suit so many brokers.
std::pair<std::size_t, std::size_t> replicas_and_min_isr(std::size_t brokers) {
    return {std::min<std::size_t>(brokers, 3), brokers < 3 ? 1 : 2};
}

/// Healthy brokers that create topics automatically: what most people test against. The replication
/// settings suit `brokers`, which `--set` may have changed.
std::string plain_cluster(std::size_t brokers) {
    const auto [replicas, min_isr] = replicas_and_min_isr(brokers);
    return fmt::format(R"(scenario: cluster
title: {}
cluster:
  brokers: 3
  config: {{default.replication.factor: {}, min.insync.replicas: {}}}
  cpu: {{per.request: 0, per.KiB: 0}}
  network: {{latency: 1us, bandwidth: 100GB/s}}
clients: {{}}
expect: {{}}
)",
                       brokers == 3 ? "Three healthy brokers" : "A healthy cluster", replicas,
                       min_isr);
}

/// The same with a data folder's nodes and settings.
std::string stored_cluster(const data::Description& stored) {
    Json cluster = stored.cluster;
    if (stored.format == 1) {
        const auto [replicas, min_isr] = replicas_and_min_isr(cluster["brokers"].size());
        cluster["config"]["default.replication.factor"] = replicas;
        cluster["config"]["min.insync.replicas"] = min_isr;
        // This format has no settings, and Kafka's defaults may delete what its owner meant to
        // keep. Of the names for the retention time, every other one overrides this one.
        cluster["config"]["log.retention.hours"] = -1;
        for (const char* lifetime : {"offsets.retention.minutes", "transactional.id.expiration.ms"})
            cluster["config"][lifetime] = std::numeric_limits<std::int32_t>::max();
    }
    cluster["cpu"] = {{"per.request", 0}, {"per.KiB", 0}};
    cluster["network"] = {{"latency", "1us"}, {"bandwidth", "100GB/s"}};
    return Json{{"scenario", "cluster"},
                {"title", "A stored cluster"},
                {"cluster", std::move(cluster)},
                {"clients", Json::object()},
                {"expect", Json::object()}}
        .dump(1, ' ', false, Json::error_handler_t::replace);
}

std::string set_of_setting(const std::string& name, const Json& value) {
    return fmt::format(R"(cluster.config."{}"={})", name,
                       value.dump(-1, ' ', false, Json::error_handler_t::replace));
}

/// The protection that a stored setting serves; empty if none.
std::string_view protection_of(std::string_view setting) {
    if (setting.ends_with("ssl.client.auth")) return "client-cert";
    if (setting.ends_with("sasl.enabled.mechanisms")) return "sasl";
    const bool is_for_acls = setting == "authorizer.class.name" || setting == "super.users" ||
                             setting == "allow.everyone.if.no.acl.found";
    return is_for_acls ? "acls" : "";
}

data::Protections protections_of(const ServedListener& listener, const scenario::Cluster& cluster) {
    data::Protections all{"tls", "client-cert", "sasl", "acls", "deny-by-default"};
    for (const ListenerPort& port : listener.ports) {
        if (!port.rules.needs_tls) all.erase("tls");
        if (port.rules.client_auth != security::ClientAuth::required) all.erase("client-cert");
        if (!port.rules.needs_sasl) all.erase("sasl");
    }
    for (const scenario::Broker& broker : cluster.brokers) {
        const auto value = [&](std::string_view name) {
            return broker.config.contains(name) ? broker.config.find(name)->second : "";
        };
        if (value("authorizer.class.name").empty()) all.erase("acls");
        if (!all.contains("acls") || value("allow.everyone.if.no.acl.found") == "true")
            all.erase("deny-by-default");
    }
    return all;
}

/// A folder without a description of its security still has its users and ACLs. Only `--user` gave
/// a user 16-byte salts for both mechanisms, and an ACL needs an authorizer.
data::StoredSecurity security_shown_by(const core::MetadataImage& metadata, int format) {
    data::Protections shown;
    if (!metadata.acls().empty()) shown.insert("acls");
    for (const auto& [user, credentials] : metadata.scram_credentials())
        if (format != 1 ||
            (credentials.size() == 2 && std::ranges::all_of(credentials, [](const auto& one) {
                 return one.second.salt.size() == 16;
             })))
            shown.insert("sasl");
    return {.listeners = {{"", shown}}};
}

/// As in Kafka, it does not start with a dash, which a tool would take for an option.
std::string new_cluster_id() {
    core::Uuid id;
    std::ranges::copy(security::random_bytes(id.bytes.size()), id.bytes.begin());
    id.bytes.front() &= 0x7f;
    return core::to_string(id);
}

/// Each step prints its errors, and returns false after one.
class ServerSetter {
public:
    ServerSetter(const Common& common, ClusterFlags& flags) : common_(common), flags_(flags) {}

    std::optional<ServeSetup> run() {
        flags_.security.describe(flags_.ports);
        const bool is_done = read_stored() && load() && check_cluster() && plan_ports() &&
                             (flags_.data.empty() || open_data()) && open_security();
        if (!is_done) return std::nullopt;
        setup_.loaded.scenario = std::move(served_.scenario);
        setup_.server.gateway.listeners = std::move(plan_.listeners);
        return std::move(setup_);
    }

private:
    static bool fail(std::string_view error) {
        complain(fmt::format("brokerscope: {}", error));
        return false;
    }
    /// The loader knows an `--override` only as the `--set` that it has become.
    void print_remark(std::string line) const {
        for (const std::string& one : flags_.overrides)
            if (const std::string set =
                    fmt::format(R"(--set cluster.config."{}":)", one.substr(0, one.find('=')));
                line.starts_with(set))
                line.replace(0, line.find(' ', set.size()), "--override:");
        complain(core::printable(line));
    }
    bool fail_on_data(std::string_view error) const {
        return fail(fmt::format("--data {}: {}.", flags_.data, error));
    }
    bool is_dropped(std::string_view protection) const {
        return std::ranges::count(flags_.dropped, protection) > 0 ||
               (protection == "client-cert" && is_dropped("tls")) ||
               (protection == "deny-by-default" && is_dropped("acls"));
    }
    std::string description_path() const {
        return (std::filesystem::path(flags_.data) / data::description_file).generic_string();
    }

    bool read_stored() {
        if (flags_.data.empty()) return true;
        auto stored = data::read_description(flags_.data);
        if (!stored)
            return (stored.error().is_damage && flags_.may_repair) ||
                   fail_on_data(stored.error().message);
        stored_ = *std::move(stored);
        if (!stored_) return true;
        drop_settings(stored_->cluster);
        for (Json& broker : stored_->cluster["brokers"]) drop_settings(broker);
        return inherit_flags(*stored_);
    }

    void drop_settings(Json& owner) const {
        if (!owner.contains("config")) return;
        std::erase_if(owner["config"].get_ref<Json::object_t&>(), [&](const auto& setting) {
            return is_dropped(protection_of(setting.first));
        });
    }

    bool inherit_flags(const data::Description& description) {
        const data::StoredSecurity& stored = description.security;
        SecurityFlags& security = flags_.security;
        flags_.ports.has_users |= stored.has_users && !is_dropped("sasl");
        security.has_acls |=
            !security.super_users.empty() &&
            description.cluster.contains("/config/authorizer.class.name"_json_pointer);
        if (security.clients.empty() && !is_dropped("client-cert"))
            security.clients = stored.client_certificates;
        if (!security.tls.empty() || stored.tls_folder.empty() || is_dropped("tls")) return true;
        std::error_code error;
        security.tls =
            std::filesystem::weakly_canonical(flags_.data + '/' + stored.tls_folder, error)
                .generic_string();
        inherits_tls_ = true;
        // New certificates would lock out every client.
        return std::filesystem::exists(security.tls + "/server.pem", error) ||
               fail_on_data(
                   fmt::format("it requires TLS, but {} has no server.pem. Give the folder "
                               "with --tls, or add --drop-security tls",
                               security.tls));
    }

    bool load_text() {
        const ScenarioChoice& choice = flags_.choice;
        auto loaded = scenario::load_to_serve(setup_.loaded.text, source_,
                                              {choice.variant, choice.sets, choice.seed});
        if (!loaded) {
            for (const std::string& line : loaded.error().lines()) print_remark(line);
            return false;
        }
        served_ = *std::move(loaded);
        return true;
    }

    bool load() {
        flags_.security.add_settings(flags_.choice);
        for (const std::string& one : flags_.overrides) {
            const std::size_t equals = one.find('=');
            if (equals == 0 || equals == std::string::npos || one.find('"') < equals)
                return fail("--override: expected NAME=VALUE, such as num.partitions=3");
            flags_.choice.sets.push_back(
                set_of_setting(one.substr(0, equals), one.substr(equals + 1)));
        }
        if (!(flags_.choice.name.empty() ? load_default() : load_file())) return false;
        if (!common_.quiet || !flags_.choice.name.empty())
            for (const std::string& remark : served_.scenario.remarks.lines)
                if (!flags_.choice.name.empty() || !remark.starts_with(source_))
                    print_remark(remark);
        return true;
    }

    bool load_default() {
        setup_.loaded.path = "cluster";
        source_ = stored_ ? description_path() : "the default cluster";
        setup_.loaded.text = stored_ ? stored_cluster(*stored_) : plain_cluster(1);
        if (!load_text()) return false;
        const std::size_t brokers = served_.scenario.cluster.brokers.size();
        if (stored_ || brokers == 1) return true;
        setup_.loaded.text = plain_cluster(brokers);
        return load_text();
    }

    /// Where the scenario says nothing of the version or of security, the data folder's apply.
    bool load_file() {
        auto file = read_chosen_scenario(flags_.choice);
        if (!file) return false;
        setup_.loaded = *std::move(file);
        source_ = setup_.loaded.path;
        if (!load_text()) return false;
        if (!stored_) return true;
        std::vector<std::string>& sets = flags_.choice.sets;
        if (!served_.states_version)
            sets.push_back("cluster.version=" + stored_->cluster["version"].dump());
        for (const auto& setting : stored_->cluster["config"].items())
            if (scenario::is_port_setting(setting.key()) &&
                std::ranges::none_of(served_.port_settings, [&](const scenario::PortSetting& own) {
                    return own.name == setting.key() && own.broker.empty() && !own.is_included;
                }))
                sets.push_back(set_of_setting(setting.key(), setting.value()));
        return load_text();
    }

    bool check_cluster() const {
        if (!stored_) return true;
        const auto stored = scenario::load(stored_cluster(*stored_), description_path());
        if (!stored) return fail(core::printable(stored.error().lines().front()));
        const std::string mismatch =
            data::cluster_mismatch(stored->cluster, served_.scenario.cluster);
        return mismatch.empty() || fail_on_data(mismatch);
    }

    bool plan_ports() {
        ListenerFlags& ports = flags_.ports;
        const SecurityFlags& security = flags_.security;
        constexpr std::size_t host_bytes_max = 253;
        if (std::ranges::count(ports.advertise, ':') == 1 || ports.advertise.contains('/') ||
            ports.advertise.size() > host_bytes_max)
            return fail(
                fmt::format("--advertise {}: expected a host name or an IP address, without a "
                            "port. For another "
                            "port or several names, set advertised.listeners with --override",
                            core::printable(ports.advertise)));
        if (const auto usable = security.check(); !usable) return fail(usable.error());
        const bool names_users = !security.users.empty() || !security.users_file.empty();
        // The data folder may have added these.
        ports.has_tls = !security.tls.empty();
        ports.has_client_certificates = !security.clients.empty();
        auto plan = plan_listeners(served_.scenario.cluster, served_.port_settings, ports);
        if (!plan) {
            for (const std::string& line : plan.error()) print_remark(line);
            return false;
        }
        plan_ = *std::move(plan);
        for (const std::string& note : plan_.notes) print_remark(note);
        if (ports.has_tls && !inherits_tls_ && !uses(&security::PortRules::needs_tls))
            return fail("--tls: no listener has the protocol SSL or SASL_SSL");
        if (names_users && !uses(&security::PortRules::needs_sasl))
            return fail("--user: no listener has the protocol SASL_PLAINTEXT or SASL_SSL");
        return true;
    }

    bool uses(bool security::PortRules::* rule) const { return has_port(plan_.listeners, rule); }

    data::StoredSecurity wanted_security() const {
        data::StoredSecurity wanted{.has_users = uses(&security::PortRules::needs_sasl)};
        if (uses(&security::PortRules::needs_tls)) {
            namespace fs = std::filesystem;
            std::error_code ignored;
            wanted.tls_folder = fs::proximate(fs::absolute(flags_.security.tls, ignored),
                                              fs::absolute(flags_.data, ignored), ignored)
                                    .generic_string();
            wanted.client_certificates = flags_.security.clients;
        }
        for (const ServedListener& listener : plan_.listeners)
            wanted.listeners[listener.name] = protections_of(listener, served_.scenario.cluster);
        return wanted;
    }

    bool check_security(const data::StoredSecurity& stored,
                        const data::StoredSecurity& wanted) const {
        data::Protections lost = data::lost_protections(stored, wanted);
        if (!stored.tls_folder.empty() && wanted.tls_folder.empty()) lost.insert("tls");
        if (stored.has_users && !wanted.has_users) lost.insert("sasl");
        if (lost.contains("acls")) lost.erase("deny-by-default");
        std::erase_if(lost, [&](const std::string& protection) { return is_dropped(protection); });
        return lost.empty() ||
               fail_on_data(fmt::format(
                   "it was served with {0}, and this start would be less secure. Give the options "
                   "that it had, or add --drop-security {1}",
                   fmt::join(lost, " and "), fmt::join(lost, ",")));
    }

    bool open_data() {
        const scenario::Cluster& cluster = served_.scenario.cluster;
        const data::Description wanted{
            .cluster = data::describe_cluster(cluster, plan_.applied),
            .security = wanted_security(),
            .cluster_id = stored_ ? stored_->cluster_id : new_cluster_id()};
        const int format = stored_ ? stored_->format : 0;
        if (stored_ && format > 1 && !check_security(stored_->security, wanted.security))
            return false;
        const auto folder = inspect_data(format, wanted);
        if (!folder) return fail(folder.error());
        if (format <= 1 &&
            !check_security(security_shown_by((*folder)->inspection().metadata, format),
                            wanted.security))
            return false;
        if (!check_security({.listeners = {{"", (*folder)->last_protections()}}}, wanted.security))
            return false;
        setup_.server.data = *folder;
        setup_.server.on_data_change = report_problem;
        if (stored_ && stored_->cluster["version"] != wanted.cluster["version"] && !common_.quiet)
            report_problem(fmt::format("--data {}: upgrading from Kafka {} to {}", flags_.data,
                                       stored_->cluster["version"].get<std::string>(),
                                       core::to_string(cluster.fixes.release())));
        return true;
    }

    std::expected<std::shared_ptr<DataFolder>, std::string> inspect_data(
        int format, data::Description description) const {
        Progress progress(common_, "checking " + flags_.data);
        return DataFolder::open(
            {.path = flags_.data,
             .stored_format = format,
             .description = std::move(description),
             .may_repair = flags_.may_repair,
             .halt =
                 [](const std::string& error) {
                     report_problem(fmt::format(
                         "--data: {}. The server has stopped, and has acknowledged nothing that it "
                         "could not write. Fix the cause, and start it again.",
                         error));
                     std::_Exit(exit_not_as_expected);
                 },
             .on_progress =
                 [&progress](std::int64_t bytes) {
                     progress.show(0, fmt::format("{} MB", bytes / 1'000'000));
                     return !was_interrupted();
                 }},
            served_.scenario.cluster);
    }

    /// Last, because it creates certificates.
    bool open_security() {
        std::vector<std::string> hosts;
        for (const ServedListener& listener : plan_.listeners)
            for (const ListenerPort& port : listener.ports)
                if (port.rules.needs_tls && std::ranges::count(hosts, port.advertised.host) == 0)
                    hosts.push_back(port.advertised.host);
        SecurityFlags used = flags_.security;
        if (hosts.empty()) {
            used.tls.clear();
            used.clients.clear();
        }
        auto security = used.open(hosts);
        if (!security) return fail(core::printable(security.error()));
        setup_.server.gateway.security = *std::move(security);
        return true;
    }

    const Common& common_;
    ClusterFlags& flags_;
    std::optional<data::Description> stored_;
    bool inherits_tls_ = false;
    std::string source_;  ///< the name of the scenario in messages
    scenario::ServedScenario served_;
    ListenerPlan plan_;
    ServeSetup setup_;
};

}  // namespace

void ClusterFlags::add_to(CLI::App& command) {
    choice.add_to(command);
    command.get_option("SCENARIO")->required(false);
    command.add_option("--override", overrides, "A broker setting, such as listeners (repeatable)")
        ->allow_extra_args(false);
    command.add_option(
        "--port", ports.port,
        "Port of the first broker; the others use the following ports (default: any free ports)");
    const auto is_given = [](const std::string& text) {
        return text.empty() ? "expected a value" : "";
    };
    command.add_option("--address", ports.address, "IP address to listen on (default: 127.0.0.1)")
        ->check(is_given);
    command.add_option("--advertise", ports.advertise,
                       "Host name to advertise to clients (default: the listen address)");
    CLI::Option* folder =
        command
            .add_option("--data", data,
                        "Keep the cluster's data in this folder, and continue from it")
            ->check(
                [](const std::string& path) { return path.empty() ? "expected a folder" : ""; });
    command
        .add_flag("--repair", may_repair,
                  "Start although acknowledged data is missing, and set the damaged files aside")
        ->needs(folder);
    security.add_to(command);
    command
        .add_option("--drop-security", dropped, "Serve the data folder without these protections")
        ->delimiter(',')
        ->allow_extra_args(false)
        ->check(CLI::IsMember({"tls", "client-cert", "sasl", "acls", "deny-by-default"}))
        ->needs(folder);
}

std::optional<ServeSetup> set_up_server(const Common& common, ClusterFlags& flags) {
    return ServerSetter(common, flags).run();
}

}  // namespace brokerscope::sim::cli
