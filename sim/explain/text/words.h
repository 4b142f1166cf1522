#pragma once
// Turns the values of one run into text: names, lists, durations, settings and faults.

#include "core/trace/events.h"
#include "sim/language/speech.h"
#include "sim/scenario/scenario.h"

#include <functional>
#include <string>
#include <vector>

namespace brokerscope::sim::narrative {

namespace trace = core::trace;

struct Words {
    const trace::NameTable& names;
    const scenario::Scenario& scenario;
    std::string_view language;
    Speech say{language};

    /// `text` with a final period.
    std::string sentence(std::string_view text) const;
    /// Appends a sentence to a paragraph.
    void append(std::string& paragraph, Translatable pattern,
                const Arguments& arguments = {}) const;
    /// The sentences that are not empty.
    std::string paragraph(std::vector<std::string> sentences) const;
    /// `text` in parentheses, to follow a word; empty if `text` is.
    std::string aside(std::string_view text) const;
    /// `a`, `a and b`, `a, b and c`.
    std::string list(const std::vector<std::string>& items) const;
    std::string join(const std::vector<std::string>& items, std::string_view separator) const;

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
    /// `fault 0`, with its ID if it has one.
    std::string fault(std::int32_t number) const;
    /// The nodes or messages that an action names.
    std::string target(const scenario::Action* action) const;
    /// The nodes that have a role, such as `leader(orders/0)`.
    using RoleHolders = std::function<std::vector<std::string>(const scenario::NodeRef&)>;
    enum class Form : std::uint8_t { noun, clause };
    /// What a fault did when it fired: `a crash of broker-1`, or `broker-1 crashes`. Without
    /// `holders`, it names roles.
    std::string action(const trace::FaultFired& fired, const RoleHolders& holders = {},
                       Form form = Form::noun) const;

    bool is_real(trace::Name node) const { return scenario.is_real(names.text(node)); }
    /// The client's group.id; empty without one.
    std::string group_of(trace::Name client) const;
    /// A producer or consumer setting; `otherwise` is Kafka's default.
    std::string setting(std::string_view client, std::string_view key,
                        std::string_view otherwise) const;
    /// min.insync.replicas as the brokers of this run apply it.
    std::int32_t min_isr(trace::Partition partition) const;
};

/// The scenario's action that fired; null if the scenario does not have that fault.
const scenario::Action* action_of(const trace::FaultFired& fired, const Words& words);

std::string duration_text(core::Duration duration);
/// `20.5 ms`, or `4.150 s`.
std::string step_time(core::Instant time);

}  // namespace brokerscope::sim::narrative
