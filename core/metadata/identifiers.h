#pragma once
// Topic names and UUIDs: the rules that brokers and the controller share.

#include "core/base/random.h"
#include "core/base/types.h"

#include <string_view>

namespace brokerscope::core {

/// May a topic be called so? (Topic.validate: 1 to 249 of [a-zA-Z0-9._-], not "." or "..".)
bool is_legal_topic_name(std::string_view name);

/// Does a topic belong to the brokers themselves? (Topic.isInternal)
constexpr bool is_internal_topic(std::string_view name) {
    return name == "__consumer_offsets" || name == "__transaction_state" ||
           name == "__share_group_state";
}

/// Two 64-bit draws as an id that is no reserved one and does not begin with a dash in base64.
Uuid draw_uuid(RandomStream& stream);

}  // namespace brokerscope::core
