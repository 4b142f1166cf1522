#pragma once
// Where source code gives a value to a setting that decides delivery. This follows no variable and
// no call, so it can show that a value is unsafe, but never that all are safe. Internal to this
// module.

#include "sim/scenario/config_files/config_file.h"
#include "sim/scenario/config_files/document.h"

namespace brokerscope::sim::config_files {

struct Assignment {
    core::ConfigRole role;
    Setting setting;        ///< its value is empty if it is no literal
    std::string safe_code;  ///< the same code with a safe value; empty if the value is not unsafe
    std::string safe_value;

    bool is_literal() const { return !setting.value.empty(); }
    bool is_unsafe() const { return !safe_code.empty(); }
};

/// `imports_client` tells Kafka's `replication_factor` from that of another product.
std::vector<Assignment> assignments_in(const Document& code, bool imports_client);

/// The text without its comments, with the same lines.
std::string without_comments(const Document& code);

}  // namespace brokerscope::sim::config_files
