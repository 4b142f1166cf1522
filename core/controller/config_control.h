#pragma once
// Settings of topics, brokers and groups that change while the cluster runs: decided as records
// (ConfigurationControlManager.java).
//
// One resource's error does not touch the others. A broker can change its defaults for topics and
// its replication throttles. Settings of loggers and metrics are rejected.

#include "core/config/group_config.h"
#include "core/config/topic_config.h"
#include "core/controller/replication_control.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/admin/alter_configs.h"
#include "core/protocol/admin/incremental_alter_configs.h"

namespace brokerscope::core {

struct ConfigControl {
    const MetadataImage& image;
    const TopicConfig& defaults;  ///< of what topics do not say themselves
    bool elr_enabled = false;     ///< ReplicationControl::elr_enabled
    GroupConfig groups = {};      ///< the limits for a group's own settings
    Release release = default_release;
};

/// Errors: INVALID_REQUEST, INVALID_CONFIG, UNKNOWN_TOPIC_OR_PARTITION.
IncrementalAlterConfigsResponse alter_configs(const ConfigControl& control,
                                              const IncrementalAlterConfigsRequest& request,
                                              MetadataRecords& records);
/// The same for all settings of a resource at once: what is not named loses its value.
AlterConfigsResponse alter_configs(const ConfigControl& control, const AlterConfigsRequest& request,
                                   MetadataRecords& records);

}  // namespace brokerscope::core
