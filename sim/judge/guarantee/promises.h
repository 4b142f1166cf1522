#pragma once
// Whether something is guaranteed and why, and the settings of a topic that decide it.

#include "sim/judge/guarantee/circumstances.h"
#include "sim/scenario/check_table.h"
#include "sim/scenario/scenario.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

struct Promise {
    bool given = false;
    std::string because;  ///< the setting that gives it, or the one that takes it away
    /// The client, group, topic or partition that `because` is about; may be empty.
    std::string subject;
    /// The failures behind `because`, in order.
    struct Failure {
        Hit::Kind kind = Hit::Kind::crash;
        std::string node;
        std::uint64_t event = 0;
        friend bool operator==(const Failure&, const Failure&) = default;
    };
    std::vector<Failure> failures;
    friend bool operator==(const Promise&, const Promise&) = default;
};

/// By check name, all of `check_names`.
using Promises = std::map<std::string_view, Promise>;

/// Does a fault outlive even the settling, so that not everything comes to rest?
bool has_endless_fault(const std::vector<scenario::Fault>& faults);
/// Does it read a partition from its beginning where it has no offset?
bool resets_to_earliest(const scenario::Client& client);

/// Does it elect a leader that may not be in sync, now or as one of several choices?
bool asks_unclean_election(const scenario::Action& action);

/// Is it a `set-config`, now or as one of several choices?
bool changes_settings(const scenario::Action& action);

/// The topic's own setting, else the cluster's, else `otherwise`. If a real program or a
/// `set-config` changes it, the weakest value that it ever has.
std::string topic_setting(const scenario::Scenario& scenario, std::string_view topic,
                          std::string_view name, std::string_view otherwise);
std::string topic_setting(const scenario::Scenario& scenario, const scenario::Topic& topic,
                          std::string_view name, std::string_view otherwise);
/// min.insync.replicas as the broker applies it: never more than there are replicas.
std::int32_t effective_min_isr(const scenario::Scenario& scenario, const scenario::Topic& topic);
/// The highest effective value that a `set-config` gives it, or 0.
std::int32_t highest_min_isr_set(const scenario::Scenario& scenario, const scenario::Topic& topic);

}  // namespace brokerscope::sim
