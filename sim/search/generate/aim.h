#pragma once
// Draws the targets, triggers and durations of random faults from what a scenario will do, and
// collects the faults. Internal to this folder.
//
// Faults are written one incident at a time. An incident is dropped, and another one drawn, if it
// needs a node that an earlier incident has stopped, or stops a node that an earlier one needs.
// Each function here draws, so no expression may call two of them (see dice.h).

#include "sim/search/generate/cast.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

class Aim {
public:
    struct Target {
        std::string text;  ///< a name or a role, as YAML
        std::string node;  ///< who that is at the start; empty: an unknown broker
    };
    /// A trigger, and the interval in which it fires.
    struct Moment {
        std::string text;
        std::int64_t from = 0;
        std::int64_t to = 0;
    };
    struct End {
        std::string text;  ///< with its leading comma; empty: until the run settles
        std::int64_t span = 0;
    };
    /// An event that will occur at least `times` times between `from` and `to`.
    struct Cue {
        std::string event;
        std::int64_t times = 1;
        std::int64_t from = 0;
        std::int64_t to = 0;
    };
    /// Requests that will be sent; `event` is their filter, such as `api: Produce, kind: request`.
    using Traffic = Cue;

    Aim(const Cast& cast, Dice& dice);

    const Cast& cast() const { return cast_; }
    Dice& dice() { return dice_; }
    const Cast::Flow& flow() const { return cast_.flows.front(); }
    const Cast::Topic& topic() const { return cast_.topics[flow().topic]; }
    /// The partition that the main flow writes to: `orders/0`.
    std::string partition() const;

    /// A replica of `partition()`; rank 0 is the leader. Named by ID if the assignment is known.
    Target replica(std::int64_t rank) const;
    Target any_replica();
    /// A broker by ID, more often one with a replica of `partition()`.
    Target broker();
    /// A broker or the controller, by ID or by role.
    Target server();
    Target instance_of(const Cast::Client& client);
    Target client();
    Target anybody();
    static Target named(const std::string& node) { return {node, node}; }
    /// One of the clients that satisfy `is_wanted`, or null.
    const Cast::Client* client_with(bool (*is_wanted)(const Cast::Client&));

    /// A time while the main flow runs, within the first `percent` of it.
    std::int64_t busy_time(std::int64_t percent = 90);
    /// Usually a busy time; sometimes during startup or after the last record.
    std::int64_t time();
    static Moment at(std::int64_t time);
    /// At one of the occurrences of `cue`.
    Moment on(const Cue& cue);
    Moment moment();
    /// Requests or responses that will be sent.
    Traffic messages();
    /// A duration below, around or above the cluster's timeouts.
    std::int64_t span();
    static End after(std::int64_t span);
    End end();

    /// Adds a fault to the current incident.
    void add(const Moment& when, std::string_view action, const End& end = {"", 0});
    /// The incident has no effect unless `target` is running during `when`.
    void needs(const Target& target, const Moment& when);
    /// The incident keeps `target` down.
    void stops(const Target& target, const Moment& when, const End& end);
    /// The incident causes `cue`, on which a later incident can fire.
    void causes(Cue cue);
    /// Keeps the current incident and returns true, unless it conflicts with an earlier one.
    bool commit();
    const std::string& text() const { return kept_.text; }

private:
    struct Claim {
        std::string node;
        std::int64_t from = 0;
        std::int64_t to = 0;
        bool overlaps(const Claim& other) const;
    };
    struct Script {
        std::string text;
        std::vector<Claim> needed, stopped;
        std::vector<Cue> caused;
    };

    void expect_producer(const Cast::Flow& flow);
    void expect_consumer(const Cast::Client& client);
    void expect_exchange(std::string_view api, const Cast::Client& client, Cue when);
    Cue cue();

    const Cast& cast_;
    Dice& dice_;
    std::vector<Cue> events_;
    std::vector<Traffic> traffic_;
    Script kept_, current_;
};

/// Adds one of the incidents that consist of several coordinated faults, or nothing if the
/// scenario lacks what the drawn one needs.
void add_compound_incident(Aim& aim);
/// The same for a fault at a step of a transaction.
void add_transaction_incident(Aim& aim);

}  // namespace brokerscope::sim
