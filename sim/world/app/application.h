#pragma once
// A client of the scenario as a node: its producing and its consuming side, each with connections
// of its own.

#include "core/env/env.h"
#include "sim/scenario/scenario.h"
#include "sim/world/app/consumers/consuming.h"
#include "sim/world/app/consumers/database_sink.h"
#include "sim/world/app/producers/outbox.h"
#include "sim/world/app/producers/producing.h"
#include "sim/world/app/record_directory.h"

#include <deque>
#include <memory>
#include <optional>

namespace brokerscope::sim {

/// What an application keeps in its own database: it survives the process.
struct ApplicationMemory {
    Outbox outbox;
    /// What it was told to send beside the scenario's entries; a deque, since entries refer to
    /// them.
    std::deque<scenario::Send> told;
    std::map<std::string, ReportedRows> rows;  ///< of its own tables, by topic
    ReportedRows sink_rows;                    ///< of its sink, if it is the first of its reader
    bool lived = false;                        ///< a process ran before
};

/// A client's part in the database of its sink. A reader is a group, or the instances of a client.
struct SinkShare {
    ReportedRows* rows = nullptr;  ///< of the first client of its reader
    std::string suffix = {};       ///< see `DatabaseOptions`
    std::string inbox = {};
};

struct ApplicationOptions {
    const scenario::Client& spec;  ///< outlives the application
    std::uint64_t seed = 1;
    std::optional<core::ProducerOptions> producer;  ///< as `spec` has a producer
    std::optional<core::ConsumerOptions> consumer;
    std::optional<core::ProducerOptions> output;  ///< of what its consuming side writes
    SinkShare sink;                               ///< if `spec` has one
};

class Application final : public core::Handler {
public:
    /// `env`, `work_clock`, `memory` and `records` outlive it.
    Application(core::Env& env, core::Clock& work_clock, const ApplicationOptions& options,
                ApplicationMemory& memory, const RecordDirectory& records);

    void on_start() override;
    void on_connected(core::ConnectionId connection) override;
    void on_frame(core::ConnectionId connection, core::Frame frame) override;
    void on_closed(core::ConnectionId connection, core::CloseReason reason) override;
    void on_shutdown() override;

    /// Sends these records too, from now on. Pre: it has a producer, if they go to a topic.
    void send(scenario::Send entry) { producing_->send(std::move(entry)); }

    /// Every send has its outcome and everything polled is processed.
    bool is_done() const;
    /// Nothing to read is left, and its group is at rest.
    bool is_caught_up() const { return !consuming_ || consuming_->is_caught_up(); }
    /// Its consumer met an error that it cannot go on from.
    bool has_stopped_reading() const { return consuming_ && consuming_->has_stopped(); }

private:
    void on_side_closed();

    core::Env& env_;
    std::unique_ptr<Sink> sink_;  ///< null: effects are only told
    std::unique_ptr<ProducingApplication> producing_;
    std::unique_ptr<ConsumingApplication> consuming_;
    int sides_open_ = 0;
};

}  // namespace brokerscope::sim
