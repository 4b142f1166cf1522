#pragma once
// Where each request names its resources, and how its response reports a denial. The operations
// come from the table in screening.cpp. Internal to core/authorizer.

#include "core/authorizer/screen.h"
#include "core/protocol/messages.h"

namespace brokerscope::core {

// record_rules.cpp
void authorize(Screen<ProduceRequest>& screen);
void authorize(Screen<FetchRequest>& screen);
void authorize(Screen<ListOffsetsRequest>& screen);
void authorize(Screen<OffsetForLeaderEpochRequest>& screen);
void authorize(Screen<DeleteRecordsRequest>& screen);
void authorize(Screen<DescribeProducersRequest>& screen);

// topic_rules.cpp
void authorize(Screen<MetadataRequest>& screen);
void authorize(Screen<DescribeTopicPartitionsRequest>& screen);
void authorize(Screen<CreateTopicsRequest>& screen);
void authorize(Screen<CreatePartitionsRequest>& screen);
void authorize(Screen<DeleteTopicsRequest>& screen);

// group_rules.cpp
void authorize(Screen<FindCoordinatorRequest>& screen);
void authorize(Screen<JoinGroupRequest>& screen);
void authorize(Screen<SyncGroupRequest>& screen);
void authorize(Screen<HeartbeatRequest>& screen);
void authorize(Screen<LeaveGroupRequest>& screen);
void authorize(Screen<ConsumerGroupHeartbeatRequest>& screen);
void authorize(Screen<DescribeGroupsRequest>& screen);
void authorize(Screen<ConsumerGroupDescribeRequest>& screen);
void authorize(Screen<ListGroupsRequest>& screen);
void authorize(Screen<DeleteGroupsRequest>& screen);

// offset_rules.cpp
void authorize(Screen<OffsetCommitRequest>& screen);
void authorize(Screen<TxnOffsetCommitRequest>& screen);
void authorize(Screen<OffsetFetchRequest>& screen);
void authorize(Screen<OffsetDeleteRequest>& screen);

// transaction_rules.cpp
void authorize(Screen<InitProducerIdRequest>& screen);
void authorize(Screen<AddPartitionsToTxnRequest>& screen);
void authorize(Screen<AddOffsetsToTxnRequest>& screen);
void authorize(Screen<EndTxnRequest>& screen);
void authorize(Screen<WriteTxnMarkersRequest>& screen);
void authorize(Screen<DescribeTransactionsRequest>& screen);
void authorize(Screen<ListTransactionsRequest>& screen);

// cluster_rules.cpp
void authorize(Screen<DescribeAclsRequest>& screen);
void authorize(Screen<DescribeClientQuotasRequest>& screen);
void authorize(Screen<DescribeLogDirsRequest>& screen);
void authorize(Screen<DescribeQuorumRequest>& screen);
void authorize(Screen<ListConfigResourcesRequest>& screen);
void authorize(Screen<ListPartitionReassignmentsRequest>& screen);
void authorize(Screen<CreateAclsRequest>& screen);
void authorize(Screen<DeleteAclsRequest>& screen);
void authorize(Screen<AlterClientQuotasRequest>& screen);
void authorize(Screen<AlterUserScramCredentialsRequest>& screen);
void authorize(Screen<DescribeConfigsRequest>& screen);
void authorize(Screen<AlterConfigsRequest>& screen);
void authorize(Screen<IncrementalAlterConfigsRequest>& screen);
void authorize(Screen<DescribeUserScramCredentialsRequest>& screen);
void authorize(Screen<ElectLeadersRequest>& screen);
void authorize(Screen<AlterPartitionReassignmentsRequest>& screen);
void authorize(Screen<DescribeClusterRequest>& screen);

// share_rules.cpp and group_rules.cpp
void authorize(Screen<ShareGroupHeartbeatRequest>& screen);
void authorize(Screen<ShareGroupDescribeRequest>& screen);
void authorize(Screen<DescribeShareGroupOffsetsRequest>& screen);
void authorize(Screen<AlterShareGroupOffsetsRequest>& screen);
void authorize(Screen<DeleteShareGroupOffsetsRequest>& screen);
void authorize(Screen<ShareFetchRequest>& screen);
void authorize(Screen<ShareAcknowledgeRequest>& screen);
void authorize(Screen<InitializeShareGroupStateRequest>& screen);
void authorize(Screen<ReadShareGroupStateRequest>& screen);
void authorize(Screen<WriteShareGroupStateRequest>& screen);
void authorize(Screen<DeleteShareGroupStateRequest>& screen);
void authorize(Screen<ReadShareGroupStateSummaryRequest>& screen);

}  // namespace brokerscope::core
