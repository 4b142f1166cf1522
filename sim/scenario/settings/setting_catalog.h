#pragma once
// Classifies the settings of real configuration files: which ones the simulation models, which have
// no bearing on delivery, and which matter but are not modeled.

#include "core/config/config_table.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scenario {

struct SettingClass {
    enum class Kind : std::uint8_t {
        modeled,      ///< a scenario accepts it as written, and it takes effect
        no_bearing,   ///< a scenario accepts it and ignores it, with a note
        not_modeled,  ///< it can affect delivery, so a scenario rejects it
        unknown,      ///< neither Kafka nor the client library has it for this role
    };
    Kind kind = Kind::unknown;
    /// `modeled`: the name under which `Settings` stores it. That is the Java name where there is
    /// one: `delivery.timeout.ms` for librdkafka's `message.timeout.ms`.
    std::string name;
    /// `not_modeled` and `unknown`: a complete message with a remedy. It never contains the value.
    std::string message;
};

/// `profile` is a client's `profile`, such as `java-4.1` or `librdkafka-2.0`; brokers and topics
/// ignore it. `value` is not validated here (`normalize_setting` does that). It matters because a
/// setting that is not modeled has no bearing while it has its default value.
SettingClass classify_setting(core::ConfigRole role, std::string_view profile,
                              std::string_view name, std::string_view value);

/// Every name that the profile accepts for the modeled setting `name`, the library's preferred name
/// first: `message.timeout.ms`, `delivery.timeout.ms`. Empty if `name` is not modeled.
std::vector<std::string_view> setting_spellings(core::ConfigRole role, std::string_view profile,
                                                std::string_view name);

/// True if librdkafka has this name and the Java clients do not, which identifies a file's library.
bool is_librdkafka_only(std::string_view name);

/// True if some profile knows the name for this role, whether or not it is modeled.
bool is_known_setting(core::ConfigRole role, std::string_view name);

/// Every name that `classify_setting` knows for the role. A name with a final dot is a prefix.
std::vector<std::string_view> known_setting_names(core::ConfigRole role, std::string_view profile);

}  // namespace brokerscope::sim::scenario
