#pragma once
// Base64 (RFC 4648), for SCRAM and for the records in control messages.

#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::security {

std::string to_base64(std::string_view bytes);
/// The padding is optional. Nothing if `text` is not Base64.
std::optional<std::string> from_base64(std::string text);

}  // namespace brokerscope::sim::security
