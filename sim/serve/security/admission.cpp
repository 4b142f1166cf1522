#include "sim/serve/security/admission.h"

#include "core/base/assert.h"
#include "core/protocol/admin/alter_configs.h"
#include "core/protocol/admin/incremental_alter_configs.h"
#include "core/protocol/message.h"
#include "core/protocol/security/alter_user_scram_credentials.h"
#include "core/protocol/security/sasl_authenticate.h"
#include "core/protocol/security/sasl_handshake.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim::security {

namespace {

constexpr const char* wrong_login = "its SASL user name or password is wrong";
constexpr const char* malformed = "its request is malformed";

core::SharedBytes shared(std::string_view text) { return core::SharedBytes(core::to_bytes(text)); }

/// A request that cannot be decoded may have a secret anywhere.
template <class Request>
Admission::Decision rewritten(const core::SharedBytes& frame, const auto& change) {
    auto request = core::decode_request<Request>(frame);
    if (!request) return {.complaint = malformed};
    change(request->body);
    return {.forward = core::SharedBytes(core::encode_request(request->header, request->body))};
}

constexpr auto hide_passwords = [](auto& request) {
    for (auto& resource : request.resources)
        for (auto& one : resource.configs)
            for (const char* ending : {"password", "jaas.config", ".key", "secret"})
                if (one.value && one.name.ends_with(ending)) one.value = "[hidden]";
};

}  // namespace

Admission::Decision Admission::decide(const core::SharedBytes& frame) {
    if (exchange_ && !is_admitted()) return authenticate(*exchange_, frame);
    const core::ApiKey api = core::peek_request_header(frame.view())->api_key;
    if (is_admitted()) return without_secrets(api, frame);
    if (api == core::ApiKey::api_versions) return list_versions(frame);
    if (api == core::ApiKey::sasl_handshake) return handshake(frame);
    return {.complaint =
                fmt::format("it did not log in before its {} request; set security.protocol={}",
                            core::to_string(api), rules_.protocol())};
}

/// A broker would keep a node for each client ID, and a recording each request.
Admission::Decision Admission::list_versions(const core::SharedBytes& frame) const {
    const core::RequestHeader header = *core::peek_request_header(frame.view());
    const auto own = std::ranges::find(versions_.api_keys, core::ApiKey::api_versions,
                                       &core::ApiVersionsResponse::ApiVersion::api_key);
    ASSERT(own != versions_.api_keys.end(), "the server sets them before it serves a client");
    if (header.api_version < own->min_version || header.api_version > own->max_version)
        return {.response = core::encode_response(
                    {header.correlation_id},
                    core::ApiVersionsResponse{core::ErrorCode::unsupported_version, {*own}}, 0)};
    return {.response =
                core::encode_response({header.correlation_id}, versions_, header.api_version)};
}

Admission::Decision Admission::handshake(const core::SharedBytes& frame) {
    const auto request = core::decode_request<core::SaslHandshakeRequest>(frame);
    if (!request) return {.complaint = malformed};
    core::SaslHandshakeResponse response{.mechanisms = rules_.mechanisms};
    Decision decision;
    if (std::ranges::count(rules_.mechanisms, request->body.mechanism) == 0) {
        response.error_code = core::ErrorCode::unsupported_sasl_mechanism;
        decision.complaint =
            fmt::format("its SASL mechanism is not supported; set sasl.mechanism to one of {}",
                        fmt::join(rules_.mechanisms, ", "));
    } else {
        exchange_.emplace(request->body.mechanism, find_);
        has_bare_tokens_ = request->header.api_version == 0;
    }
    decision.response = core::encode_response({request->header.correlation_id}, response,
                                              request->header.api_version);
    return decision;
}

Admission::Decision Admission::authenticate(SaslExchange& exchange,
                                            const core::SharedBytes& frame) const {
    if (has_bare_tokens_) {
        const auto token = exchange.step(core::as_text(frame.view()));
        return token ? Decision{.response = core::to_bytes(*token)}
                     : Decision{.complaint = wrong_login};
    }
    const auto request = core::decode_request<core::SaslAuthenticateRequest>(frame);
    if (!request) return {.complaint = "it did not complete its SASL login"};
    const auto token = exchange.step(core::as_text(request->body.auth_bytes.view()));
    core::SaslAuthenticateResponse response{.error_message = token ? "" : exchange.failure(),
                                            .auth_bytes = shared(token.value_or(""))};
    if (!token) response.error_code = core::ErrorCode::sasl_authentication_failed;
    return {.response = core::encode_response({request->header.correlation_id}, response,
                                              request->header.api_version),
            .complaint = token ? "" : wrong_login};
}

Admission::Decision Admission::without_secrets(core::ApiKey api, const core::SharedBytes& frame) {
    switch (api) {
        case core::ApiKey::sasl_handshake:
            return {.forward = frame,
                    .complaint = rules_.needs_sasl
                                     ? ""
                                     : fmt::format("it uses SASL, but this server has no --user "
                                                   "for this port; set security.protocol={}",
                                                   rules_.protocol())};
        // This also keeps a client from stating its own identity; see peer_identity.h.
        case core::ApiKey::sasl_authenticate:
            return rewritten<core::SaslAuthenticateRequest>(frame, [](auto& body) { body = {}; });
        case core::ApiKey::alter_user_scram_credentials:
            return rewritten<core::AlterUserScramCredentialsRequest>(frame, [&](auto& body) {
                for (auto& one : body.upsertions)
                    one.salted_password = shared(vault_.deposit(
                        Scram{one.mechanism}, core::as_text(one.salted_password.view())));
            });
        case core::ApiKey::alter_configs:
            return rewritten<core::AlterConfigsRequest>(frame, hide_passwords);
        case core::ApiKey::incremental_alter_configs:
            return rewritten<core::IncrementalAlterConfigsRequest>(frame, hide_passwords);
        default: return {.forward = frame};
    }
}

}  // namespace brokerscope::sim::security
