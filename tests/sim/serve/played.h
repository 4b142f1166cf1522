#pragma once
// A cluster that is open to the outside, and a program that comes to it without sockets.

#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "tests/support/real_client.h"

#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace brokerscope::sim {

inline constexpr std::string_view cluster_text = R"(scenario: test
title: Open to the outside
cluster:
  brokers: 3
  config: {min.insync.replicas: 2}
  topics: {orders: {partitions: 1, replicas: [[1, 2, 3]]}}
clients: {}
expect: {}
)";

/// `sets`: changes, as `--set` takes them.
inline scenario::Scenario cluster(std::vector<std::string> sets = {}) {
    auto loaded = scenario::load(cluster_text, "test.yaml", {.sets = std::move(sets)});
    EXPECT_TRUE(loaded.has_value());
    return std::move(*loaded);
}

/// Plays a program by hand: what the cluster answers lies in `answers`.
class Played : public GuestCarrier {
public:
    explicit Played(scenario::Scenario scenario = cluster()) {
        Outside outside{
            .advertised = {{"127.0.0.1", 19092}, {"127.0.0.1", 19093}, {"127.0.0.1", 19094}},
            .before = std::make_shared<scenario::Scenario>(scenario)};
        outside.advertised.resize(scenario.cluster.brokers.size());
        scenario.came.outside = std::make_shared<Outside>(std::move(outside));
        scenario.came.time_zero = core::WallTime{1'800'000'000'000};  // 2027-01-15T08:00:00Z
        run = std::make_unique<Run>(std::move(scenario),
                                    RunOptions{.carrier = this, .keep_inputs = true});
        run->run_until(core::Instant{0});
        EXPECT_EQ(run->error(), "");
    }
    void on_answer(GuestLink link, const core::SharedBytes& answer) override {
        answers[link].push_back(answer);
    }
    void on_gone(GuestLink link) override { gone.push_back(link); }

    void open(std::int64_t link, std::string program = "my-app", std::size_t broker = 0) {
        run->receive({.kind = GuestInput::Kind::open,
                      .link = GuestLink{link},
                      .program = std::move(program),
                      .broker = broker});
    }
    void send(std::int64_t link, core::SharedBytes request) {
        run->receive({.kind = GuestInput::Kind::frame,
                      .link = GuestLink{link},
                      .frame = std::move(request)});
        wait(core::milliseconds(50));
    }
    void wait(core::Duration time) { run->run_until(run->now() + time); }
    void close(std::int64_t link) {
        run->receive({.kind = GuestInput::Kind::close, .link = GuestLink{link}});
    }
    /// The answer, which must come at once.
    template <class Request>
    Request::Response ask(std::int64_t link, std::int16_t version, const Request& request) {
        std::vector<core::SharedBytes>& told = answers[GuestLink{link}];
        told.clear();
        send(link, test::frame(version, 1, request));
        return core::decode_response<typename Request::Response>(told.at(0), version).value().body;
    }
    void end() {
        run->receive({.kind = GuestInput::Kind::end});
        run->finish();
    }

    std::unique_ptr<Run> run;
    std::map<GuestLink, std::vector<core::SharedBytes>> answers;
    std::vector<GuestLink> gone;
};

}  // namespace brokerscope::sim
