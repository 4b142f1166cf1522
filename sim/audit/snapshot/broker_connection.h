#pragma once
// A blocking connection to a live broker, which can only read.

#include "core/protocol/api_versions.h"
#include "core/protocol/message.h"
#include "sim/audit/snapshot/client_settings.h"

#include <algorithm>
#include <functional>

namespace brokerscope::sim::snapshot {

/// After the first failure, `error` is set and every request returns nothing.
class BrokerConnection {
public:
    /// Connects to `HOST:PORT`, and logs in. Every wait ends when `go_on` returns false.
    BrokerConnection(const std::string& address, ClientSettings settings,
                     std::function<bool()> go_on);

    /// In the highest version that both sides have. Nothing, and no error, if there is none.
    template <class Request>
    std::optional<core::ResponseOf<Request>> ask(const Request& request) {
        using enum core::ApiKey;
        constexpr std::array reads{api_versions, sasl_handshake,   sasl_authenticate,
                                   metadata,     describe_configs, describe_quorum};
        static_assert(std::ranges::count(reads, Request::api) == 1,
                      "an audit never changes a cluster");
        const std::optional<std::int16_t> version = version_of(Request::api);
        if (!version) return std::nullopt;
        const core::SharedBytes frame = exchange(
            core::encode_request({Request::api, *version, 1, "brokerscope-audit"}, request));
        auto response = core::decode_response<core::ResponseOf<Request>>(frame, *version);
        if (!response) fail("its response is malformed");
        if (!error_.empty()) return std::nullopt;
        return std::move(response->body);
    }

    const core::ApiVersionsResponse& versions() const { return versions_; }
    const std::string& error() const { return error_; }

private:
    void connect(const std::string& address);
    void log_in();
    std::string send_token(const std::string& token);
    std::optional<std::int16_t> version_of(core::ApiKey api) const;
    core::SharedBytes exchange(core::Bytes request);
    core::Bytes receive(std::size_t size);
    /// Repeats a call of OpenSSL until it returns a positive number, or else returns 0.
    std::size_t finish(const std::function<long()>& call);
    void fail(std::string why) {
        if (error_.empty()) error_ = std::move(why);
    }

    ClientSettings settings_;
    std::function<bool()> go_on_;
    std::shared_ptr<BIO> stream_;
    core::ApiVersionsResponse versions_;
    std::string error_;
};

}  // namespace brokerscope::sim::snapshot
