#pragma once
// New topics, and more partitions for old ones: CreateTopics and CreatePartitions decided as
// records (ReplicationControlManager.createTopics, createPartitions).
//
// Replicas are placed, or taken from the request; those on active brokers are in sync, the first of
// them leads. One topic's error does not touch the others.

#include "core/base/random.h"
#include "core/config/topic_config.h"
#include "core/controller/replication_control.h"
#include "core/metadata/identifiers.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/admin/create_partitions.h"
#include "core/protocol/admin/create_topics.h"

#include <cstdint>

namespace brokerscope::core {

struct TopicCreator {
    const MetadataImage& image;
    const TopicConfig& defaults;                  ///< of what a topic does not say itself
    std::int32_t default_partitions = 1;          ///< num.partitions
    std::int16_t default_replication_factor = 1;  ///< default.replication.factor
    RandomStream& ids;                            ///< ids of topics
    RandomStream& placement;                      ///< where stripes begin
    const ConfigMap* settings = nullptr;          ///< with which the controller was started
    bool ignores_case = false;                    ///< see ControllerOptions
};

/// Appends the records of the topics that can be made, unless the request only asks whether they
/// could. The answer has all settings that such a topic has, with who says so.
CreateTopicsResponse create_topics(const TopicCreator& creator, const CreateTopicsRequest& request,
                                   MetadataRecords& records);

/// Appends the records of the partitions that can be added. They get as many replicas as the
/// topic's first one; `placement` is where stripes begin.
CreatePartitionsResponse create_partitions(const MetadataImage& image,
                                           const CreatePartitionsRequest& request,
                                           RandomStream& placement, MetadataRecords& records);

}  // namespace brokerscope::core
