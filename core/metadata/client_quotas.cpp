#include "core/metadata/client_quotas.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace brokerscope::core {

namespace {

using Parts = std::vector<QuotaEntityData>;

constexpr std::string_view ip_entity = "ip";

std::optional<QuotaEntity> entity_of(const Parts& parts) {
    QuotaEntity entity;
    for (const QuotaEntityData& part : parts)
        if (!entity.emplace(part.entity_type, part.entity_name).second) return std::nullopt;
    return entity;
}

Parts parts_of(const QuotaEntity& entity) {
    Parts parts;
    for (const auto& [type, name] : entity) parts.push_back({type, name});
    return parts;
}

/// Why there can be no quota for `entity`; empty if there can.
std::string find_fault(const QuotaEntity& entity) {
    if (entity.empty()) return "Invalid empty client quota entity";
    for (const auto& [type, name] : entity) {
        // Addresses have one quota, of new connections, and nobody counts those here.
        if (type == ip_entity) return "Quotas for addresses are not supported";
        if (type != client_id_entity && type != user_entity)
            return fmt::format("Unhandled client quota entity type: {}", type);
        if (name && name->empty()) return fmt::format("Empty {} not supported", type);
    }
    return {};
}

std::string find_fault(const AlterClientQuotasRequest::OpData& op) {
    constexpr std::array heeded = {producer_byte_rate, consumer_byte_rate, request_percentage};
    if (op.key == "controller_mutation_rate") return "controller_mutation_rate is not supported";
    if (std::ranges::find(heeded, op.key) == heeded.end())
        return fmt::format("Invalid configuration key {}", op.key);
    if (op.remove) return {};
    // Written so that what is no number at all is refused, too.
    if (!(op.value > 0)) return fmt::format("Quota {} must be greater than 0", op.key);
    if (op.key == request_percentage) return {};
    constexpr double too_large = 9.2e18;
    if (!(op.value < too_large))
        return fmt::format("Proposed value for {} is too large for a LONG.", op.key);
    if (op.value != static_cast<double>(static_cast<std::int64_t>(op.value)))
        return fmt::format("{} cannot be a fractional value.", op.key);
    return {};
}

std::string alter(const QuotaImage& quotas, const QuotaEntity& entity,
                  const std::vector<AlterClientQuotasRequest::OpData>& ops,
                  std::vector<MetadataRecord>& records) {
    if (std::string fault = find_fault(entity); !fault.empty()) return fault;
    const auto known = quotas.find(entity);
    std::set<std::string_view> keys;
    std::vector<MetadataRecord> changes;
    for (const auto& op : ops) {
        if (!keys.insert(op.key).second) return fmt::format("Duplicate quota key {}", op.key);
        if (std::string fault = find_fault(op); !fault.empty()) return fault;
        const double* before = nullptr;
        if (known != quotas.end())
            if (const auto at = known->second.find(op.key); at != known->second.end())
                before = &at->second;
        const bool changes_nothing =
            op.remove ? before == nullptr : before != nullptr && *before == op.value;
        if (!changes_nothing)
            changes.emplace_back(
                ClientQuotaRecord{parts_of(entity), op.key, op.remove ? 0 : op.value, op.remove});
    }
    std::ranges::move(changes, std::back_inserter(records));
    return {};
}

using Component = DescribeClientQuotasRequest::ComponentData;

struct FilterFault {
    ErrorCode error = ErrorCode::none;
    std::string why;
};

FilterFault find_fault(const std::vector<Component>& filter) {
    const auto fault = [](std::string why) {
        return FilterFault{ErrorCode::invalid_request, std::move(why)};
    };
    std::set<std::string_view> types;
    for (const Component& component : filter) {
        const std::string& type = component.entity_type;
        if (type.empty()) return fault("Invalid empty entity type.");
        if (!types.insert(type).second)
            return fault(
                fmt::format("Entity type {} cannot appear more than once in the filter.", type));
        if (type != client_id_entity && type != user_entity && type != ip_entity)
            return {ErrorCode::unsupported_version,
                    fmt::format("Unsupported entity type {}", type)};
        const int match = static_cast<int>(component.match_type);
        if (match < 0 || match > static_cast<int>(QuotaMatch::any_name))
            return fault(fmt::format("Unknown match type {}", match));
        const bool takes_name = component.match_type == QuotaMatch::exact;
        if (takes_name != component.match.has_value())
            return fault(takes_name ? "An exact match needs a match string."
                                    : "Only an exact match takes a match string.");
    }
    if (types.contains(ip_entity) && types.size() > 1)
        return fault("An address does not go together with a user or a client id.");
    return {};
}

bool matches(const QuotaEntity& entity, const Component& component) {
    const auto part = entity.find(component.entity_type);
    if (part == entity.end()) return false;
    switch (component.match_type) {
        case QuotaMatch::exact: return part->second == component.match;
        case QuotaMatch::default_name: return !part->second;
        case QuotaMatch::any_name: return true;
    }
    return false;
}

}  // namespace

AlterClientQuotasResponse alter_client_quotas(const QuotaImage& quotas,
                                              const AlterClientQuotasRequest& request,
                                              std::vector<MetadataRecord>& records) {
    AlterClientQuotasResponse response;
    std::vector<MetadataRecord> changes;
    std::set<QuotaEntity> seen;
    for (const auto& entry : request.entries) {
        auto& answered = response.entries.emplace_back();
        answered.entity = entry.entity;
        const auto entity = entity_of(entry.entity);
        std::string fault = "Invalid client quota entity, duplicate entity entry";
        if (entity)
            fault = seen.insert(*entity).second ? alter(quotas, *entity, entry.ops, changes)
                                                : "Ignoring duplicate entity";
        if (fault.empty()) continue;
        answered.error_code = ErrorCode::invalid_request;
        answered.error_message = std::move(fault);
    }
    if (!request.validate_only) std::ranges::move(changes, std::back_inserter(records));
    return response;
}

bool apply(const ClientQuotaRecord& record, QuotaImage& quotas) {
    const auto entity = entity_of(record.entity);
    if (!entity) return false;
    QuotaValues& values = quotas[*entity];
    if (record.remove)
        values.erase(record.key);
    else
        values.insert_or_assign(record.key, record.value);
    if (values.empty()) quotas.erase(*entity);
    return true;
}

DescribeClientQuotasResponse describe_client_quotas(const QuotaImage& quotas,
                                                    const DescribeClientQuotasRequest& request) {
    DescribeClientQuotasResponse response;
    if (FilterFault fault = find_fault(request.components); fault.error != ErrorCode::none) {
        response.error_code = fault.error;
        response.error_message = std::move(fault.why);
        return response;
    }
    response.entries.emplace();
    for (const auto& [entity, values] : quotas) {
        if (request.strict && entity.size() != request.components.size()) continue;
        if (!std::ranges::all_of(request.components, [&](const Component& component) {
                return matches(entity, component);
            }))
            continue;
        auto& entry = response.entries->emplace_back();
        entry.entity = parts_of(entity);
        for (const auto& [key, value] : values) entry.values.push_back({key, value});
    }
    return response;
}

}  // namespace brokerscope::core
