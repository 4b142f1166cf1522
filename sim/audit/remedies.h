#pragma once
// The changes to configuration files that can prevent each failure. Internal to this module.
//
// They are rows of the table of remedies, applied at the level at which the user's files set the
// value. They never work against each other, so they can all be applied together.

#include "sim/audit/setup.h"

namespace brokerscope::sim::audit {

struct SettingChange {
    enum class Kind : std::uint8_t { setting, replication_factor, brokers, reassignment };
    ConfigRole role = ConfigRole::broker;
    std::string name;  ///< the Java name
    std::string value;
    Kind kind = Kind::setting;
};

/// Changes that make sense only together.
struct Remedy {
    std::vector<SettingChange> changes;
    std::string note;  ///< what else the user must do or know; may be empty
    std::string_view rule;
};

/// Those that would change something, the most costly first.
std::vector<Remedy> remedies_for(const Setup& setup, Question question, scenario::FaultModel model,
                                 const Wording& say);

Setup with_remedies(Setup setup, const std::vector<Remedy>& remedies);

/// In the spelling of the files that `setup` was made from.
std::vector<FileChange> spell(const Setup& setup, const std::vector<Remedy>& remedies,
                              const Wording& say);

}  // namespace brokerscope::sim::audit
