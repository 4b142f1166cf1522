#include "sim/serve/users.h"

#include "core/broker/broker.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/message.h"
#include "core/protocol/security/alter_user_scram_credentials.h"
#include "sim/run/process_of.h"
#include "sim/serve/security/base64.h"
#include "sim/serve/server.h"

namespace brokerscope::sim {

namespace {

/// Kafka's default and minimum.
constexpr std::int32_t scram_iterations = 4096;

std::optional<security::Credential> find_user(Server& server, std::size_t broker,
                                              const std::string& user, security::Scram mechanism) {
    World& world = server.run().world();
    const auto* process = process_of<core::Broker>(
        world, world.node(server.run().scenario().cluster.brokers[broker].id));
    const core::ScramCredential* stored =
        process != nullptr
            ? process->image().find_scram_credential(user, std::to_underlying(mechanism))
            : nullptr;
    if (stored == nullptr) return std::nullopt;
    return server.gateway().vault().open(core::as_text(stored->stored_key.view()),
                                         core::as_text(stored->salt.view()), stored->iterations);
}

/// Text, as Kafka's tools create (ScramFormatter.secureRandomBytes). Some clients depend on that.
std::string new_salt() { return security::to_base64(security::random_bytes(18)); }

/// Like the requests for the users, it serves no client meanwhile.
std::optional<core::ApiVersionsResponse> ask_for_versions(Server& server) {
    constexpr std::int16_t version = 3;  // the first with features
    Switchboard& board = server.switchboard();
    for (std::size_t broker = 0; broker < server.endpoints().size(); ++broker) {
        if (!server.run().guests()->is_listening(broker)) continue;
        const GuestLink link = board.send_own(
            broker, core::encode_request(
                        {core::ApiKey::api_versions, version, 1, std::string(own_client_id)},
                        core::ApiVersionsRequest{"brokerscope", "1"}));
        for (int i = 0; i < 10'000 && board.awaits_response(link); ++i)
            server.skip(core::milliseconds(1));
        const auto frame = board.close_own(link);
        if (!frame) continue;
        if (auto response = core::decode_response<core::ApiVersionsResponse>(*frame, version))
            return std::move(response->body);
    }
    return std::nullopt;
}

}  // namespace

bool has_user(Server& server, const std::string& name) {
    return find_user(server, 0, name, security::Scram::sha_256) ||
           find_user(server, 0, name, security::Scram::sha_512);
}

std::expected<void, std::string> add_users(Server& server) {
    Gateway& gateway = server.gateway();
    const auto& passwords = gateway.options().security.passwords;
    if (!has_port(gateway.listeners(), &security::PortRules::needs_sasl)) return {};
    auto versions = ask_for_versions(server);
    if (!versions)
        return std::unexpected("no broker responds; one must be up when the server starts");
    gateway.prepare_logins(std::bind_front(find_user, std::ref(server)), *std::move(versions));
    if (passwords.empty()) return {};
    // A request can change each user only once.
    for (const security::Scram mechanism : {security::Scram::sha_256, security::Scram::sha_512}) {
        core::AlterUserScramCredentialsRequest request;
        for (const auto& [user, password] : passwords) {
            const std::string salt = new_salt();
            const std::string stored = gateway.vault().deposit(
                mechanism, security::salt_password(mechanism, password, salt, scram_iterations));
            request.upsertions.push_back({user, std::to_underlying(mechanism), scram_iterations,
                                          core::SharedBytes(core::to_bytes(salt)),
                                          core::SharedBytes(core::to_bytes(stored))});
        }
        // No client is served meanwhile: its login would fail, and libraries do not retry that.
        Switchboard& board = server.switchboard();
        const GuestLink link = board.send_own(
            0, core::encode_request(
                   {core::ApiKey::alter_user_scram_credentials, 0, 1, std::string(own_client_id)},
                   request));
        const auto is_everywhere = [&] {
            const auto& last = request.upsertions.back();
            for (std::size_t broker = 0; broker < server.endpoints().size(); ++broker) {
                const auto found = find_user(server, broker, last.name, mechanism);
                if (server.run().guests()->is_listening(broker) &&
                    (!found || found->salt != core::as_text(last.salt.view())))
                    return false;
            }
            return true;
        };
        for (int i = 0; i < 10'000 && !is_everywhere(); ++i) server.skip(core::milliseconds(1));
        board.close_own(link);
        if (!is_everywhere())
            return std::unexpected(
                "the cluster did not store its users; it must be healthy when it starts");
    }
    return {};
}

}  // namespace brokerscope::sim
