#pragma once
// The table of requirements: what the settings of a producer, a topic and a group must be for a
// check to be guaranteed. docs/reference/guarantee-requirements.md is generated from it.

#include "sim/judge/guarantee/check_set.h"
#include "sim/judge/guarantee/terms.h"

#include <span>
#include <string_view>

namespace brokerscope::sim {

/// The part of a record's path that a requirement is about. `GuaranteeRequirement::of` says which
/// members are set.
struct RecordPath {
    const Terms& terms;
    const ProducerTerms* producer = nullptr;
    std::string_view topic = {};
    const GroupTerms* group = nullptr;
    const scenario::Service* service = nullptr;
};

struct GuaranteeRequirement {
    enum class Of : std::uint8_t {
        run,
        producer,
        written_topic,  ///< with its producer
        group,
        read_topic,  ///< with its group
        source,      ///< a producer, and a group that reads its records
        output,      ///< a group, and the producer of one of its members
        service,
    };
    /// What it takes for a violation if the requirement is not met.
    enum class Needs : std::uint8_t {
        nothing,
        incident,  ///< an exception (exceptions.h) must also cover the violation
        account,   ///< only the account shows it, which follows a record's whole route (routes.h)
    };
    CheckSet checks;
    Of of = Of::run;
    std::string_view text;
    /// Why it is not met; nothing if it is.
    Allowance (*unmet)(const RecordPath&) = nullptr;
    Needs needs = Needs::nothing;
    /// Without it, an old record can take effect again, but the newer ones then follow again too.
    bool is_about_replays = false;
};

/// A report names the first that is not met.
std::span<const GuaranteeRequirement> guarantee_requirements();

}  // namespace brokerscope::sim
