#pragma once
// What a broker tells administrators: DescribeCluster, DescribeConfigs, DescribeTopicPartitions,
// DescribeLogDirs (AuthHelper.computeDescribeClusterResponse, ConfigHelper.scala,
// DescribeTopicPartitionsRequestHandler.java, ReplicaManager.describeLogDirs).

#include "core/broker/broker.h"
#include "core/broker/request.h"
#include "core/log/log_dirs.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/admin/describe_cluster.h"
#include "core/protocol/admin/describe_configs.h"
#include "core/protocol/admin/describe_log_dirs.h"
#include "core/protocol/partitions/describe_topic_partitions.h"

#include <vector>

namespace brokerscope::core {

class DescribeHandler {
public:
    /// `directories`: all that the broker was started with.
    DescribeHandler(const BrokerOptions& options, const MetadataImage& image, LogDirs& logs,
                    std::vector<LogDirectory> directories, Responder& responder)
        : options_(options),
          image_(image),
          logs_(logs),
          directories_(std::move(directories)),
          responder_(responder) {}

    /// False: the request is none of these.
    bool handle(const Request& request);

private:
    template <class Body>
    void answer(const Request& request);

    DescribeClusterResponse describe(const DescribeClusterRequest& body, const RequestId& id);
    DescribeConfigsResponse describe(const DescribeConfigsRequest& body, const RequestId& id);
    DescribeTopicPartitionsResponse describe(const DescribeTopicPartitionsRequest& body,
                                             const RequestId& id);
    DescribeLogDirsResponse describe(const DescribeLogDirsRequest& body, const RequestId& id);

    const BrokerOptions& options_;
    const MetadataImage& image_;
    LogDirs& logs_;
    const std::vector<LogDirectory> directories_;
    Responder& responder_;
};

}  // namespace brokerscope::core
