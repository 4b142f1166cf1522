#pragma once
// What a real client's request is about, whatever its API and version.

#include "core/base/api_key.h"
#include "core/base/bytes.h"
#include "core/base/types.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>

namespace brokerscope::sim {

struct ClientRequest {
    core::ApiKey api = core::ApiKey::none;
    std::int32_t correlation_id = 0;
    std::string group = {};
    std::string member = {};
    std::string transactional_id = {};
    /// With the offset to fetch or to commit; of a Produce, with the number of records.
    std::map<core::TopicPartition, std::int64_t> partitions = {};
    bool joins = false;         ///< a JoinGroup, or the first heartbeat of a KIP-848 member
    bool leaves = false;        ///< likewise
    bool commits = false;       ///< an EndTxn that does not abort
    bool is_acks_all = false;   ///< of a Produce
    bool acknowledges = false;  ///< a ShareFetch or ShareAcknowledge that ends a delivery
};

/// `topic_name` gets a topic's name and ID, one of which the request has. A request that cannot be
/// decoded has only its API.
ClientRequest read_client_request(
    const core::SharedBytes& frame,
    const std::function<std::string(const std::string&, const core::Uuid&)>& topic_name);

}  // namespace brokerscope::sim
