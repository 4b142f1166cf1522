#pragma once
// The requests of groups: read, handed to the coordinator, and answered when it answers.

#include "core/broker/replicas/replica_manager.h"
#include "core/broker/request.h"
#include "core/broker/transactions/transaction_verifier.h"
#include "core/env/env.h"
#include "core/group/group_coordinator.h"
#include "core/metadata/metadata_image.h"

#include <cstdint>
#include <map>
#include <vector>

namespace brokerscope::core {

/// Topics as `image`, which outlives them, has them.
GroupTopics group_topics(const MetadataImage& image);

class ShareGroupHandler;

class GroupHandler {
public:
    GroupHandler(Env& env, GroupCoordinator& coordinator, const MetadataImage& image,
                 Responder& responder)
        : env_(env), coordinator_(coordinator), image_(image), responder_(responder) {}

    /// Pre: the request is one of a group; false if it is not.
    bool handle(const Request& request);
    void commit_in_transaction(const Request& request, ReplicaManager& replicas,
                               TransactionVerifier& verifier);
    void remove_share_groups_with(ShareGroupHandler& handler) { share_groups_ = &handler; }

private:
    /// An answer that several groups give together.
    template <class Response>
    struct Parted {
        RequestId request;
        Response response;
        std::size_t missing = 0;
    };
    template <class Response>
    using PartedAnswers = std::map<std::uint64_t, Parted<Response>>;

    template <class Body, class Handle>
    void with_body(const Request& request, Handle&& handle);
    template <class Response>
    Reply<Response> reply_to(const RequestId& id);
    template <class Response>
    void complete_part(PartedAnswers<Response>& parted, std::uint64_t key);
    void tell_parked(const RequestId& id);

    void join(const Request& request);
    void sync(const Request& request);
    void heartbeat(const Request& request);
    void leave(const Request& request);
    void heartbeat_of_consumers(const Request& request);
    void commit(const Request& request);
    void fetch_offsets(const Request& request);
    void fetch_offsets_of_many(const RequestId& id, const OffsetFetchRequest& body);
    void list(const Request& request);
    void describe(const Request& request);
    void describe_consumers(const Request& request);
    void remove(const Request& request);
    void forget_offsets(const Request& request);

    Env& env_;
    GroupCoordinator& coordinator_;
    const MetadataImage& image_;
    Responder& responder_;
    ShareGroupHandler* share_groups_ = nullptr;
    std::vector<ConnectionId> answered_;  ///< within this input
    PartedAnswers<OffsetFetchResponse> offsets_;
    PartedAnswers<DeleteGroupsResponse> removals_;
    std::uint64_t next_key_ = 0;
};

}  // namespace brokerscope::core
