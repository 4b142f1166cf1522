#pragma once
// A scenario back to YAML that `load` reads to the same value: what `show` prints, and how edits
// and shrunk cases are saved.

#include "sim/scenario/scenario.h"

#include <string>

namespace brokerscope::sim::scenario {

struct WriteOptions {
    /// Also every modelled configuration with Kafka's default.
    bool configuration_defaults = false;
    /// Also what compares it with its variants, as comments: they are not there to be run.
    bool comparisons = false;
};

/// The story as it stands, its variants left out, and what compares it with them.
std::string to_yaml(const Scenario& scenario, const WriteOptions& options = {});

/// One fault as an entry of `faults`, on one line: `{at: 3s, do: {crash: broker-1}}`.
std::string to_yaml(const Fault& fault);

/// An event as `when` and `until` write it: `{leader.elected: {partition: orders/0}, nth: 2}`.
std::string to_yaml(const EventMatch& event, const Nth& nth);

}  // namespace brokerscope::sim::scenario
