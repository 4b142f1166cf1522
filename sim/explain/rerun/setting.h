#pragma once
// The settings of a scenario: their values in force, and changes to them as `--set` takes them.

#include "sim/scenario/scenario.h"
#include "sim/scenario/yaml/document.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::cause {

/// Where a key is set. The keys of `application`, `layout` and `cluster` are paths of the scenario
/// format, below a client, a topic and `cluster`. The others are Kafka's settings. `group` is a
/// client's share group.
enum class Scope : std::uint8_t {
    producer,
    consumer,
    group,
    application,
    topic,
    layout,
    broker,
    cluster
};

/// One value to change.
struct Setting {
    Scope scope = Scope::producer;
    std::string target;  ///< the client (all its instances) or the topic; empty: the cluster
    std::string key;     ///< `acks`, `process.commit`
    std::string value;   ///< `null` removes it
    std::string was;     ///< the value in force, defaults included; may be empty
    std::string option;  ///< the argument of `--set`: `clients.shop.producer.acks=all`
    friend bool operator==(const Setting&, const Setting&) = default;
};

/// Kafka's default; empty if there is none.
std::string default_value(Scope scope, std::string_view key);

/// The largest value that Kafka accepts.
std::int64_t largest_value(Scope scope, std::string_view key);

class ScenarioSettings {
public:
    /// `scenario` outlives the object.
    explicit ScenarioSettings(const scenario::Scenario& scenario);
    const scenario::Scenario& scenario() const { return scenario_; }

    /// Empty if it is not set and has no default. Nothing if the target has no such scope.
    std::optional<std::string> get(Scope scope, std::string_view target,
                                   std::string_view key) const;
    bool is_written(Scope scope, std::string_view target, std::string_view key) const;
    /// Whether `word` occurs below a top-level key, such as `faults`.
    bool names(std::string_view part, std::string_view word) const;
    Setting change(Scope scope, std::string_view target, std::string_view key,
                   std::string_view value) const;
    /// The keys or positions below an application's `key`, as parts of a path.
    std::vector<std::string> children(std::string_view client, std::string_view key) const;

    /// For each setting that differs from its default, the change that restores the default.
    std::vector<Setting> resets() const;

    /// The first instance of each simulated client.
    const std::vector<const scenario::Client*>& clients() const { return clients_; }
    /// Whether a client reads or writes a topic.
    bool uses(const scenario::Client& client, std::string_view topic) const;

private:
    std::string path_of(Scope scope, std::string_view target, std::string_view key) const;
    const scenario::ConsumerSpec* share_consumer(std::string_view family) const;
    const scenario::Node* node_at(const std::string& path) const;
    const scenario::Settings* own_settings(Scope scope, std::string_view client) const;

    const scenario::Scenario& scenario_;
    scenario::Node document_;
    std::vector<const scenario::Client*> clients_;
};

}  // namespace brokerscope::sim::cause
