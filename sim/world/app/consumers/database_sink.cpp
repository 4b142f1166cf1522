#include "sim/world/app/consumers/database_sink.h"

#include <utility>

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

BusinessId id_of(const WorkItem& item) { return {item.record.client, item.record.number}; }

MessagePlace place_of(const WorkItem& item) { return {item.partition, item.offset}; }

}  // namespace

DatabaseSink::DatabaseSink(core::Env& env, DatabaseSinkOptions options, ReportedRows& reported)
    : env_(env), options_(std::move(options)), reported_(reported) {
    database();
}

ApplicationDatabase* DatabaseSink::database() {
    if (database_) return database_.get();
    auto opened = ApplicationDatabase::open(env_, options_.database, reported_);
    if (!opened) return nullptr;
    database_ = std::move(*opened);
    report(false);
    return database_.get();
}

void DatabaseSink::report(bool has_own) {
    const auto rows = database_->unreported_rows();
    if (!rows) return;  // the next report has them
    core::Tracer& tracer = env_.tracer();
    const trace::Name table = tracer.intern(options_.database.table);
    for (const DatabaseRow& row : *rows) {
        const bool is_own = has_own && &row == &rows->back();
        tracer.emit(trace::RowWritten{table, tracer.intern(row.id.client),
                                      trace::RecordNumber{row.id.number}});
        if (is_own || options_.effect.empty()) continue;
        const trace::Partition partition{tracer.intern(row.from->partition.topic),
                                         row.from->partition.partition};
        tracer.emit(
            trace::RecordEffect{partition, row.from->offset, tracer.intern(options_.effect), 0});
    }
}

SinkAnswer DatabaseSink::begin(const WorkItem& item) {
    if (options_.inbox != InboxRule::check_first) return SinkAnswer::fresh;
    ApplicationDatabase* const database = this->database();
    if (!database) return SinkAnswer::failed;
    const auto known = database->knows(id_of(item));
    if (!known) return SinkAnswer::failed;
    return *known ? SinkAnswer::known : SinkAnswer::fresh;
}

SinkAnswer DatabaseSink::finish(const WorkItem& item, std::optional<core::Offset> next) {
    ApplicationDatabase* const database = this->database();
    if (!database) return SinkAnswer::failed;
    bool is_fresh = true;
    {
        auto transaction = database->begin();
        if (options_.inbox == InboxRule::insert_first) is_fresh = transaction.remember(id_of(item));
        if (is_fresh) transaction.add_row({id_of(item), place_of(item)});
        transaction.finish_work(place_of(item));
        if (next) transaction.store_offset(item.partition, *next);
        if (!transaction.commit()) return SinkAnswer::failed;
    }
    report(is_fresh);
    if (options_.inbox == InboxRule::check_first) {
        // Who comes second finds it there and has had its effect already. An error loses the note
        // and not the effect.
        auto transaction = database->begin();
        static_cast<void>(transaction.remember(id_of(item)));
        static_cast<void>(transaction.commit());
    }
    return is_fresh ? SinkAnswer::fresh : SinkAnswer::known;
}

bool DatabaseSink::store(std::span<const WorkItem> items) {
    ApplicationDatabase* const database = this->database();
    if (!database) return false;
    auto transaction = database->begin();
    for (const WorkItem& item : items)
        transaction.store_work({id_of(item), place_of(item), item.key, item.value, item.timestamp});
    return transaction.commit().has_value();
}

std::vector<WorkItem> DatabaseSink::left() {
    std::vector<WorkItem> items;
    ApplicationDatabase* const database = this->database();
    if (!database) return items;
    if (const auto work = database->work_left())
        for (const StoredWork& each : *work)
            items.push_back({{each.id.client, each.id.number},
                             each.from.partition,
                             each.from.offset,
                             each.key,
                             each.value,
                             each.timestamp});
    return items;
}

std::optional<core::Offset> DatabaseSink::position(const core::TopicPartition& partition) {
    ApplicationDatabase* const database = this->database();
    if (!database) return std::nullopt;
    return database->offset(partition).value_or(std::nullopt);
}

}  // namespace brokerscope::sim
