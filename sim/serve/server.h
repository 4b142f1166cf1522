#pragma once
// A simulated cluster on loopback ports, for programs that know nothing of it.
//
//   sockets ◀──▶ Gateway ◀──▶ Switchboard ◀──▶ Run

#include "sim/run/run.h"
#include "sim/serve/control/control.h"
#include "sim/serve/gateway.h"
#include "sim/serve/real_time.h"
#include "sim/serve/response_gate.h"
#include "sim/serve/switchboard.h"

#include <chrono>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace brokerscope::sim {

class DataFolder;

struct ServerOptions {
    GatewayOptions gateway;  ///< ports: none means any
    double speed = 1;        ///< seconds of virtual time in a real one
    bool records = false;    ///< keeps the trace and what came, so that the run can be stored
    std::optional<std::int64_t> history_max = std::nullopt;  ///< see Outside
    std::shared_ptr<DataFolder> data = nullptr;              ///< pre: without `records`
    /// Gets a sentence for each file of `data` that is restored or truncated.
    std::function<void(const std::string&)> on_data_change = {};
};

class Server final : private core::trace::EventSink {
public:
    /// Boots the cluster; from then on programs find it. Errors: a port that is taken, a cluster
    /// that does not come up.
    static std::expected<std::unique_ptr<Server>, std::string> start(scenario::Scenario scenario,
                                                                     ServerOptions options);

    /// Where each broker is reached.
    const std::vector<core::Endpoint>& endpoints() const { return gateway_->endpoints(); }
    /// The same, as programs want it: `127.0.0.1:9092,127.0.0.1:9093`.
    std::string bootstrap_servers() const;
    /// Serves until `go_on`, which is asked several times a second, says no.
    void serve(const std::function<bool()>& go_on);
    /// One round of `serve`, for a caller that decides what becomes of each input: `take` lets the
    /// cluster work until a client sends something or `at_most` is over, and `deliver` passes it
    /// on.
    std::vector<GuestInput> take(std::chrono::milliseconds at_most);
    void deliver(const GuestInput& input);
    /// Runs ahead of real time. No client is heard meanwhile, so sessions may expire.
    void skip(core::Duration time);
    /// Sends a request of the server itself to the broker at this position in the scenario, and
    /// serves clients until the response comes. Returns nothing if it does not come in ten seconds.
    std::optional<core::SharedBytes> exchange(std::size_t broker, core::Bytes request);
    /// One round of serving clients while the server waits for something itself.
    void serve_meanwhile(std::chrono::milliseconds at_most);
    /// From now on, what clients send during such a wait is kept for the next `take`.
    void defer_clients() { defers_clients_ = true; }
    /// `listener` is called after inputs and events, before any client hears of their effects.
    void on_progress(std::function<void()> listener) { on_progress_ = std::move(listener); }
    void report_progress() const;
    /// Sends everybody away and brings the run to its end; `go_on` may stop that.
    void end(const std::function<bool()>& go_on);
    /// After `end`, shuts the cluster down cleanly, so that its data needs no recovery.
    void close_data();

    /// Programs may steer it by `control` from now on, also to its end.
    void set_control(std::unique_ptr<Control> control) { control_ = std::move(control); }
    Control* control() { return control_.get(); }

    Run& run() { return *run_; }
    Gateway& gateway() { return *gateway_; }
    Switchboard& switchboard() { return switchboard_; }
    /// Lines for whoever runs it, since the last call: about connections, and about programs.
    std::vector<std::string> notes();
    /// How far virtual time is behind the real one.
    core::Duration behind() const;

private:
    Server(std::unique_ptr<Gateway> gateway, double speed)
        : gateway_(std::move(gateway)), switchboard_(*gateway_), time_(speed) {}
    Outside describe_outside(const ServerOptions& options);
    std::expected<void, std::string> recover();
    std::string topic_id_at(core::trace::Name node, const std::string& topic);
    void on_event(const core::trace::Event& event) override;
    /// Lets the world work up to the real time, and its answers leave. False: it is still behind.
    bool catch_up();

    std::unique_ptr<Gateway> gateway_;
    Switchboard switchboard_;
    std::shared_ptr<DataFolder> data_;
    ResponseGate gate_{switchboard_};  ///< only with `data_`
    std::set<core::trace::Name> open_transactions_;
    std::unique_ptr<Run> run_;
    std::unique_ptr<Control> control_;
    RealTime time_;
    std::function<void()> on_progress_;
    std::size_t advice_told_ = 0;
    bool defers_clients_ = false;
    std::vector<GuestInput> deferred_;
};

}  // namespace brokerscope::sim
