#pragma once
// A real run with everything that experiments on it need.

#include "sim/experiment/remedy/preventions.h"
#include "sim/experiment/rerun/trial.h"
#include "sim/scenario/load.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <stdexcept>
#include <string>

namespace brokerscope::sim::cause::test {

inline scenario::Scenario scenario_from(const std::string& body, const std::string& variant = "") {
    auto loaded =
        scenario::load("scenario: test\ntitle: Test\n" + body, "test", {.variant = variant});
    if (!loaded) throw std::runtime_error(loaded.error().lines().front());
    return std::move(*loaded);
}

inline Reruns reruns_for(const Recording& recording) {
    auto reruns = reruns_of(recording);
    if (!reruns) throw std::runtime_error("the recording cannot be rerun");
    return std::move(*reruns);
}

struct Experiment {
    explicit Experiment(std::shared_ptr<const Recording> made,
                        std::uint64_t budget = Lab::default_budget)
        : recording(std::move(made)),
          reader(recording->store()),
          reruns(reruns_for(*recording)),
          outcome{recording->report(), find_stalls(reader, reruns.scenario)},
          lab(reruns, outcome, budget) {}
    explicit Experiment(const std::string& body, std::uint64_t budget = Lab::default_budget)
        : Experiment(Recording::make(scenario_from(body)), budget) {}

    Harm harm(std::string_view name, std::string_view who = "") const {
        for (const Harm& one : harms_of(outcome))
            if (one.name == name && (who.empty() || one.who == who)) return one;
        throw std::runtime_error("the run has no " + std::string(name));
    }
    NeededFaults needed(std::string_view name) { return find_needed_faults(lab, harm(name)); }
    Preventions preventions(const Harm& harm, std::span<const scenario::Scenario> variants = {}) {
        return find_preventions(lab, harm, find_needed_faults(lab, harm), variants);
    }

    std::shared_ptr<const Recording> recording;
    TraceReader reader;
    Reruns reruns;
    Outcome outcome;
    Lab lab;
};

/// A producer without idempotence sends five orders, one every second.
inline std::string plain_shop(const std::string& faults) {
    return R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop:
    producer: {enable.idempotence: false}
    send: {topic: orders, count: 5, every: 1s}
expect: {}
faults:
)" + faults;
}

constexpr const char* lose_third_response =
    "  - {when: {message.sent: {api: Produce, kind: response}, nth: 3}, do: lose}\n";

}  // namespace brokerscope::sim::cause::test
