#include "sim/cli/serve/security_flags.h"

#include "core/base/printable.h"
#include "sim/scenario/input/encoding.h"
#include "sim/scenario/input/input_file.h"
#include "sim/serve/security/tls_folder.h"

#include <fmt/format.h>
#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <sstream>

namespace brokerscope::sim::cli {

namespace {

/// Each takes milliseconds to hash.
constexpr std::size_t users_max = 1000;

bool add_user(const std::string& text, security::Security& security) {
    const std::size_t colon = text.find(':');
    if (colon == 0 || colon == std::string::npos || colon + 1 == text.size()) return false;
    security.passwords[text.substr(0, colon)] = text.substr(colon + 1);
    return true;
}

std::expected<void, std::string> read_users(const std::string& path, security::Security& security) {
    const auto text = read_input_file(path, std::size_t{1} << 20);
    if (!text) return std::unexpected(fmt::format("--users {}: {}", path, text.error()));
    std::istringstream lines(scenario::decode_text(*text));
    std::string line;
    for (int number = 1; std::getline(lines, line); ++number) {
        if (line.ends_with('\r')) line.pop_back();
        line.erase(0, line.find_first_not_of(" \t"));
        if (!line.empty() && !line.starts_with('#') &&
            (line.contains('\0') || !add_user(line, security)))
            return std::unexpected(
                fmt::format("{}:{}: expected NAME:PASSWORD, in UTF-8", path, number));
    }
    if (security.passwords.empty() || security.passwords.size() > users_max)
        return std::unexpected(
            fmt::format("--users {}: expected 1 to {} lines of NAME:PASSWORD", path, users_max));
    return {};
}

}  // namespace

void SecurityFlags::add_to(CLI::App& command) {
    const auto add_list = [&](const char* name, std::vector<std::string>& into,
                              const std::string& help) {
        command.add_option(name, into, help + " (repeatable)")->allow_extra_args(false);
    };
    // An unset shell variable must not turn security off.
    const auto is_given = [](const std::string& path) {
        return path.empty() ? "expected a path" : "";
    };
    command
        .add_option("--tls", tls,
                    "Require TLS, with the certificates in this folder; missing ones are created")
        ->check(is_given);
    add_list("--client-cert", clients, "Require client certificates, and create one for this name");
    add_list("--user", users, "Require SASL, with PLAIN or SCRAM, and add this user");
    command
        .add_option("--users", users_file, "The same as --user, from a file with one user per line")
        ->check(is_given);
    command.add_flag("--acls", has_acls, "Enforce ACLs");
    add_list("--super-user", super_users, "A user to whom ACLs do not apply");
}

void SecurityFlags::add_settings(ScenarioChoice& choice) const {
    if (!has_acls) return;
    choice.sets.emplace_back(R"(cluster.config."authorizer.class.name"=)"
                             "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    std::string names;
    for (const std::string& name : super_users)
        names += (name.starts_with("User:") ? ";" : ";User:") + name;
    if (!names.empty())
        choice.sets.push_back(R"(cluster.config."super.users"=)" +
                              nlohmann::json(names.substr(1))
                                  .dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
}

void SecurityFlags::describe(ListenerFlags& ports) const {
    ports.has_tls |= !tls.empty();
    ports.has_users |= !users.empty() || !users_file.empty();
    ports.has_client_certificates |= !clients.empty();
    ports.asks_for_client_certificates |= !clients.empty();
    ports.asks_for_acls |= has_acls;
}

std::expected<void, std::string> SecurityFlags::check() const {
    if (!super_users.empty() && !has_acls) return std::unexpected("--super-user needs --acls");
    if (!clients.empty() && tls.empty()) return std::unexpected("--client-cert needs --tls FOLDER");
    return {};
}

std::expected<security::Security, std::string> SecurityFlags::open(
    const std::vector<std::string>& hosts) const {
    if (const auto usable = check(); !usable) return std::unexpected(usable.error());
    security::Security security;
    if (!users_file.empty())
        if (const auto read = read_users(users_file, security); !read)
            return std::unexpected(read.error());
    for (const std::string& user : users)
        if (!add_user(user, security)) return std::unexpected("--user: expected NAME:PASSWORD");
    if (tls.empty()) return security;
    const auto context = security::open_tls_folder({tls, hosts, clients});
    if (!context) return std::unexpected(fmt::format("--tls {}: {}", tls, context.error()));
    std::error_code ignored;
    security.tls = *context;
    security.tls_folder = std::filesystem::canonical(tls, ignored).generic_string();
    return security;
}

std::string SecurityFlags::client_settings(const security::Security& security,
                                           const security::PortRules& rules) const {
    if (rules.is_plaintext()) return {};
    std::string both = "security.protocol=" + rules.protocol() + "\n";
    std::string java = "# Java\n";
    std::string librdkafka = "# librdkafka\n";
    const std::string folder = core::printable(security.tls_folder);
    if (rules.needs_tls) {
        java += fmt::format(
            "ssl.truststore.type=PKCS12\nssl.truststore.location={}/truststore.p12\n", folder);
        librdkafka += fmt::format("ssl.ca.location={}/ca.pem\n", folder);
    }
    if (rules.needs_tls && !clients.empty()) {
        const std::string file = fmt::format("{}/client-{}.pem", folder, clients.front());
        java += fmt::format("ssl.keystore.type=PEM\nssl.keystore.location={}\n", file);
        librdkafka += fmt::format("ssl.certificate.location={0}\nssl.key.location={0}\n", file);
    }
    if (rules.needs_sasl) {
        const std::string user = security.passwords.empty()
                                     ? "NAME"
                                     : core::printable(security.passwords.begin()->first);
        const std::string mechanism = std::ranges::max(rules.mechanisms);  // the strongest
        both += "sasl.mechanism=" + mechanism + "\n";
        java += fmt::format(
            "sasl.jaas.config=org.apache.kafka.common.security.{}LoginModule required "
            "username=\"{}\" password=\"PASSWORD\";\n",
            mechanism == "PLAIN" ? "plain.Plain" : "scram.Scram", user);
        librdkafka += fmt::format("sasl.username={}\nsasl.password=PASSWORD\n", user);
    }
    return both + java + librdkafka;
}

}  // namespace brokerscope::sim::cli
