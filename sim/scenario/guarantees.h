#pragma once
// What `expect: {guarantee: ...}` asks of which records.

#include "sim/scenario/check_table.h"
#include "sim/scenario/scenario.h"

#include <array>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scenario {

/// In the order of the enumerators.
inline constexpr auto guarantee_words = std::to_array<std::string_view>(
    {"none", "at-most-once", "at-least-once", "effectively-once", "exactly-once", "latest-value",
     "key-order", "total-order", "at-least-once"});
/// The key of a map of guarantees that covers all other topics and side effects.
inline constexpr std::string_view other_flows = "default";

constexpr std::string_view to_string(Guarantee guarantee) {
    return guarantee_words[static_cast<std::size_t>(guarantee)];
}
/// `at-least-once (orders)`.
std::string to_string(const ExpectedGuarantee& guarantee);
/// The value of `guarantee`, without `by_default`.
std::string write_guarantees(const std::vector<ExpectedGuarantee>& guarantees);

constexpr bool is_about_order(Guarantee guarantee) {
    return guarantee == Guarantee::key_order || guarantee == Guarantee::total_order;
}

/// The guarantees for records that are sent to `source`, and pass through the topics of `path` on
/// their way to a side effect, which may be unnamed. An entry for the side effect overrides that
/// for the source, and that overrides the rest. Entries for the other topics only add to these.
/// The last one is always about delivery, if only `by_default` or `none`.
std::vector<ExpectedGuarantee> guarantees_for(const Expect& expect, std::string_view effect,
                                              std::string_view source,
                                              const std::set<std::string>& path);
/// What happens to a record in a topic with an entry of its own does not fall under the default.
bool is_overridden_in(const Expect& expect, const ExpectedGuarantee& guarantee,
                      std::string_view topic);

/// The checks whose requirements the settings must meet for a guarantee.
std::vector<Check> checks_of(Guarantee guarantee);
/// Does `expect` list the check, or name a guarantee that it belongs to?
bool asks_for(const Expect& expect, Check check);
/// Does `expect` have a value for this check or count?
bool lists(const Expect& expect, std::string_view name);

/// Kafka has no order across partitions, so a violation of one matters only to a scenario that
/// expects something of it, or that numbers its records.
bool asks_for_total_order(const Scenario& scenario);

}  // namespace brokerscope::sim::scenario
