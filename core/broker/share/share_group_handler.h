#pragma once
// The requests to a share group's coordinator (GroupCoordinatorService.java). To change the state
// of partitions, it stores its intent, calls the share coordinators, and then stores the result.

#include "core/broker/share/share_persister.h"
#include "core/protocol/share/share_offsets.h"

namespace brokerscope::core {

class ShareGroupHandler {
public:
    using OnDone = std::function<void(ErrorCode)>;

    explicit ShareGroupHandler(const ShareContext& context)
        : context_(context), initializer_(context), deleter_(context), summarizer_(context) {}

    void handle(const Request& request, const ShareGroupHeartbeatRequest& body);
    void handle(const Request& request, const ShareGroupDescribeRequest& body);
    void handle(const Request& request, const DescribeShareGroupOffsetsRequest& body);
    void handle(const Request& request, const AlterShareGroupOffsetsRequest& body);
    void handle(const Request& request, const DeleteShareGroupOffsetsRequest& body);
    /// For DeleteGroups. False if this broker coordinates no such share group.
    bool remove(const std::string& group, const OnDone& on_done);

private:
    using StartOffsets = std::map<TopicIdPartition, std::int64_t>;
    using Described = DescribeShareGroupOffsetsResponse;

    std::expected<const ShareGroup*, ErrorCode> find(const std::string& group) const;
    /// Looks the group up again, because its coordinator can have moved since the previous step.
    void change(const std::string& group, const std::function<void(ShareGroup::Partitions&)>& edit,
                const OnDone& on_done) const;
    void initialize(const std::string& group, std::int32_t epoch, const StartOffsets& offsets,
                    const OnDone& on_done);
    void delete_state(const std::string& group, const std::set<Uuid>& topics,
                      const OnDone& on_done);
    Described::Group list_partitions(const DescribeShareGroupOffsetsRequest::Group& asked) const;
    /// `result` lives until `on_done` is called.
    void describe(const ShareKey& key, Described::Partition& result,
                  const std::function<void()>& on_done);
    void find_lag(const ShareKey& key, std::int64_t finished, Described::Partition& result,
                  const std::function<void()>& on_done) const;

    const ShareContext& context_;
    SharePersister<InitializeShareGroupStateRequest> initializer_;
    SharePersister<DeleteShareGroupStateRequest> deleter_;
    SharePersister<ReadShareGroupStateSummaryRequest> summarizer_;
};

}  // namespace brokerscope::core
