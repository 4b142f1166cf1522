#pragma once
// The kinds of fault that each model allows, and how one becomes an explicit fault at a step.

#include "sim/scenario/scenario.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// How long a fault lasts, by the timeout that it outlasts.
enum class FaultLength : std::uint8_t {
    brief,     ///< none
    failover,  ///< broker.session.timeout.ms
    request,   ///< request.timeout.ms
    session,   ///< a consumer's session timeout
    lag,       ///< replica.lag.time.max.ms, and then a failover
    delivery,  ///< delivery.timeout.ms
    commit,    ///< auto.commit.interval.ms
};
inline constexpr std::int64_t fault_length_count = 7;

core::Duration duration_of(FaultLength length, const scenario::Scenario& scenario);

struct FaultKind {
    /// Relative to the step at which the fault is injected.
    enum class Target : std::uint8_t {
        broker,
        rack,
        follower,
        followers,  ///< all in the ISR
        isr,
        brokers,
        machines,  ///< the brokers, the controllers and the running clients
        client,
        message,
        link,  ///< between the step's broker and its peer
        pair,  ///< the step's broker and any one other node
        partition,
        controller,  ///< the active one
    };
    enum class Act : std::uint8_t {
        crash,
        power_loss,
        pause,
        shutdown,
        isolate,
        cut_from_brokers,
        cut_from_controller,  ///< from the whole quorum
        cut_from_cluster,     ///< from both; clients still reach the target
        cut,
        cut_inbound,
        cut_outbound,
        lose,
        lose_silently,
        delay,
        join,
        hold,  ///< a request, until a step after its sender has given up on it
        elect,
        reassign,
        error,        ///< one that the client retries
        fatal_error,  ///< one that it does not
    };

    scenario::FaultModel model = scenario::FaultModel::one_broker;
    Target target = Target::broker;
    Act act = Act::crash;
    FaultLength length = FaultLength::brief;
    /// It degrades the cluster, so other faults are also tried at the steps that follow from it.
    bool opens_sequence = false;

    /// `broker-crash`.
    std::string name() const;
    /// Whether it is aimed only once at each place, after the more dangerous kinds.
    bool is_aimed_last() const { return target == Target::pair || target == Target::followers; }
    /// It is of use only together with a later release or fault.
    bool needs_sequel() const { return act == Act::hold || length == FaultLength::commit; }
};

/// Within each model, the kinds that most often do harm come first.
std::vector<FaultKind> fault_kinds_of(const std::vector<scenario::FaultModel>& models);

}  // namespace brokerscope::sim
