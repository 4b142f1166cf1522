#pragma once
// The message catalog: every word of an explanation, in English and Chinese.
//
// The entries are in catalog.inc. A pattern has `{placeholders}` and no final period, so it can be
// used as a sentence or as a clause.

#include "core/base/types.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::narrative {

enum class Message : std::uint16_t {
#define MESSAGE(name, english, chinese) name,
#include "sim/experiment/explain/catalog.inc"
#undef MESSAGE
};

struct CatalogEntry {
    std::string_view name;
    std::string_view english;
    std::string_view chinese;
};
/// In the order of `Message`.
std::span<const CatalogEntry> catalog();

/// The message for an identifier from another table: `("fault", "power-loss")` finds
/// `fault_power_loss`. Nothing if the catalog has none.
std::optional<Message> find_message(std::string_view prefix, std::string_view identifier);

/// The pattern in `language`; English unless that is `zh`.
std::string_view pattern_of(Message message, std::string_view language);

struct Argument {
    Argument(std::string_view placeholder, std::string_view text);
    Argument(std::string_view placeholder, std::int64_t number);
    Argument(std::string_view placeholder, core::Offset offset);

    std::string_view name;
    std::string value;
};
using Arguments = std::vector<Argument>;
using Lookup = std::function<std::optional<std::string>(std::string_view placeholder)>;

/// Fills in each placeholder from `arguments`, or else from `more`. One that neither has is kept.
std::string say(Message message, std::string_view language, const Arguments& arguments = {},
                const Lookup& more = {});

}  // namespace brokerscope::sim::narrative
