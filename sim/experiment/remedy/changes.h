#pragma once
// The table of settings and application behaviors that can prevent a harm.

#include "sim/experiment/rerun/harm.h"
#include "sim/scenario/scenario.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::cause {

/// One value to change, as a user writes it.
struct Setting {
    enum class Owner : std::uint8_t { producer, consumer, application, topic, broker };
    Owner owner = Owner::producer;
    std::string target;  ///< the client (all its instances) or the topic; empty: all brokers
    std::string key;     ///< `acks`, `min.insync.replicas`, `commit`, `on.failure`
    std::string value;   ///< `all`, `2`, `after`, `{count: 4, by: key}`
    std::string was;     ///< the value in the original run, defaults included; may be empty
    std::string set;     ///< the argument of `--set`: `clients.shop.producer.acks=all`
    friend bool operator==(const Setting&, const Setting&) = default;
};

/// One or more rows of the table applied to a scenario, or one of the scenario's variants.
struct Change {
    std::vector<std::string_view> rows;  ///< IDs from `change_ids`; empty for a variant
    std::vector<Setting> settings;       ///< only those that differ from the original run
    std::optional<std::string> variant;  ///< its name; an empty name is the base scenario
};

/// The IDs of the table's rows, such as `acks-all` and `inbox`.
std::vector<std::string_view> change_ids();

/// The changes that could affect `harm`, most promising first, each applied to the clients and
/// topics concerned. Changes that would leave the scenario as it is are omitted.
std::vector<Change> changes_for(const scenario::Scenario& scenario, const Outcome& outcome,
                                const Harm& harm);

/// Both changes together; nothing if they give one setting two values.
std::optional<Change> combine(const Change& first, const Change& second);

/// `scenario` with the change's settings; nothing if the result is not a valid scenario.
std::optional<scenario::Scenario> with_change(const scenario::Scenario& scenario,
                                              const Change& change);

}  // namespace brokerscope::sim::cause
