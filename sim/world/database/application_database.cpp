#include "sim/world/database/application_database.h"

#include "core/base/mutant.h"

#include <utility>

namespace brokerscope::sim {

namespace {

/// `offset` is a word of SQL; it stands in quotes.
constexpr std::string_view tables[] = {
    R"(CREATE TABLE IF NOT EXISTS "$" (id INTEGER PRIMARY KEY, client TEXT NOT NULL,
       record INTEGER NOT NULL, topic TEXT, partition INTEGER, "offset" INTEGER))",
    R"(CREATE TABLE IF NOT EXISTS "#_inbox" (consumer TEXT, client TEXT, record INTEGER,
       noted_at INTEGER NOT NULL, PRIMARY KEY (consumer, client, record)) WITHOUT ROWID)",
    R"(CREATE TABLE IF NOT EXISTS "$_offsets" (consumer TEXT, topic TEXT, partition INTEGER,
       next INTEGER NOT NULL, PRIMARY KEY (consumer, topic, partition)) WITHOUT ROWID)",
    R"(CREATE TABLE IF NOT EXISTS "$_outbox" (place INTEGER PRIMARY KEY, client TEXT NOT NULL,
       record INTEGER NOT NULL, topic TEXT NOT NULL, partition INTEGER, key BLOB,
       value BLOB, sent INTEGER NOT NULL DEFAULT 0))",
    R"(CREATE TABLE IF NOT EXISTS "$_work" (id INTEGER PRIMARY KEY, client TEXT NOT NULL,
       record INTEGER NOT NULL, topic TEXT NOT NULL, partition INTEGER NOT NULL,
       "offset" INTEGER NOT NULL, key BLOB, value BLOB, timestamp INTEGER,
       UNIQUE (topic, partition, "offset")))"};

SqlValue blob(const std::optional<core::Bytes>& bytes) {
    return bytes ? SqlValue(core::BytesView(*bytes)) : SqlValue();
}

MessagePlace place_in(const SqlRow& row, int column) {
    return {{row.text(column), static_cast<std::int32_t>(row.integer(column + 1))},
            core::Offset{row.integer(column + 2)}};
}

}  // namespace

ApplicationDatabase::ApplicationDatabase(core::Env& env, DatabaseOptions options,
                                         ReportedRows& reported,
                                         std::unique_ptr<Connection> connection)
    : env_(env),
      options_(std::move(options)),
      reported_(reported),
      connection_(std::move(connection)) {}

ApplicationDatabase::~ApplicationDatabase() = default;

DatabaseResult<std::unique_ptr<ApplicationDatabase>> ApplicationDatabase::open(
    core::Env& env, DatabaseOptions options, ReportedRows& reported) {
    const std::string& file = options.file.empty() ? options.table : options.file;
    auto connection = Connection::open(env, (file + ".db").c_str());
    if (!connection) return std::unexpected(connection.error());
    std::unique_ptr<ApplicationDatabase> made(
        new ApplicationDatabase(env, std::move(options), reported, std::move(*connection)));
    if (const auto done = made->make_tables(); !done) return std::unexpected(done.error());
    return made;
}

DatabaseResult<void> ApplicationDatabase::make_tables() {
    {
        Transaction transaction(*this);
        for (const std::string_view table : tables) transaction.run(table);
        if (const auto done = transaction.commit(); !done) return done;
    }
    // On another disk than before, numbers begin anew.
    return connection_->query(name(R"(SELECT max(id) FROM "$")"), {}, [&](const SqlRow& row) {
        reported_.last = std::min(reported_.last, row.integer(0));
    });
}

std::string ApplicationDatabase::name(std::string_view sql) const {
    std::string named;
    for (const char c : sql) {
        if (c == '$')
            named += options_.table + options_.suffix;
        else if (c == '#')
            named += options_.table;
        else
            named += c;
    }
    return named;
}

std::int64_t ApplicationDatabase::forgotten_at() const {
    if (!options_.ttl) return INT64_MIN;
    return env_.clock().wall().value - options_.ttl->ns / 1'000'000;
}

ApplicationDatabase::Transaction ApplicationDatabase::begin() { return Transaction(*this); }

DatabaseResult<bool> ApplicationDatabase::knows(const BusinessId& id) {
    bool is_known = false;
    const auto done = connection_->query(name(R"(SELECT 1 FROM "#_inbox"
                WHERE consumer = ? AND client = ? AND record = ? AND noted_at > ?)"),
                                         {inbox(), id.client, id.number, forgotten_at()},
                                         [&](const SqlRow&) { is_known = true; });
    if (!done) return std::unexpected(done.error());
    return is_known;
}

DatabaseResult<std::optional<core::Offset>> ApplicationDatabase::offset(
    const core::TopicPartition& partition) {
    std::optional<core::Offset> next;
    const auto done = connection_->query(
        name(R"(SELECT next FROM "$_offsets" WHERE consumer = ? AND topic = ? AND partition = ?)"),
        {options_.consumer, partition.topic, std::int64_t{partition.partition}},
        [&](const SqlRow& row) { next = core::Offset{row.integer(0)}; });
    if (!done) return std::unexpected(done.error());
    return next;
}

DatabaseResult<std::vector<OutboxMessage>> ApplicationDatabase::unsent(std::int64_t after,
                                                                       std::int64_t limit) {
    std::vector<OutboxMessage> messages;
    const auto done = connection_->query(
        name(R"(SELECT client, record, topic, partition, key, value, place FROM "$_outbox"
                WHERE place > ? AND sent = 0 ORDER BY place LIMIT ?)"),
        {after, limit}, [&](const SqlRow& row) {
            OutboxMessage message{.id = {row.text(0), row.integer(1)}, .topic = row.text(2)};
            if (!row.is_null(3)) message.partition = static_cast<std::int32_t>(row.integer(3));
            if (!row.is_null(4)) message.key = row.bytes(4);
            if (!row.is_null(5)) message.value = row.bytes(5);
            message.place = row.integer(6);
            messages.push_back(std::move(message));
        });
    if (!done) return std::unexpected(done.error());
    return messages;
}

DatabaseResult<std::vector<StoredWork>> ApplicationDatabase::work_left() {
    std::vector<StoredWork> work;
    const auto done = connection_->query(
        name(R"(SELECT client, record, topic, partition, "offset", key, value, timestamp
                FROM "$_work" ORDER BY id)"),
        {}, [&](const SqlRow& row) {
            work.push_back({{row.text(0), row.integer(1)}, place_in(row, 2)});
            if (!row.is_null(5)) work.back().key = row.bytes(5);
            if (!row.is_null(6)) work.back().value = row.bytes(6);
            if (!row.is_null(7)) work.back().timestamp = core::WallTime{row.integer(7)};
        });
    if (!done) return std::unexpected(done.error());
    return work;
}

DatabaseResult<std::vector<DatabaseRow>> ApplicationDatabase::unreported_rows() {
    std::vector<DatabaseRow> rows;
    std::int64_t last = reported_.last;
    const auto done =
        connection_->query(name(R"(SELECT client, record, topic, partition, "offset", id FROM "$"
                WHERE id > ? ORDER BY id)"),
                           {reported_.last}, [&](const SqlRow& row) {
                               rows.push_back({.id = {row.text(0), row.integer(1)}, .from = {}});
                               if (!row.is_null(2)) rows.back().from = place_in(row, 2);
                               last = row.integer(5);
                           });
    if (!done) return std::unexpected(done.error());
    reported_.last = last;
    return rows;
}

// --- Transactions.

ApplicationDatabase::Transaction::Transaction(ApplicationDatabase& database) : database_(database) {
    run("BEGIN");
}

ApplicationDatabase::Transaction::~Transaction() {
    // After most errors SQLite has undone it already. If the undoing fails too, the journal stays,
    // and whoever comes next rolls back.
    if (database_.connection_->is_in_transaction())
        static_cast<void>(database_.connection_->run("ROLLBACK"));
}

bool ApplicationDatabase::Transaction::run(std::string_view sql,
                                           std::initializer_list<SqlValue> values) {
    if (error_) return true;
    const auto done = database_.connection_->run(database_.name(sql), values);
    if (done) return *done;
    error_ = done.error();
    return true;
}

void ApplicationDatabase::Transaction::add_row(const DatabaseRow& row) {
    SqlValue topic;
    SqlValue partition;
    SqlValue offset;
    if (row.from) {
        topic = row.from->partition.topic;
        partition = std::int64_t{row.from->partition.partition};
        offset = row.from->offset.value;
    }
    run(R"(INSERT INTO "$" (client, record, topic, partition, "offset") VALUES (?, ?, ?, ?, ?))",
        {row.id.client, row.id.number, topic, partition, offset});
}

bool ApplicationDatabase::Transaction::remember(const BusinessId& id) {
    if (database_.options_.ttl)
        run(R"(DELETE FROM "#_inbox" WHERE noted_at <= ?)", {database_.forgotten_at()});
    const bool is_unique = !core::mutated(core::Mutant::inbox_without_key);
    return run(is_unique ? R"(INSERT INTO "#_inbox" VALUES (?, ?, ?, ?))"
                         : R"(INSERT OR REPLACE INTO "#_inbox" VALUES (?, ?, ?, ?))",
               {database_.inbox(), id.client, id.number, database_.env_.clock().wall().value});
}

void ApplicationDatabase::Transaction::store_offset(const core::TopicPartition& partition,
                                                    core::Offset next) {
    run(R"(INSERT OR REPLACE INTO "$_offsets" VALUES (?, ?, ?, ?))",
        {database_.options_.consumer, partition.topic, std::int64_t{partition.partition},
         next.value});
}

void ApplicationDatabase::Transaction::add_message(const OutboxMessage& message) {
    SqlValue partition;
    if (message.partition) partition = std::int64_t{*message.partition};
    run(R"(INSERT INTO "$_outbox" (client, record, topic, partition, key, value)
           VALUES (?, ?, ?, ?, ?, ?))",
        {message.id.client, message.id.number, message.topic, partition, blob(message.key),
         blob(message.value)});
}

void ApplicationDatabase::Transaction::mark_sent(std::int64_t place) {
    run(R"(UPDATE "$_outbox" SET sent = 1 WHERE place = ?)", {place});
}

void ApplicationDatabase::Transaction::store_work(const StoredWork& work) {
    const core::TopicPartition& partition = work.from.partition;
    run(R"(INSERT OR IGNORE INTO "$_work"
           (client, record, topic, partition, "offset", key, value, timestamp)
           VALUES (?, ?, ?, ?, ?, ?, ?, ?))",
        {work.id.client, work.id.number, partition.topic, std::int64_t{partition.partition},
         work.from.offset.value, blob(work.key), blob(work.value),
         work.timestamp ? SqlValue(work.timestamp->value) : SqlValue()});
}

void ApplicationDatabase::Transaction::finish_work(const MessagePlace& from) {
    run(R"(DELETE FROM "$_work" WHERE topic = ? AND partition = ? AND "offset" = ?)",
        {from.partition.topic, std::int64_t{from.partition.partition}, from.offset.value});
}

DatabaseResult<void> ApplicationDatabase::Transaction::commit() {
    run("COMMIT");
    if (error_) return std::unexpected(*error_);
    return {};
}

}  // namespace brokerscope::sim
