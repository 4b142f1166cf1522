#pragma once
// Whom a client quota is for, as the requests and the record have it that name quotas (KIP-546): a
// list of parts, such as `client-id` shop. A part without a name is the default, for all who have
// no quota of their own.

#include "core/protocol/codec.h"

#include <optional>
#include <string>

namespace brokerscope::core {

struct QuotaEntityData {
    WIRE_FIELDS(QuotaEntityData,
        (std::string, entity_type)  ///< `client-id`, `user`, `ip`
        (std::optional<std::string>, entity_name)
    )
};

}  // namespace brokerscope::core
