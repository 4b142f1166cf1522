// Any bytes as what a program sends to a broker of a running cluster. Whatever it was: the cluster
// goes on, and answers the next one who asks.

#include "core/protocol/api_versions.h"
#include "core/protocol/message.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/serve/request_frames.h"

#include <cstdint>
#include <set>

namespace {

using namespace brokerscope;

constexpr std::size_t frame_max = 1 << 20;

class Answers final : public sim::GuestCarrier {
public:
    void on_answer(sim::GuestLink link, const core::SharedBytes&) override {
        answered.insert(link);
    }
    void on_gone(sim::GuestLink) override {}

    std::set<sim::GuestLink> answered;
};

sim::scenario::Scenario cluster() {
    auto loaded = sim::scenario::load(R"(scenario: open
title: Open to anybody
cluster:
  version: "4.4"  # the default version rejects newer requests unread, such as ShareFetch
  brokers: 1
  topics: {orders: {partitions: 2, replicas: [[1], [1]]}}
clients: {}
expect: {}
)",
                                      "open.yaml");
    loaded->came.outside =
        std::make_shared<sim::Outside>(sim::Outside{.advertised = {{"127.0.0.1", 9092}}});
    loaded->came.time_zero = core::WallTime{1'800'000'000'000};
    return std::move(*loaded);
}

class Program {
public:
    Program(sim::Run& run, std::int64_t link, std::string name) : run_(run), link_{link} {
        run_.receive(
            {.kind = sim::GuestInput::Kind::open, .link = link_, .program = std::move(name)});
    }
    void send(core::SharedBytes frame) {
        run_.receive(
            {.kind = sim::GuestInput::Kind::frame, .link = link_, .frame = std::move(frame)});
        run_.run_until(run_.now() + core::milliseconds(2));
    }

private:
    sim::Run& run_;
    sim::GuestLink link_;
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    static const sim::scenario::Scenario open = cluster();
    Answers answers;
    sim::Run run(open, {.store_trace = false, .carrier = &answers});
    run.run_until(core::Instant{0});

    sim::RequestFrames frames(frame_max);
    frames.add({reinterpret_cast<const std::byte*>(data), size});
    std::optional<Program> stranger;
    for (auto request = frames.next(); request && *request; request = frames.next()) {
        if (!stranger) stranger.emplace(run, 1, (*request)->client_id);
        stranger->send((*request)->frame);
    }

    Program next(run, 2, "next");
    next.send(core::SharedBytes(
        core::encode_request(core::RequestHeader{core::ApiVersionsRequest::api, 0, 1, "next"},
                             core::ApiVersionsRequest{})));
    run.run_until(run.now() + core::seconds(1));
    if (!answers.answered.contains(sim::GuestLink{2})) __builtin_trap();
    return 0;
}
