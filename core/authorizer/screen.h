#pragma once
// One decoded request while a rule authorizes it. Internal to core/authorizer.

#include "core/authorizer/access.h"
#include "core/base/topic_filter.h"
#include "core/protocol/message.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope::core {

inline constexpr const char* authorization_failed = "Authorization failed.";

/// The operation that an API needs on each type of resource that it names.
struct NeededOperations {
    AclOperation cluster = AclOperation::unknown;
    AclOperation transactional_id = AclOperation::unknown;
    AclOperation group = AclOperation::unknown;
    AclOperation topic = AclOperation::unknown;
};

/// Whether a peer has what one API needs.
struct Rights {
    Access access;
    NeededOperations needs;

    bool on_cluster() const { return access.allows_on_cluster(needs.cluster); }
    bool on_transaction(std::string_view id) const {
        return access.allows(needs.transactional_id, ResourceType::transactional_id, id);
    }
    bool on_group(std::string_view id) const {
        return access.allows(needs.group, ResourceType::group, id);
    }
    bool on_topic(std::string_view name) const {
        return access.allows(needs.topic, ResourceType::topic, name);
    }
    /// For a topic that the handler rejects itself.
    bool on_topic_or_log(std::string_view name) const {
        if (on_topic(name)) return true;
        access.log_denial();
        return false;
    }
    /// An unknown ID ends here. The topic could appear before the request is complete.
    ErrorCode topic_error(const auto& topic, bool is_by_id) const {
        const TopicImage* known = is_by_id ? access.image().find_topic(topic.topic_id) : nullptr;
        if (is_by_id && known == nullptr) return ErrorCode::unknown_topic_id;
        return on_topic(is_by_id ? known->name : topic.name)
                   ? ErrorCode::none
                   : ErrorCode::topic_authorization_failed;
    }
};

template <class Body>
struct Screen {
    using Response = ResponseOf<Body>;

    Rights rights;
    const BrokerConfig& config;
    std::int16_t version = 0;
    Body body;
    bool is_changed = false;              ///< `body` is not what the peer sent
    std::optional<Response> denial = {};  ///< takes the place of the handler's response
    std::vector<std::function<void(Response&)>> amendments = {};  ///< applied in this order
    TopicFilter may_use_topic = {};

    void deny(Response response) {
        rights.access.log_denial();
        denial = std::move(response);
    }

    /// `change(rights, response)` runs when the handler responds.
    void amend(auto change) {
        amendments.emplace_back([own = rights, change = std::move(change)](Response& response) {
            change(own, response);
        });
    }

    /// Takes the parts for which `is_denied(part, result)` is true out of a list in `body`. The
    /// results that it filled in are added to `results` in the response.
    template <class Part, class Result>
    void take_out(std::vector<Part>& parts, std::vector<Result> Response::* results,
                  const auto& is_denied) {
        std::vector<Result> denied;
        std::erase_if(parts, [&](const Part& part) {
            Result result;
            if (!is_denied(part, result)) {
                rights.access.forget_denial();
                return false;
            }
            rights.access.log_denial();
            denied.push_back(std::move(result));
            return true;
        });
        if (denied.empty()) return;
        is_changed = true;
        amendments.emplace_back([results, denied = std::move(denied)](Response& response) {
            // An error of the whole request comes without results.
            if constexpr (requires { response.error_code; })
                if (response.error_code != ErrorCode::none) return;
            std::ranges::copy(denied, std::back_inserter(response.*results));
        });
    }

    /// For a response whose partitions have an index, then `fields`, then an error code.
    void take_out_denied_topics(auto... fields) {
        take_out(body.topics, &Response::topics, [&](const auto& topic, auto& result) {
            result.name = topic.name;
            for (const auto& partition : topic.partitions)
                result.partitions.push_back(
                    {partition.partition_index, fields..., ErrorCode::topic_authorization_failed});
            return !rights.on_topic(topic.name);
        });
    }
};

}  // namespace brokerscope::core
