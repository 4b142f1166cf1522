#pragma once
// A change being written for the clients and topics that a harm concerns. Internal to this module.

#include "core/config/config_table.h"
#include "sim/experiment/remedy/changes.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::cause {

class Draft {
public:
    /// The first instance of a client stands for all of them.
    struct Producer {
        const scenario::Client* client;
        const scenario::ProducerSpec* spec;
        std::string get(std::string_view key) const;
    };
    struct Consumer {
        const scenario::Client* client;
        const scenario::ConsumerSpec* spec;
        std::string get(std::string_view key) const;
        const scenario::Process& process() const { return spec->process; }
        bool subscribes() const { return !spec->subscribe.empty(); }
        bool is_classic() const { return subscribes() && get("group.protocol") != "consumer"; }
        bool can_commit() const { return process().given && !spec->group().empty(); }
    };

    /// All three outlive the draft.
    Draft(const scenario::Scenario& original, const Outcome& result, const Harm& harm);

    const scenario::Scenario& scenario;
    const Outcome& outcome;
    std::vector<Producer> producers;
    std::vector<Consumer> consumers;
    std::vector<const scenario::Topic*> topics;
    std::vector<Setting> settings;

    std::string get(const scenario::Topic& topic, std::string_view key) const;
    std::string broker(std::string_view key) const;
    /// Whether a fault with one of these actions fired in the run.
    bool had(std::initializer_list<std::string_view> actions) const;
    bool had_faults() const;
    bool changes(std::string_view target, std::string_view key) const;

    // Each of these does nothing if the setting already has the value.
    void set(const Producer& producer, std::string_view key, std::string_view value);
    void set(const Consumer& consumer, std::string_view key, std::string_view value);
    void set(const scenario::Topic& topic, std::string_view key, std::string_view value);
    void set_brokers(std::string_view key, std::string_view value);
    /// Of the consumer and, if it is a processor, of its producer.
    void lower_request_timeouts(const Consumer& consumer, std::int64_t value);
    /// A key of the scenario format; `path` leads to it and ends with a dot.
    void set_key(Setting::Owner owner, std::string_view target, std::string_view path,
                 std::string_view key, std::string_view value, std::string_view was);
    /// A key of the client itself, or of its `process`.
    void set_behavior(const Producer& producer, std::string_view key, std::string_view value,
                      std::string_view was);
    void set_behavior(const Consumer& consumer, std::string_view key, std::string_view value,
                      std::string_view was);

    /// Sets a number only if that raises it, or lowers it.
    template <class Client>
    void raise(const Client& client, std::string_view key, std::int64_t value) {
        if (compare(client.get(key), value) < 0) set(client, key, std::to_string(value));
    }
    template <class Client>
    void lower(const Client& client, std::string_view key, std::int64_t value) {
        if (compare(client.get(key), value) > 0) set(client, key, std::to_string(value));
    }

private:
    static std::strong_ordering compare(std::string_view text, std::int64_t value);
};

}  // namespace brokerscope::sim::cause
