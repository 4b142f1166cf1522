#pragma once
// A run as an SQLite database, for questions of one's own:
//
//   events   id, time_ns, node, kind, event        `event`: as in the JSON lines
//   figures  time_ns, node, name, value            a row where a figure has changed; node '': the
//   run
//
// The database is built in an unlinked temporary file, so its size does not affect memory use and
// nothing is left behind, however the process ends. After an error, further rows are ignored.

#include "core/base/time.h"
#include "sim/judge/trace/files/trace_file.h"
#include "sim/judge/trace/trace_store.h"
#include "sim/platform/files.h"

#include <cstdint>
#include <expected>
#include <memory>
#include <string>
#include <string_view>

struct sqlite3;
struct sqlite3_stmt;

namespace brokerscope::sim {

class SqliteExport {
public:
    SqliteExport();
    ~SqliteExport();
    SqliteExport(const SqliteExport&) = delete;
    SqliteExport& operator=(const SqliteExport&) = delete;

    void add_figure(core::Instant time, std::string_view node, std::string_view name,
                    std::int64_t value);
    void add_events(TraceReader& reader);
    /// False after an error, which `write_to` returns.
    bool good() const { return error_.empty(); }
    bool ran_out_of_memory() const { return ran_out_of_memory_; }

    /// Passes the file to `out` in pieces, until `out` returns false. Returns an error message if
    /// the database could not be built or read back. Nothing can be added afterward.
    [[nodiscard]] std::expected<void, std::string> write_to(const ByteSink& out);
    /// Like `write_to`, but returns the whole file in memory; empty after an error.
    core::Bytes finish();

private:
    struct Close {
        void operator()(sqlite3* database) const;
    };
    struct Finalize {
        void operator()(sqlite3_stmt* statement) const;
    };
    using Statement = std::unique_ptr<sqlite3_stmt, Finalize>;

    void open();
    void run(const char* sql);
    Statement prepare(const char* sql);
    void check(int code);
    void fail(std::string_view cause);
    void bind(sqlite3_stmt* statement, int column, std::int64_t value);
    void bind(sqlite3_stmt* statement, int column, std::string_view text);
    template <class... Values>
    void insert(sqlite3_stmt* statement, const Values&... values);

    std::string folder_;   ///< of the temporary file
    platform::File file_;  ///<  for reading it back
    std::string error_;    ///< the first one
    bool ran_out_of_memory_ = false;
    std::unique_ptr<sqlite3, Close> database_;
    Statement figure_;
};

}  // namespace brokerscope::sim
