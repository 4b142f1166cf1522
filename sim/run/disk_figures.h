#pragma once
// What the disks and processors of the brokers have done since time 0. No event tells of it: they
// count, and are asked at the beginning and at the end.

#include "sim/judge/metrics/metric_values.h"
#include "sim/scenario/scenario.h"
#include "sim/world/node/world.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace brokerscope::sim {

class DiskFigures {
public:
    /// Both outlive it. Pre: at the first call the world has the scenario's brokers.
    DiskFigures(World& world, const scenario::Scenario& scenario)
        : world_(world), scenario_(scenario) {}

    /// Counts from now on.
    void begin() { before_ = look(); }
    /// What comes now does not count: an audit reads everything.
    void end() { after_ = look(); }

    /// Of one broker, by its place in the scenario; zeros before `begin`.
    MetricValues values_of(std::size_t broker) const;
    /// The sum over all brokers.
    MetricValues values() const;
    /// Bytes of clients' records that went into the page caches, and out of them.
    std::int64_t copied_bytes() const;

private:
    struct Work {
        MetricValues figures;
        std::int64_t copied_bytes = 0;
    };
    Work look(std::size_t broker) const;
    std::vector<Work> look() const;
    Work done_by(std::size_t broker) const;

    World& world_;
    const scenario::Scenario& scenario_;
    std::vector<Work> before_;
    std::vector<Work> after_;  ///< empty: it goes on
};

}  // namespace brokerscope::sim
