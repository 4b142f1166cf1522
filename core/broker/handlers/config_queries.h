#pragma once
// DescribeConfigs: each setting of a topic or of this broker, its value, and who says so
// (ConfigHelper.describeConfigs). What Kafka writes about a setting for people is left out.

#include "core/broker/broker.h"
#include "core/metadata/metadata_image.h"
#include "core/protocol/admin/describe_configs.h"
#include "core/protocol/admin/list_config_resources.h"

namespace brokerscope::core {

/// Of a broker only itself is known here, and, without an id, what is set for all of them. Errors:
/// UNKNOWN_TOPIC_OR_PARTITION, INVALID_TOPIC, INVALID_REQUEST.
DescribeConfigsResponse::DescribeConfigsResult describe_configs(
    const MetadataImage& image, const BrokerOptions& options,
    const DescribeConfigsRequest::DescribeConfigsResource& resource, bool include_synonyms);

/// KafkaApis.handleListConfigResources. Errors: UNSUPPORTED_VERSION for an unknown type.
ListConfigResourcesResponse list_config_resources(const MetadataImage& image,
                                                  const ListConfigResourcesRequest& request,
                                                  std::int16_t version);

}  // namespace brokerscope::core
