#include "sim/world/database/connection.h"

#include "sim/world/database/sqlite_lock.h"
#include "sim/world/database/storage_vfs.h"

namespace brokerscope::sim {

namespace {

/// Binds by reference: the values live as long as the statement runs.
void bind(sqlite3_stmt* statement, int place, const SqlValue& value) {
    int code = SQLITE_OK;  // an unbound place is NULL
    if (const auto* integer = std::get_if<std::int64_t>(&value))
        code = sqlite3_bind_int64(statement, place, *integer);
    if (const auto* text = std::get_if<std::string_view>(&value))
        code = sqlite3_bind_text(statement, place, text->data(), static_cast<int>(text->size()),
                                 SQLITE_STATIC);
    if (const auto* bytes = std::get_if<core::BytesView>(&value))
        code = bytes->empty() ? sqlite3_bind_zeroblob(statement, place, 0)
                              : sqlite3_bind_blob(statement, place, bytes->data(),
                                                  static_cast<int>(bytes->size()), SQLITE_STATIC);
    ASSERT(code == SQLITE_OK, "a value that no statement takes");
}

}  // namespace

bool SqlRow::is_null(int column) const {
    return sqlite3_column_type(statement_, column) == SQLITE_NULL;
}

std::int64_t SqlRow::integer(int column) const { return sqlite3_column_int64(statement_, column); }

std::string SqlRow::text(int column) const { return std::string(core::as_text(bytes(column))); }

core::Bytes SqlRow::bytes(int column) const {
    const auto* const begin =
        static_cast<const std::byte*>(sqlite3_column_blob(statement_, column));
    return {begin, begin + sqlite3_column_bytes(statement_, column)};
}

std::string database_version() { return std::string("sqlite ") + sqlite3_libversion(); }

Connection::Connection(core::Env& env) : env_(env), vfs_(std::make_unique<StorageVfs>(env)) {}

Connection::~Connection() {
    const SqliteLock lock;
    for (const auto& [sql, statement] : statements_) sqlite3_finalize(statement);
    seed();
    const int code = sqlite3_close(database_);
    ASSERT(code == SQLITE_OK, "a statement outlives its database");
}

DatabaseResult<std::unique_ptr<Connection>> Connection::open(core::Env& env, const char* path) {
    const SqliteLock lock;
    std::unique_ptr<Connection> made(new Connection(env));
    made->seed();
    if (const int code = made->vfs_->open(path, &made->database_); code != SQLITE_OK)
        return std::unexpected(made->error_of(code));
    // EXTRA: a commit is the removal of the journal, and only a sync of the directory makes that
    // durable. With FULL, SQLite's default, a power loss can take the last commit back.
    for (const char* setting : {"PRAGMA synchronous = EXTRA", "PRAGMA temp_store = MEMORY"})
        if (const auto done = made->run(setting); !done) return std::unexpected(done.error());
    return made;
}

void Connection::seed() {
    // 0 would mean: from the real machine.
    const auto seed = static_cast<int>(env_.random("sqlite").below(INT32_MAX)) + 1;
    sqlite3_test_control(SQLITE_TESTCTRL_PRNG_SEED, seed, nullptr);
}

DatabaseResult<sqlite3_stmt*> Connection::prepare(std::string_view sql,
                                                  std::initializer_list<SqlValue> values) {
    seed();
    auto known = statements_.find(sql);
    if (known == statements_.end()) {
        sqlite3_stmt* statement = nullptr;
        const int code = sqlite3_prepare_v3(database_, sql.data(), static_cast<int>(sql.size()),
                                            SQLITE_PREPARE_PERSISTENT, &statement, nullptr);
        if (code != SQLITE_OK) return std::unexpected(error_of(code));
        known = statements_.emplace(sql, statement).first;
    }
    int place = 0;
    for (const SqlValue& value : values) bind(known->second, ++place, value);
    return known->second;
}

DatabaseResult<bool> Connection::run(std::string_view sql, std::initializer_list<SqlValue> values) {
    const SqliteLock lock;
    const auto statement = prepare(sql, values);
    if (!statement) return std::unexpected(statement.error());
    int code = SQLITE_ROW;
    while (code == SQLITE_ROW) code = sqlite3_step(*statement);
    sqlite3_reset(*statement);
    sqlite3_clear_bindings(*statement);
    if ((code & 0xff) == SQLITE_CONSTRAINT) return false;
    if (code != SQLITE_DONE) return std::unexpected(error_of(code));
    return true;
}

DatabaseResult<void> Connection::query(std::string_view sql, std::initializer_list<SqlValue> values,
                                       const std::function<void(const SqlRow&)>& take) {
    const SqliteLock lock;
    const auto statement = prepare(sql, values);
    if (!statement) return std::unexpected(statement.error());
    int code = sqlite3_step(*statement);
    for (; code == SQLITE_ROW; code = sqlite3_step(*statement)) take(SqlRow(*statement));
    sqlite3_reset(*statement);
    sqlite3_clear_bindings(*statement);
    if (code != SQLITE_DONE) return std::unexpected(error_of(code));
    return {};
}

bool Connection::is_in_transaction() const { return sqlite3_get_autocommit(database_) == 0; }

DatabaseError Connection::error_of(int code) const {
    ASSERT(code != SQLITE_MISUSE);
    if (vfs_->is_gone()) return DatabaseError::gone;
    switch (code & 0xff) {
        case SQLITE_FULL: return DatabaseError::full;
        case SQLITE_IOERR:
        case SQLITE_CANTOPEN: return DatabaseError::io;
        default: return DatabaseError::damaged;
    }
}

}  // namespace brokerscope::sim
