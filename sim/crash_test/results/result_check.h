#pragma once
// A result of the program that is compared with the run without faults.

#include "sim/session/inspect/topic_content.h"

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::crash_test {

inline constexpr std::string_view topic_prefix = "topic:";
inline constexpr std::string_view command_prefix = "cmd:";

/// Each line of a command, or each record of a topic, as printable text.
using Items = std::vector<std::string>;

struct ResultCheck {
    std::string what;  ///< `topic:NAME[+NAME…][#FIELD]` or `cmd:COMMAND`
    bool is_exactly_once = false;

    bool is_topic() const { return what.starts_with(topic_prefix); }
    std::string argument() const { return what.substr(what.find(':') + 1); }
    /// Both are empty for a command.
    std::vector<std::string> topics() const;
    std::string field() const;
    /// What is wrong with `what`; empty if nothing is.
    std::string mistake() const;
};

/// `field` is `key`, `value`, `header:NAME` or a JSON pointer into the value (RFC 6901).
std::optional<std::string> field_of(const StoredRecord& record, const std::string& field);
/// The key and the value, if `field` is empty or the record lacks it.
std::string item_of(const StoredRecord& record, const std::string& field);

/// The fields that tell all of these records apart, each with a hash of its values in any order.
std::map<std::string, std::size_t> identifying_fields(std::span<const StoredRecord> records);

}  // namespace brokerscope::sim::crash_test
