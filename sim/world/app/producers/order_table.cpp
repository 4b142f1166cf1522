#include "sim/world/app/producers/order_table.h"

#include "core/base/mutant.h"

#include <algorithm>

namespace brokerscope::sim {

namespace trace = core::trace;
using Write = scenario::DatabaseSpec::Write;

OrderTable::OrderTable(core::Env& env, const scenario::DatabaseSpec& spec, core::Producer& producer,
                       ReportedRows& reported)
    : env_(env),
      spec_(spec),
      producer_(producer),
      reported_(reported),
      table_(env.tracer().intern(spec.topic)),
      relay_(env.clock(), [this] { relay(); }) {}

void OrderTable::start() {
    topic_ = producer_.topic(spec_.topic);
    database();
    if (!is_outbox()) return;
    may_have_unsent_ = true;  // of an earlier life
    relay();
}

ApplicationDatabase* OrderTable::database() {
    if (database_) return database_.get();
    auto opened = ApplicationDatabase::open(
        env_, {.table = spec_.topic, .file = env_.name() + "-" + spec_.topic}, reported_);
    if (!opened) return nullptr;
    database_ = std::move(*opened);
    report();
    return database_.get();
}

void OrderTable::report() {
    const auto rows = database_->unreported_rows();
    if (!rows) return;  // the next report has them
    for (const DatabaseRow& row : *rows)
        env_.tracer().emit(trace::RowWritten{table_, env_.tracer().intern(row.id.client),
                                             trace::RecordNumber{row.id.number}});
}

bool OrderTable::on_made(const core::ProducerRecord& record) {
    if (spec_.write == Write::queue_first) return true;
    return write(record) && !is_outbox();
}

bool OrderTable::write(const core::ProducerRecord& record) {
    const BusinessId id{env_.name(), record.number.value};
    const bool is_undone =
        std::ranges::any_of(spec_.rollback, [&](const scenario::RecordName& ref) {
            return ref.client == id.client && ref.number == id.number;
        });
    bool is_committed = false;
    if (ApplicationDatabase* const database = this->database()) {
        auto transaction = database->begin();
        transaction.add_row({.id = id, .from = {}});
        if (is_outbox()) {
            OutboxMessage message{.id = id, .topic = spec_.topic, .partition = record.partition};
            if (record.key) message.key = core::Bytes(record.key->begin(), record.key->end());
            if (record.value)
                message.value = core::Bytes(record.value->begin(), record.value->end());
            transaction.add_message(message);
        }
        if (!is_undone) is_committed = transaction.commit().has_value();
    }
    if (is_committed) {
        may_have_unsent_ = is_outbox();
        report();
    } else {
        env_.tracer().emit(
            trace::RowUndone{table_, env_.tracer().intern(id.client), record.number});
    }
    return is_committed;
}

// --- The relay.

void OrderTable::relay() {
    relay_.arm(spec_.relay_every);
    if (!may_have_unsent_ || !database()) return;
    const auto messages = database_->unsent(looked_up_to_, relay_messages);
    if (!messages) return;
    may_have_unsent_ = false;
    for (const OutboxMessage& message : *messages) {
        if (!in_flight_.contains(message.id.number) && !send(message)) may_have_unsent_ = true;
        // send() can also report that earlier messages failed, which moves the cursor back to them.
        if (may_have_unsent_) return;
        looked_up_to_ = message.place;
    }
    may_have_unsent_ = std::ssize(*messages) == relay_messages;
}

bool OrderTable::send(const OutboxMessage& message) {
    core::ProducerRecord record{.number = trace::RecordNumber{message.id.number},
                                .partition = message.partition};
    if (message.key) record.key = core::BytesView(*message.key);
    if (message.value) record.value = core::BytesView(*message.value);
    in_flight_.emplace(message.id.number, message.place);  // an answer may come at once
    const core::SendResult result = producer_.send(topic_, record);
    if (result.status == core::SendStatus::accepted) {
        if (core::mutated(core::Mutant::outbox_marked_at_once)) {
            auto transaction = database_->begin();
            transaction.mark_sent(message.place);
            static_cast<void>(transaction.commit());
        }
        return true;
    }
    in_flight_.erase(message.id.number);
    if (result.status == core::SendStatus::blocked) return false;
    if (result.error == core::ErrorCode::request_timed_out) return false;
    // It can never be sent: somebody has to look at it.
    env_.tracer().emit(trace::AlarmRaised{record.number, 1});
    return true;
}

void OrderTable::on_delivery(const core::Delivery& delivery) {
    const bool is_acknowledged = delivery.status == core::DeliveryStatus::acknowledged;
    if (is_outbox()) return mark_sent(delivery);
    if (spec_.write != Write::queue_first || !is_acknowledged) return;
    for (const core::RecordRun& run : delivery.runs)
        for (std::int64_t number = run.first.value; number < run.first.value + run.count; ++number)
            write({.number = trace::RecordNumber{number}});
}

void OrderTable::mark_sent(const core::Delivery& delivery) {
    std::vector<std::int64_t> places;
    for (const core::RecordRun& run : delivery.runs) {
        for (std::int64_t number = run.first.value; number < run.first.value + run.count;
             ++number) {
            const auto sent = in_flight_.find(number);
            if (sent == in_flight_.end()) continue;
            places.push_back(sent->second);
            in_flight_.erase(sent);
        }
    }
    if (places.empty()) return;
    if (delivery.status == core::DeliveryStatus::acknowledged) {
        auto transaction = database_->begin();
        for (const std::int64_t place : places) transaction.mark_sent(place);
        if (transaction.commit()) return;
    }
    // Not marked: the next look finds them again.
    looked_up_to_ = std::min(looked_up_to_, *std::ranges::min_element(places) - 1);
    may_have_unsent_ = true;
}

}  // namespace brokerscope::sim
