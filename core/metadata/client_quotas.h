#pragma once
// Client quotas as the metadata have them (ClientQuotasImage.java), and how a request changes or
// lists them (ClientQuotaControlManager.java).
//
// A quota is for an entity: a client id, a user, or one together with the other. What it says is
// Kafka's keys and numbers; QuotaManager of core/broker holds clients to it.

#include "core/protocol/admin/alter_client_quotas.h"
#include "core/protocol/admin/describe_client_quotas.h"
#include "core/protocol/controller/metadata_records.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::core {

// ClientQuotaEntity.java, QuotaConfig.java
inline constexpr std::string_view client_id_entity = "client-id";
inline constexpr std::string_view user_entity = "user";
inline constexpr std::string_view producer_byte_rate = "producer_byte_rate";
inline constexpr std::string_view consumer_byte_rate = "consumer_byte_rate";
inline constexpr std::string_view request_percentage = "request_percentage";

/// Kinds and names; without a name: the default.
using QuotaEntity = std::map<std::string, std::optional<std::string>, std::less<>>;
using QuotaValues = std::map<std::string, double, std::less<>>;
using QuotaImage = std::map<QuotaEntity, QuotaValues>;

/// Appends the records that say what changes. One entity's error does not touch the others:
/// INVALID_REQUEST for one that is named twice, or that no quota can be for; for a key that Kafka
/// does not know, or that nobody here would heed; for a value that is none.
AlterClientQuotasResponse alter_client_quotas(const QuotaImage& quotas,
                                              const AlterClientQuotasRequest& request,
                                              std::vector<MetadataRecord>& records);

/// Folds a record in. False if it names an entity of two parts of one kind.
[[nodiscard]] bool apply(const ClientQuotaRecord& record, QuotaImage& quotas);

/// Those that all components of `request` match. INVALID_REQUEST for a filter that is none.
DescribeClientQuotasResponse describe_client_quotas(const QuotaImage& quotas,
                                                    const DescribeClientQuotasRequest& request);

}  // namespace brokerscope::core
