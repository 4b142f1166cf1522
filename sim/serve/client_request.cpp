#include "sim/serve/client_request.h"

#include "core/protocol/groups/consumer_group_heartbeat.h"
#include "core/protocol/groups/heartbeat.h"
#include "core/protocol/groups/join_group.h"
#include "core/protocol/groups/offset_commit.h"
#include "core/protocol/groups/offset_fetch.h"
#include "core/protocol/groups/sync_group.h"
#include "core/protocol/message.h"
#include "core/protocol/partitions/fetch.h"
#include "core/protocol/partitions/produce.h"
#include "core/protocol/share/share_fetch.h"
#include "core/protocol/share/share_group.h"
#include "core/protocol/transactions/end_txn.h"
#include "core/protocol/transactions/init_producer_id.h"
#include "core/protocol/transactions/txn_offset_commit.h"
#include "core/record/batch.h"

namespace brokerscope::sim {

namespace {

class RequestReader {
public:
    using TopicName = std::function<std::string(const std::string&, const core::Uuid&)>;
    RequestReader(ClientRequest& into, const TopicName& topic_name)
        : into_(into), topic_name_(topic_name) {}

    template <class... Request>
    void read_one_of(const core::SharedBytes& frame) {
        (read_if<Request>(frame), ...);
    }

private:
    template <class Request>
    void read_if(const core::SharedBytes& frame) {
        if (into_.api != Request::api) return;
        const auto request = core::decode_request<Request>(frame);
        if (!request) return;
        const Request& body = request->body;
        if constexpr (requires { body.group_id; })
            into_.group = std::optional(body.group_id).value_or("");
        if constexpr (requires { body.member_id; })
            into_.member = std::optional(body.member_id).value_or("");
        if constexpr (requires { body.transactional_id.has_value(); })
            into_.transactional_id = body.transactional_id.value_or("");
        else if constexpr (requires { body.transactional_id; })
            into_.transactional_id = body.transactional_id;
        read(body);
    }

    void read(const core::ProduceRequest& request) {
        into_.is_acks_all = request.acks == -1;
        for (const auto& topic : request.topic_data)
            for (const auto& data : topic.partition_data) {
                std::int64_t& count =
                    into_.partitions[{topic_name_(topic.name, topic.topic_id), data.index}];
                if (!data.records) continue;
                if (const auto batch = core::BatchView::parse(data.records->view()))
                    count += batch->record_count();
            }
    }
    void read(const core::FetchRequest& request) {
        for (const auto& topic : request.topics)
            for (const auto& one : topic.partitions)
                into_.partitions[{topic_name_(topic.topic, topic.topic_id), one.partition}] =
                    one.fetch_offset;
    }
    void read(const core::OffsetFetchRequest& request) {
        if (!request.groups.empty()) into_.group = request.groups.front().group_id;
        const auto& topics =
            request.groups.empty() ? request.topics : request.groups.front().topics;
        if (!topics) return;
        for (const auto& topic : *topics)
            for (const std::int32_t index : topic.partition_indexes)
                into_.partitions[{topic_name_(topic.name, topic.topic_id), index}] = -1;
    }
    void read(const core::OffsetCommitRequest& request) { read_offsets(request.topics); }
    void read(const core::TxnOffsetCommitRequest& request) { read_offsets(request.topics); }
    void read_offsets(const auto& topics) {
        for (const auto& topic : topics)
            for (const auto& one : topic.partitions)
                into_.partitions[{topic_name_(topic.name, topic.topic_id), one.partition_index}] =
                    one.committed_offset;
    }
    void read(const core::JoinGroupRequest&) { into_.joins = true; }
    void read(const core::ShareFetchRequest& request) { read_acknowledgments(request.topics); }
    void read(const core::ShareAcknowledgeRequest& request) {
        read_acknowledgments(request.topics);
    }
    void read_acknowledgments(const auto& topics) {
        for (const auto& [topic, partitions] : topics)
            for (const auto& [index, batches] : partitions) {
                into_.partitions[{topic_name_("", topic), index}] =
                    batches.empty() ? -1 : batches.back().last_offset;
                for (const core::AcknowledgementBatch& batch : batches)
                    for (const std::int8_t type : batch.acknowledge_types)
                        into_.acknowledges |=
                            core::AcknowledgeType{type} != core::AcknowledgeType::renew;
            }
    }
    void read(const core::ConsumerGroupHeartbeatRequest& request) { read_epoch(request); }
    void read(const core::ShareGroupHeartbeatRequest& request) { read_epoch(request); }
    void read_epoch(const auto& request) {
        into_.joins = request.member_epoch == 0;
        into_.leaves = request.member_epoch < 0;
    }
    void read(const core::EndTxnRequest& request) { into_.commits = request.committed; }
    template <class Other>
    void read(const Other&) {}

    ClientRequest& into_;
    const TopicName& topic_name_;
};

}  // namespace

ClientRequest read_client_request(
    const core::SharedBytes& frame,
    const std::function<std::string(const std::string&, const core::Uuid&)>& topic_name) {
    ClientRequest request;
    const auto header = core::peek_request_header(frame.view());
    if (!header) return request;
    request.api = header->api_key;
    request.correlation_id = header->correlation_id;
    request.leaves = request.api == core::ApiKey::leave_group;
    RequestReader(request, topic_name)
        .read_one_of<core::ProduceRequest, core::FetchRequest, core::OffsetFetchRequest,
                     core::OffsetCommitRequest, core::TxnOffsetCommitRequest,
                     core::JoinGroupRequest, core::SyncGroupRequest, core::HeartbeatRequest,
                     core::ConsumerGroupHeartbeatRequest, core::InitProducerIdRequest,
                     core::EndTxnRequest, core::ShareGroupHeartbeatRequest, core::ShareFetchRequest,
                     core::ShareAcknowledgeRequest>(frame);
    return request;
}

}  // namespace brokerscope::sim
