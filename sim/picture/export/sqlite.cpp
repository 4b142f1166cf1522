#include "sim/picture/export/sqlite.h"

#include "core/base/printable.h"
#include "sim/judge/trace/event_text.h"

#include <fmt/format.h>
#include <sqlite3.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>

namespace brokerscope::sim {

namespace {

/// SQLite's own search order. /var/tmp comes before /tmp, which is often held in memory.
std::string temporary_folder() {
    const char* const folders[] = {std::getenv("TMPDIR"), "/var/tmp", "/tmp", std::getenv("TEMP")};
    for (const char* folder : folders)
        if (folder != nullptr && platform::may_write(std::string(folder) + "/.")) return folder;
    return ".";
}

}  // namespace

// Both return the error of an earlier call, which has been recorded already.
void SqliteExport::Close::operator()(sqlite3* database) const { (void)sqlite3_close(database); }
void SqliteExport::Finalize::operator()(sqlite3_stmt* statement) const {
    (void)sqlite3_finalize(statement);
}

void SqliteExport::fail(std::string_view cause) {
    if (!good()) return;
    error_ = fmt::format(
        "cannot build the SQLite database in {}: {}; set TMPDIR to a folder with enough free space",
        core::printable(folder_), cause);
}

void SqliteExport::check(int code) {
    if (code == SQLITE_OK || code == SQLITE_DONE || !good()) return;
    ran_out_of_memory_ = code == SQLITE_NOMEM;
    if (ran_out_of_memory_)
        error_ = "cannot build the SQLite database: out of memory; export a smaller run";
    else
        fail(sqlite3_errstr(code));
}

void SqliteExport::run(const char* sql) {
    if (good()) check(sqlite3_exec(database_.get(), sql, nullptr, nullptr, nullptr));
}

SqliteExport::Statement SqliteExport::prepare(const char* sql) {
    sqlite3_stmt* statement = nullptr;
    if (good()) check(sqlite3_prepare_v2(database_.get(), sql, -1, &statement, nullptr));
    return Statement(statement);
}

void SqliteExport::bind(sqlite3_stmt* statement, int column, std::int64_t value) {
    check(sqlite3_bind_int64(statement, column, value));
}

/// By reference: `text` lives until the row is written.
void SqliteExport::bind(sqlite3_stmt* statement, int column, std::string_view text) {
    // A null pointer would be stored as NULL.
    const char* const characters = text.empty() ? "" : text.data();
    check(sqlite3_bind_text64(statement, column, characters, text.size(), SQLITE_STATIC,
                              SQLITE_UTF8));
}

template <class... Values>
void SqliteExport::insert(sqlite3_stmt* statement, const Values&... values) {
    if (!good()) return;
    int column = 0;
    (bind(statement, ++column, values), ...);
    if (good()) check(sqlite3_step(statement));
    check(sqlite3_reset(statement));
}

void SqliteExport::open() {
    file_ = platform::File::temporary(folder_ + "/brokerscope-");
    if (!file_) return fail(std::strerror(errno));
    sqlite3* database = nullptr;
    check(sqlite3_open_v2(file_.temporary_name().c_str(), &database,
                          SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, nullptr));
    database_.reset(database);
    // Without a journal, SQLite does not need the file's name again.
    run("PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF");
    file_.drop_name();
}

SqliteExport::SqliteExport() : folder_(temporary_folder()) {
    open();
    run("BEGIN;"
        "CREATE TABLE events (id INTEGER PRIMARY KEY, time_ns INTEGER NOT NULL, node TEXT NOT NULL,"
        " kind TEXT NOT NULL, event TEXT NOT NULL);"
        "CREATE TABLE figures (time_ns INTEGER NOT NULL, node TEXT NOT NULL, name TEXT NOT NULL,"
        " value INTEGER NOT NULL, PRIMARY KEY (node, name, time_ns)) WITHOUT ROWID");
    figure_ = prepare("INSERT OR REPLACE INTO figures VALUES (?, ?, ?, ?)");
}

SqliteExport::~SqliteExport() = default;

void SqliteExport::add_figure(core::Instant time, std::string_view node, std::string_view name,
                              std::int64_t value) {
    insert(figure_.get(), time.ns, node, name, value);
}

void SqliteExport::add_events(TraceReader& reader) {
    const Statement row = prepare("INSERT INTO events VALUES (?, ?, ?, ?, ?)");
    for (std::size_t place = 0; place < reader.size() && good(); ++place) {
        const trace::Event& event = reader.at(place);
        insert(row.get(), static_cast<std::int64_t>(event.id.value), event.time.ns,
               reader.names().text(event.node), trace::kind_names[event.payload.index()],
               json_event(event, reader.names()));
    }
}

std::expected<void, std::string> SqliteExport::write_to(const ByteSink& out) {
    figure_.reset();
    if (database_) run("COMMIT");
    database_.reset();
    core::Bytes piece(std::size_t{1} << 20);
    for (std::int64_t position = 0; good();) {
        const std::int64_t count = file_.read(position, piece);
        if (count < 0) {
            fail(std::strerror(errno));
            continue;
        }
        if (count == 0 || !out(core::BytesView(piece).first(static_cast<std::size_t>(count))))
            return {};
        position += count;
    }
    return std::unexpected(error_);
}

core::Bytes SqliteExport::finish() {
    core::Bytes file;
    const auto written = write_to([&](core::BytesView piece) {
        file.insert(file.end(), piece.begin(), piece.end());
        return true;
    });
    if (!written) file.clear();
    return file;
}

}  // namespace brokerscope::sim
