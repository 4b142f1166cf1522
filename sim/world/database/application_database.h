#pragma once
// What an application keeps: a real SQLite database on its machine's disk, so that a crash or a
// power loss hits it as it hits a log. In the words of applications; there is no SQL outside.
//
//   <table>            one row a business record: an order that was taken, a payment that was made
//   <table>_inbox      business ids that a consumer has seen, each once
//   <table>_offsets    how far a consumer has read, stored with what it made of it
//   <table>_outbox     messages that wait to be sent, written with the row that they tell of
//   <table>_work       what was received and stored, and is still to be done
//
// Everything that changes goes through a `Transaction`: all of it or nothing is there afterwards,
// whatever dies whenever. A transaction begins and ends in one input of the node.
//
//   insert-first:  remember + add_row + commit      refuses a repeat, whoever makes it
//   check-first:   knows … later add_row + commit … remember + commit      lets a second one
//   through

#include "core/base/types.h"
#include "core/env/env.h"
#include "sim/world/database/connection.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// A business record, however often and by whatever message it comes: `shop/3`.
struct BusinessId {
    std::string client;
    std::int64_t number = 0;
    friend auto operator<=>(const BusinessId&, const BusinessId&) = default;
};

/// Where a message lies.
struct MessagePlace {
    core::TopicPartition partition;
    core::Offset offset;
    friend auto operator<=>(const MessagePlace&, const MessagePlace&) = default;
};

struct DatabaseRow {
    BusinessId id;
    std::optional<MessagePlace> from;  ///< the message that it was made of
    friend bool operator==(const DatabaseRow&, const DatabaseRow&) = default;
};

/// Something received that is to be done.
struct StoredWork {
    BusinessId id;
    MessagePlace from;
    std::optional<core::Bytes> key = std::nullopt;
    std::optional<core::Bytes> value = std::nullopt;
    std::optional<core::WallTime> timestamp = std::nullopt;
    friend bool operator==(const StoredWork&, const StoredWork&) = default;
};

struct OutboxMessage {
    BusinessId id;
    std::string topic;
    std::optional<std::int32_t> partition;  ///< none: the producer's partitioner chooses
    std::optional<core::Bytes> key;
    std::optional<core::Bytes> value;
    std::int64_t place = 0;  ///< in the order of writing, from 1; the outbox gives it
    friend bool operator==(const OutboxMessage&, const OutboxMessage&) = default;
};

struct DatabaseOptions {
    std::string table;
    std::string file = {};      ///< without its `.db`; empty: named as the table
    std::string consumer = {};  ///< whose offsets these are
    /// Follows `table` in the names of all tables but the inbox. Readers that share a database keep
    /// their rows and their stored work apart with it.
    std::string suffix = {};
    std::string inbox = {};  ///< the name under which it notes records; empty: `consumer`
    /// How long the inbox remembers, by the machine's clock; none: for ever.
    std::optional<core::Duration> ttl = {};
};

/// Which rows the outside was told of. It outlives processes: one that dies between its commit and
/// its report leaves a row that nobody heard of.
struct ReportedRows {
    std::int64_t last = 0;
};

class ApplicationDatabase {
public:
    class Transaction;

    /// Opens the database or makes it. `env` and `reported` outlive it.
    static DatabaseResult<std::unique_ptr<ApplicationDatabase>> open(core::Env& env,
                                                                     DatabaseOptions options,
                                                                     ReportedRows& reported);
    ~ApplicationDatabase();

    Transaction begin();

    /// Whether the inbox has it. True or false, another process may change that at once.
    [[nodiscard]] DatabaseResult<bool> knows(const BusinessId& id);
    /// The next offset to read, if one was stored.
    [[nodiscard]] DatabaseResult<std::optional<core::Offset>> offset(
        const core::TopicPartition& partition);
    /// At most `limit` messages behind place `after` that were not marked as sent, in order.
    [[nodiscard]] DatabaseResult<std::vector<OutboxMessage>> unsent(std::int64_t after,
                                                                    std::int64_t limit);
    /// Stored and not finished, in the order of storing.
    [[nodiscard]] DatabaseResult<std::vector<StoredWork>> work_left();
    /// Rows that are committed and were not returned here before: one's own, and those of a process
    /// that died, or had an error, at the very end of its commit. Ask behind `open`, `commit`, and
    /// when `remember` said no.
    [[nodiscard]] DatabaseResult<std::vector<DatabaseRow>> unreported_rows();

private:
    ApplicationDatabase(core::Env& env, DatabaseOptions options, ReportedRows& reported,
                        std::unique_ptr<Connection> connection);

    DatabaseResult<void> make_tables();
    /// `sql` with the table's name for each `#`, and with that and the suffix for each `$`.
    std::string name(std::string_view sql) const;
    const std::string& inbox() const {
        return options_.inbox.empty() ? options_.consumer : options_.inbox;
    }
    /// What was noted up to then is forgotten.
    std::int64_t forgotten_at() const;

    core::Env& env_;
    DatabaseOptions options_;
    ReportedRows& reported_;
    std::unique_ptr<Connection> connection_;
};

/// Changes that happen together, with `commit`, or not at all. After an error the rest of it does
/// nothing; `commit` says what was wrong.
class ApplicationDatabase::Transaction {
public:
    explicit Transaction(ApplicationDatabase& database);
    /// Undoes what was not committed.
    ~Transaction();
    Transaction(const Transaction&) = delete;
    Transaction& operator=(const Transaction&) = delete;

    void add_row(const DatabaseRow& row);
    /// Notes an id in the inbox. False: it is there, this is a repeat.
    [[nodiscard]] bool remember(const BusinessId& id);
    void store_offset(const core::TopicPartition& partition, core::Offset next);
    /// `place` is given, not taken.
    void add_message(const OutboxMessage& message);
    void mark_sent(std::int64_t place);
    /// The same message stored again changes nothing.
    void store_work(const StoredWork& work);
    void finish_work(const MessagePlace& from);

    [[nodiscard]] DatabaseResult<void> commit();

private:
    friend class ApplicationDatabase;
    /// False: a unique key refused it.
    bool run(std::string_view sql, std::initializer_list<SqlValue> values = {});

    ApplicationDatabase& database_;
    std::optional<DatabaseError> error_;
};

}  // namespace brokerscope::sim
