#pragma once
// Is the cluster up? What must be there by time 0, when the story begins: every broker registered
// and unfenced, every declared topic with a leader for each partition.

#include "core/trace/events.h"
#include "sim/scenario/scenario.h"

#include <cstddef>
#include <set>
#include <string>

namespace brokerscope::sim {

class Boot {
public:
    /// Both outlive it. Every event of the boot goes to `on_event`.
    Boot(const scenario::Scenario& scenario, const core::trace::NameTable& names)
        : scenario_(scenario), names_(names) {}

    void on_event(const core::trace::Event& event);
    /// What is not there, as a person reads it; empty: everything is.
    std::string missing() const;

private:
    const scenario::Scenario& scenario_;
    const core::trace::NameTable& names_;
    std::size_t unfenced_ = 0;
    std::set<core::trace::Partition> led_;
};

}  // namespace brokerscope::sim
