#pragma once
// A sink that is an SQLite database on the client's disk. How it recognises a repeat is what a
// scenario chooses:
//
//   none          every record has its effect
//   check-first   begin: is the id there?   … time passes …   finish: effect │ note the id
//   insert-first                                              finish: note the id and effect
//
// The bar stands between two transactions: in front of it, or in the time that passes, another
// process may do the same.

#include "core/env/env.h"
#include "sim/world/app/consumers/sink.h"
#include "sim/world/database/application_database.h"

#include <memory>
#include <string>

namespace brokerscope::sim {

enum class InboxRule : std::uint8_t { none, check_first, insert_first };

struct DatabaseSinkOptions {
    DatabaseOptions database;
    InboxRule inbox = InboxRule::none;
    std::string effect;  ///< what a row stands for in the trace; empty: nothing is counted
};

class DatabaseSink final : public Sink {
public:
    /// `env` and `reported` outlive it.
    DatabaseSink(core::Env& env, DatabaseSinkOptions options, ReportedRows& reported);

    SinkAnswer begin(const WorkItem& item) override;
    SinkAnswer finish(const WorkItem& item, std::optional<core::Offset> next) override;
    bool store(std::span<const WorkItem> items) override;
    std::vector<WorkItem> left() override;
    std::optional<core::Offset> position(const core::TopicPartition& partition) override;

private:
    /// Opens it, if that has not succeeded yet. Null: not now.
    ApplicationDatabase* database();
    /// Tells of committed rows. `has_own`: the last is the caller's, who tells its effect. Any
    /// other is the work of a process that died, or met an error, between its commit and its
    /// report.
    void report(bool has_own);

    core::Env& env_;
    DatabaseSinkOptions options_;
    ReportedRows& reported_;
    std::unique_ptr<ApplicationDatabase> database_;
};

}  // namespace brokerscope::sim
