#pragma once
// The kinds of fault that each model allows, and how one becomes an explicit fault at a step.

#include "sim/experiment/fault_search/failure_limit.h"
#include "sim/experiment/fault_search/protocol_steps.h"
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
        isr,
        brokers,
        machines,  ///< the brokers, the controller and the running clients
        client,
        message,
        link,  ///< between the step's broker and its peer
    };
    enum class Act : std::uint8_t {
        crash,
        power_loss,
        pause,
        shutdown,
        isolate,
        cut_from_brokers,
        cut_from_controller,
        cut_from_cluster,  ///< from both; clients still reach the target
        cut,
        cut_inbound,
        cut_outbound,
        lose,
        lose_silently,
        delay,
        join,
        hold,  ///< a request, until a step after its sender has given up on it
    };

    scenario::FaultModel model = scenario::FaultModel::one_broker;
    Target target = Target::broker;
    Act act = Act::crash;
    FaultLength length = FaultLength::brief;
    /// It degrades the cluster, so other faults are also tried at the steps that follow from it.
    bool opens_sequence = false;

    /// `broker-crash`.
    std::string name() const;
};

/// Within each model, the kinds that most often do harm come first.
std::vector<FaultKind> fault_kinds_of(const std::vector<scenario::FaultModel>& models);

/// The details of a fault that its kind leaves open.
struct FaultDetails {
    core::Duration duration;
    std::size_t pick = 0;           ///< chooses among equal targets
    bool takes_any_broker = false;  ///< instead of the step's own
    bool keeps_some_pages = false;  ///< in a power loss
};

/// What is known about a run when a step occurs.
struct StepContext {
    const scenario::Scenario& scenario;
    const core::trace::NameTable& names;
    const FailureLimit& limit;
};

/// The fault's keys without its trigger, such as `do: {crash: broker-1}, for: 13s`. Nothing if the
/// kind does not apply at this step or would exceed its model's limit.
std::optional<std::string> action_at(const StepOccurrence& occurrence, const FaultKind& kind,
                                     const FaultDetails& details, const StepContext& context);

}  // namespace brokerscope::sim
