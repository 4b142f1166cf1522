#pragma once
// Turns the values of one run into text: names, lists, durations, settings, errors and faults.

#include "core/trace/events.h"
#include "sim/experiment/explain/catalog.h"
#include "sim/scenario/scenario.h"

#include <string>
#include <vector>

namespace brokerscope::sim::narrative {

namespace trace = core::trace;

/// One statement, without a final period.
struct Statement {
    std::string text;    ///< to start a sentence with
    std::string clause;  ///< to use inside a sentence
};

struct Words {
    const trace::NameTable& names;
    const scenario::Scenario& scenario;
    std::string_view language;

    std::string say(Message message, const Arguments& arguments = {}) const;
    /// Placeholders that `arguments` lacks are filled from the fields of `event`.
    Statement state(Message message, const Arguments& arguments,
                    const trace::Event* event = nullptr) const;
    /// `text` with a final period.
    std::string sentence(std::string_view text) const;
    /// Appends a sentence to a paragraph.
    void append(std::string& paragraph, Message message, const Arguments& arguments = {}) const;
    /// `text` in parentheses, to follow a word; empty if `text` is.
    std::string aside(std::string_view text) const;
    /// `a`, `a and b`, `a, b and c`.
    std::string list(const std::vector<std::string>& items) const;
    std::string join(const std::vector<std::string>& items, Message separator) const;

    std::string name(trace::Name name) const { return std::string(names.text(name)); }
    std::string partition(trace::Partition partition) const;
    /// As Kafka's logs write it: `orders-0`.
    std::string topic_partition(trace::Partition partition) const;
    std::string broker(core::BrokerId broker) const;
    std::string brokers(const trace::BrokerList& brokers) const;
    /// `offset 2`, `offsets 2 and 3`.
    std::string offsets(const std::vector<core::Offset>& offsets) const;
    /// `group billing`, or the name of a consumer without a group.
    std::string consumer(std::string_view scope) const;
    /// The error's name, followed by its meaning if the catalog has one.
    std::string error(std::string_view name) const;
    /// `fault 0`, with its ID if it has one.
    std::string fault(std::int32_t number) const;
    /// The nodes or messages that an action names.
    std::string target(const scenario::Action* action) const;
    /// What a fault did when it fired: `a crash of broker-1`.
    std::string action(const trace::FaultFired& fired) const;

    bool is_real(trace::Name node) const { return scenario.is_real(names.text(node)); }
    /// The client's group.id; empty without one.
    std::string group_of(trace::Name client) const;
    /// A producer or consumer setting; `otherwise` is Kafka's default.
    std::string setting(std::string_view client, std::string_view key,
                        std::string_view otherwise) const;
    /// ` (acks=1)`; empty for a real client, whose settings are unknown.
    std::string setting_aside(trace::Name client, std::string_view key,
                              std::string_view otherwise) const;
    /// min.insync.replicas as the brokers of this run apply it.
    std::int32_t min_isr(trace::Partition partition) const;
};

std::string duration_text(core::Duration duration);
std::optional<trace::Partition> find_partition(std::string_view text,
                                               const trace::NameTable& names);

/// The action that fired; for `one.of`, the first choice of that kind. Null if it is unknown.
const scenario::Action* action_of(const trace::FaultFired& fired, const Words& words);
/// The sets of nodes that an action names.
std::vector<const scenario::NodeRefs*> nodes_of(const scenario::Action& action);

}  // namespace brokerscope::sim::narrative
