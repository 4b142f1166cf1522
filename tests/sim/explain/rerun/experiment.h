#pragma once
// A real run with everything that experiments on it need.

#include "sim/explain/explanation.h"
#include "sim/explain/rerun/causes.h"
#include "sim/explain/rerun/outcome_listener.h"
#include "sim/explain/rerun/trial.h"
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
    explicit Experiment(std::shared_ptr<const Recording> made)
        : recording(std::move(made)),
          reader(recording->store()),
          reruns(reruns_for(*recording)),
          original(measure_trace(reader, reruns.scenario, recording->report())) {}
    explicit Experiment(const std::string& body)
        : Experiment(Recording::make(scenario_from(body))) {}

    Explanation explained() {
        return explain({.reader = reader,
                        .graph = recording->graph(),
                        .report = recording->report(),
                        .scenario = recording->scenario(),
                        .variants = {},
                        .reruns = &reruns},
                       {})
            .value();
    }

    std::shared_ptr<const Recording> recording;
    TraceReader reader;
    Reruns reruns;
    Rerun original;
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
