#include "sim/world/app/producers/producing.h"

#include "core/base/hash.h"

#include <algorithm>
#include <span>

namespace brokerscope::sim {

namespace trace = core::trace;

/// One entry of `send`: when its next record is due, and what keeps it from sending.
class ProducingApplication::Entry {
public:
    Entry(ProducingApplication& application, const scenario::Send& spec, std::uint32_t index,
          std::uint64_t seed)
        : application_(application),
          spec_(spec),
          index_(index),
          maker_(spec, seed, RecordMaker::name_for(application.env_.name(), index)),
          timer_(application.env_.clock(), [this] { on_time(); }),
          resend_timer_(application.env_.clock(), [this] { application_.pump_resends(); }) {}

    void open() {
        if (calls()) return;
        topic_ = application_.producer_->topic(spec_.topic);
        table_ = application_.table_of(spec_.topic);
    }
    bool calls() const { return !spec_.calls.empty(); }

    void pump() {
        if (pumping_) return;  // an outcome may come while we send
        pumping_ = true;
        // An awaited result or a resend may complete a transaction, although more records are due.
        if (application_.outbox_.made(index_) > 0) end_transaction();
        pump_burst();
        pumping_ = false;
        end_transaction();
    }

    void pump_burst() {
        for (int burst = 0; !blocked_ && awaited_ == 0 && !application_.stopped_; ++burst) {
            if (application_.transactions_ && !has_turn()) return;
            if (waiting_count_ == 0 && !make_what_is_due(burst == bursts_max)) return;
            if (waiting_count_ == 0) continue;  // its row is all that was to be made
            const std::int64_t first = waiting_first_;
            const std::int64_t count = std::exchange(waiting_count_, 0);
            if (spec_.wait) awaited_ = first;
            const std::int64_t accepted = send(first, count);
            waiting_first_ = first + accepted;
            waiting_count_ = count - accepted;
            if (table_ == nullptr)
                application_.outbox_.waiting(index_) = {waiting_first_, waiting_count_};
            if (spec_.wait && accepted == 0) awaited_ = 0;
            end_transaction();
        }
    }

    /// Sends records of this entry that were made; returns how many are done with, one way or the
    /// other. Fewer than `count`: the call would block, `pump` is called again.
    std::int64_t send(std::int64_t first, std::int64_t count) {
        if (calls()) return call(first, count);
        SendTransactions* const transactions = application_.transactions_.get();
        if (transactions != nullptr) {
            const std::int64_t before = place_in_transaction(application_.outbox_.origin(first).n);
            if (before > 0 && transactions->is_ready()) return skip(first, count);
            if (!transactions->open(index_)) {
                blocked_ = true;
                return 0;
            }
            ASSERT(transactions->size() == before, "a transaction has the records of its script");
        }
        // Of records that had to wait the rest lies there still.
        const bool is_laid_out = !records_.empty() &&
                                 records_.back().number.value == first + count - 1 &&
                                 records_.front().number.value <= first;
        if (!is_laid_out) lay_out(application_.outbox_.origin(first).n, first, count);
        application_.outbox_.sent(first, count);
        application_.on_their_way_ += count;
        const core::SendResult result = application_.producer_->send(
            topic_, std::span(records_).last(static_cast<std::size_t>(count)));
        auto done = static_cast<std::int64_t>(result.accepted);
        application_.on_their_way_ -= count - done;
        if (result.status == core::SendStatus::blocked) blocked_ = true;
        if (transactions != nullptr) {
            const bool is_refused = result.status == core::SendStatus::refused;
            transactions->on_sent(first, is_refused ? ++done : done);
            if (!is_refused) return done;
            on_outcome(first + done - 1, 1);
            transactions->on_failed(result.error);
            return done;
        }
        if (result.status == core::SendStatus::refused) {
            const std::int64_t refused = first + done++;
            application_.outbox_.answered(refused, 1);
            application_.on_refused(refused, result.error);
            on_outcome(refused, 1);
            // No callback of the producer follows a failed send(), so nothing else would resend.
            if (!application_.resend_.empty()) resend_timer_.arm(pause_before_resend);
        }
        return done;
    }

    std::int64_t call(std::int64_t first, std::int64_t count) {
        application_.outbox_.sent(first, count);
        application_.on_their_way_ += count;
        for (std::int64_t record = first; record < first + count; ++record)
            application_.caller_.call(record, spec_.calls, spec_.parallel);
        return count;
    }

    /// Continues with the records that a blocked send() of the previous process never accepted.
    void resume() {
        Outbox::Waiting& left = application_.outbox_.waiting(index_);
        if (std::ranges::binary_search(application_.resend_, left.first)) left = {};
        waiting_first_ = left.first;
        waiting_count_ = left.count;
    }

    void unblock() { blocked_ = false; }
    bool is_blocked() const { return blocked_; }
    void on_outcome(std::int64_t first, std::int64_t count) {
        if (awaited_ >= first && awaited_ < first + count) awaited_ = 0;
    }
    bool is_done() const {
        return waiting_count_ == 0 && awaited_ == 0 && next_due() == core::Instant::never();
    }
    void stop() { timer_.disarm(); }

private:
    /// Records that are handed over in one call, and calls in a row: others may have inputs at this
    /// instant too.
    static constexpr std::int64_t burst_records = 128;
    static constexpr int bursts_max = 4;
    static constexpr core::Duration pause_before_resend = core::milliseconds(100);

    /// The end of this entry can let the next one continue its transaction.
    void on_time() {
        if (application_.transactions_) return application_.pump_entries();
        pump();
    }

    /// The entry whose last transaction this one continues; null if there is none.
    const Entry* continued() const {
        if (index_ == 0) return nullptr;
        const Entry* before = application_.entries_[index_ - 1].get();
        return before->spec_.transactions.end == scenario::Transactions::End::next ? before
                                                                                   : nullptr;
    }

    /// How many records the script has before this entry's record `n` in the same transaction.
    std::int64_t place_in_transaction(std::int64_t n) const {
        std::int64_t records = 0;
        for (const Entry* entry = this; entry != nullptr; entry = entry->continued()) {
            const std::int64_t made = entry == this ? n : application_.outbox_.made(entry->index_);
            const std::int64_t each = entry->spec_.transactions.records;
            if (each > 0 && made > each) return records + ((made - 1) % each);
            records += made;
        }
        return records - 1;
    }

    /// The start of their transaction was given up, by an abort or with an earlier process. A new
    /// transaction would commit the rest alone.
    std::int64_t skip(std::int64_t first, std::int64_t count) {
        core::Tracer& tracer = application_.env_.tracer();
        const trace::RecordNumber number{first};
        const auto records = static_cast<std::int32_t>(count);
        tracer.emit(trace::RecordRefused{number, records, core::ErrorCode::transaction_abortable});
        if (application_.spec_.on_failure != scenario::OnFailure::ignore)
            tracer.emit(trace::AlarmRaised{number, records});
        application_.outbox_.answered(first, count);
        on_outcome(first, count);
        return count;
    }

    /// Records that are sent again come first, and an entry waits for the one that it continues.
    bool has_turn() const {
        const Entry* before = continued();
        // An entry without records is done from the start.
        while (before != nullptr && before->is_done() &&
               application_.outbox_.made(before->index_) == 0)
            before = before->continued();
        return application_.resend_.empty() && application_.transactions_->is_turn_of(index_) &&
               (before == nullptr || before->is_done());
    }

    void end_transaction() {
        if (!application_.transactions_ || waiting_count_ > 0 || awaited_ != 0 ||
            application_.stopped_ || !application_.resend_.empty())
            return;
        application_.transactions_->on_caught_up(index_, spec_.transactions,
                                                 application_.outbox_.made(index_),
                                                 next_due() == core::Instant::never());
    }

    std::int64_t burst_size() const {
        const std::int64_t each = application_.transactions_ ? spec_.transactions.records : 0;
        if (spec_.wait) return 1;
        return each == 0 ? burst_records
                         : std::min(burst_records, each - application_.outbox_.made(index_) % each);
    }

    /// Makes the next records that are due, as many as one call takes. False if none is; then a
    /// timer waits for the next. `pause`: even if one is due.
    bool make_what_is_due(bool pause) {
        const core::Instant now = application_.env_.clock().now();
        const core::Instant due = next_due();
        if (due == core::Instant::never()) return false;
        if (due > now || pause) {
            timer_.arm_at(std::max(due, now));
            return false;
        }
        if (table_) {
            make_with_row();
            return true;
        }
        const std::int64_t count_max = burst_size();
        while (waiting_count_ < count_max && next_due() <= now) {
            const bool is_in_row =
                application_.outbox_.next(index_) == waiting_first_ + waiting_count_;
            if (waiting_count_ > 0 && !is_in_row) break;
            const std::int64_t number = application_.outbox_.make(index_);
            if (waiting_count_++ == 0) waiting_first_ = number;
            announce(number);
        }
        return true;
    }

    /// The next record, which may have to wait for its row, or is never sent because it has none.
    void make_with_row() {
        const std::int64_t number = application_.outbox_.make(index_);
        announce(number);
        lay_out(application_.outbox_.origin(number).n, number, 1);
        if (!table_->on_made(records_.front())) return;
        waiting_first_ = number;
        waiting_count_ = 1;
    }

    /// Records `first` on, with their bytes side by side in `bytes_`.
    void lay_out(std::int64_t n, std::int64_t first, std::int64_t count) {
        // `bytes_` moves while it grows, so the views get their addresses in a second pass.
        bytes_.clear();
        sizes_.clear();
        const auto lay = [&](core::BytesView part) {
            bytes_.insert(bytes_.end(), part.begin(), part.end());
            sizes_.push_back(part.size());
        };
        records_.clear();
        for (std::int64_t i = 0; i < count; ++i) {
            const RecordMaker::Made made = maker_.make(n + i);
            core::ProducerRecord& record = records_.emplace_back();
            record.number = trace::RecordNumber{first + i};
            record.partition = spec_.partition;
            if (const auto time = timestamp(n + i)) record.timestamp = *time;
            if (made.key) {
                lay(*made.key);
                record.key.emplace();
            }
            if (made.value) {
                lay(*made.value);
                record.value.emplace();
            }
        }
        const std::byte* at = bytes_.data();
        auto size = sizes_.begin();
        for (core::ProducerRecord& record : records_)
            for (auto* part : {&record.key, &record.value}) {
                if (!*part) continue;
                part->emplace(at, *size);
                at += *size++;
            }
    }

    std::optional<core::WallTime> timestamp(std::int64_t n) const {
        if (!spec_.timestamp && spec_.timestamp_shift == core::Duration{}) return std::nullopt;
        const std::int64_t time = spec_.timestamp ? spec_.timestamp->evaluate(n).value_or(0)
                                                  : application_.env_.clock().wall().value +
                                                        spec_.timestamp_shift.ns / 1'000'000;
        return core::WallTime{std::max<std::int64_t>(time, 0)};
    }

    core::Instant next_due() const {
        const std::int64_t made = application_.outbox_.made(index_);
        if (made >= spec_.count) return core::Instant::never();
        const core::Instant due = core::Instant{0} + spec_.start + spec_.every * made;
        if (spec_.to && due >= core::Instant{0} + *spec_.to) return core::Instant::never();
        return due;
    }

    void announce(std::int64_t number) {
        if (!spec_.key && !spec_.number) return;
        const RecordMaker::Made made = maker_.make_key(application_.outbox_.origin(number).n);
        const std::uint64_t key = made.key ? core::hash64(*made.key) : 0;
        application_.env_.tracer().emit(
            trace::RecordMade{trace::RecordNumber{number}, key, made.number});
        if (made.key && spec_.is_tombstone && !spec_.size)
            application_.env_.tracer().emit(trace::TombstoneMade{trace::RecordNumber{number}});
    }

    ProducingApplication& application_;
    const scenario::Send& spec_;
    std::uint32_t index_;
    RecordMaker maker_;
    core::Producer::Topic topic_;
    OrderTable* table_ = nullptr;  ///< null: it keeps no rows of them
    core::Timer timer_;
    core::Timer resend_timer_;
    std::int64_t waiting_first_ = 0;  ///< made, not with the producer yet
    std::int64_t waiting_count_ = 0;
    std::int64_t awaited_ = 0;  ///< `wait`: nothing more is sent before its outcome
    core::Bytes bytes_;
    std::vector<std::size_t> sizes_;  ///< of the keys and values in `bytes_`
    std::vector<core::ProducerRecord> records_;
    bool blocked_ = false;
    bool pumping_ = false;
};

ProducingApplication::ProducingApplication(core::Env& env, core::ProducerOptions options,
                                           const scenario::ProducerSpec& spec, Outbox& outbox,
                                           std::deque<scenario::Send>& told,
                                           std::map<std::string, ReportedRows>& rows,
                                           std::uint64_t seed, bool first_life)
    : env_(env),
      spec_(spec),
      outbox_(outbox),
      told_(told),
      seed_(seed),
      caller_(env,
              [this](std::int64_t record, core::ErrorCode error) { on_called(record, error); }),
      close_timeout_(env.clock(), [this] { std::exchange(close_, nullptr)(core::Duration{0}); }) {
    const bool is_transactional = !options.config.transactional_id.empty();
    const bool has_topic = std::ranges::any_of(
        spec.send, [](const scenario::Send& entry) { return entry.calls.empty(); });
    if (has_topic)
        producer_ = std::make_unique<core::Producer>(
            env, std::move(options),
            core::ProducerCallbacks{
                .on_delivery = [this](const core::Delivery& delivery) { on_delivery(delivery); },
                .on_writable = [this] { pump_all(); }});
    if (producer_ && is_transactional) open_transactions();
    for (const scenario::DatabaseSpec& table : spec.database)
        if (producer_)
            tables_.emplace(table.topic, std::make_unique<OrderTable>(env, table, *producer_,
                                                                      rows[table.topic]));
    for (const scenario::Send& entry : spec.send) add_entry(entry);
    for (const scenario::Send& entry : told) add_entry(entry);
    if (first_life) return;
    if (spec.on_restart == scenario::OnRestart::again) outbox_.forget();
    if (spec.on_restart == scenario::OnRestart::resend)
        for (const auto& [from, to] : outbox_.unanswered())
            for (std::int64_t number = from; number < to; ++number) resend_.push_back(number);
    if (spec.on_restart != scenario::OnRestart::again)
        for (const auto& entry : entries_) entry->resume();
}

ProducingApplication::~ProducingApplication() = default;

void ProducingApplication::open_transactions() {
    const auto on_outcome = [this](std::int64_t first, std::int64_t count, core::ErrorCode error) {
        outbox_.answered(first, count);
        if (error == core::ErrorCode::none) return;
        // The same transaction would fail forever.
        if (error == core::ErrorCode::message_too_large &&
            spec_.on_failure == scenario::OnFailure::resend)
            env_.tracer().emit(
                trace::AlarmRaised{trace::RecordNumber{first}, static_cast<std::int32_t>(count)});
        else
            on_given_up(first, count, error);
        std::ranges::sort(resend_);
        // The transaction is still unfinished if the process crashes before it has resent them.
        if (std::ranges::binary_search(resend_, first)) outbox_.sent(first, count);
    };
    transactions_ = std::make_unique<SendTransactions>(
        env_, *producer_,
        SendTransactions::Hooks{.on_ready = [this] { pump_all(); },
                                .on_outcome = on_outcome,
                                .on_fatal =
                                    [this](core::ErrorCode error) {
                                        if (!stopped_) return stop(error);
                                        env_.tracer().emit(trace::ApplicationStopped{error});
                                        if (close_) close_timeout_.arm(core::Duration{0});
                                    }});
}

void ProducingApplication::stop(core::ErrorCode error) {
    if (std::exchange(has_failed_, true)) return;
    env_.tracer().emit(trace::ApplicationStopped{error});
    if (!std::exchange(stopped_, true)) env_.exit();
}

void ProducingApplication::start() {
    if (producer_) producer_->start();
    if (transactions_) transactions_->start();
    for (const auto& [topic, table] : tables_) table->start();
    for (const auto& entry : entries_) entry->open();
    pump_all();
}

void ProducingApplication::add_entry(const scenario::Send& entry) {
    const auto index = static_cast<std::uint32_t>(entries_.size());
    entries_.push_back(std::make_unique<Entry>(*this, entry, index, seed_));
    at_work_.push_back(entries_.back().get());
}

void ProducingApplication::send(scenario::Send entry) {
    const core::Duration now = env_.clock().now() - core::Instant{0};
    entry.start = entry.start + now;
    if (entry.to) entry.to = *entry.to + now;
    // A fault that strikes again and again may ask for thousands.
    if (!transactions_ || (transactions_->is_done() && resend_.empty()))
        std::erase_if(at_work_, [](const Entry* one) { return one->is_done(); });
    add_entry(told_.emplace_back(std::move(entry)));
    entries_.back()->open();
    entries_.back()->pump();
}

OrderTable* ProducingApplication::table_of(std::string_view topic) const {
    const auto found = tables_.find(topic);
    return found == tables_.end() ? nullptr : found->second.get();
}

void ProducingApplication::pump_all() {
    for (const auto& entry : entries_) entry->unblock();
    pump_resends();
    pump_entries();
}

void ProducingApplication::pump_entries() {
    for (Entry* const entry : at_work_) entry->pump();
}

void ProducingApplication::pump_resends() {
    // With max.block.ms=0, a record can fail and be queued again without any time passing.
    for (std::size_t left = resend_.size(); left > 0 && !resend_.empty() && !stopped_; --left) {
        const std::int64_t number = resend_.front();
        Entry& entry = *entries_[outbox_.origin(number).entry];
        if (entry.is_blocked()) return;
        resend_.pop_front();
        if (entry.send(number, 1) == 1) continue;
        resend_.push_front(number);
        return;
    }
}

void ProducingApplication::on_delivery(const core::Delivery& delivery) {
    if (OrderTable* const table = table_of(delivery.topic)) {
        table->on_delivery(delivery);
        if (table->is_outbox()) return;  // no entry sent it
    }
    on_their_way_ -= delivery.count;
    for (const core::RecordRun& run : delivery.runs) {
        const std::int64_t first = run.first.value;
        const bool has_failed = delivery.status != core::DeliveryStatus::acknowledged;
        if (transactions_) {
            if (has_failed) transactions_->on_failed(delivery.error);
        } else {
            outbox_.answered(first, run.count);
            if (has_failed) on_given_up(first, run.count, delivery.error);
        }
        for (Entry* const entry : at_work_) entry->on_outcome(first, run.count);
    }
    pump_resends();
    pump_entries();
}

void ProducingApplication::on_called(std::int64_t record, core::ErrorCode error) {
    --on_their_way_;
    outbox_.answered(record, 1);
    if (error != core::ErrorCode::none) on_given_up(record, 1, error);
    for (Entry* const entry : at_work_) entry->on_outcome(record, 1);
    pump_resends();
    pump_entries();
}

void ProducingApplication::on_refused(std::int64_t record, core::ErrorCode error) {
    // But for who only waited too long (max.block.ms), the same send() would fail for ever.
    const bool in_vain = error != core::ErrorCode::request_timed_out;
    if (in_vain && spec_.on_failure == scenario::OnFailure::resend)
        env_.tracer().emit(trace::AlarmRaised{trace::RecordNumber{record}, 1});
    else
        on_given_up(record, 1, error);
}

void ProducingApplication::on_given_up(std::int64_t first, std::int64_t count,
                                       core::ErrorCode error) {
    // An application that is shutting down cannot resend, so it reports the failure.
    const bool is_too_late = stopped_ && spec_.on_failure == scenario::OnFailure::resend;
    switch (is_too_late ? scenario::OnFailure::alarm : spec_.on_failure) {
        case scenario::OnFailure::ignore: return;
        case scenario::OnFailure::alarm:
            env_.tracer().emit(
                trace::AlarmRaised{trace::RecordNumber{first}, static_cast<std::int32_t>(count)});
            return;
        case scenario::OnFailure::stop: return stop(error);
        case scenario::OnFailure::resend:
            for (std::int64_t number = first; number < first + count; ++number)
                resend_.push_back(number);
            return;
    }
    UNREACHABLE("an on.failure without a rule");
}

void ProducingApplication::shut_down(std::function<void()> done) {
    stopped_ = true;
    for (const std::int64_t number : std::exchange(resend_, {}))
        env_.tracer().emit(trace::AlarmRaised{trace::RecordNumber{number}, 1});
    for (const auto& entry : entries_) entry->stop();
    for (const auto& [topic, table] : tables_) table->stop();
    caller_.close();
    if (!producer_) return done();
    if (!transactions_) return producer_->close(std::move(done), spec_.close_timeout);
    close_ = [this, done = std::move(done)](std::optional<core::Duration> timeout) {
        close_timeout_.disarm();
        producer_->close(done, timeout);
    };
    if (spec_.close_timeout) close_timeout_.arm(*spec_.close_timeout);
    transactions_->close([this] {
        if (close_) std::exchange(close_, nullptr)(spec_.close_timeout);
    });
}

bool ProducingApplication::handles(core::ConnectionId connection) const {
    return (producer_ && producer_->handles(connection)) || caller_.handles(connection);
}

void ProducingApplication::on_connected(core::ConnectionId connection) {
    if (caller_.handles(connection)) return caller_.on_connected(connection);
    producer_->on_connected(connection);
}

void ProducingApplication::on_frame(core::ConnectionId connection, const core::Frame& frame) {
    if (caller_.handles(connection)) return caller_.on_frame(connection, frame);
    producer_->on_frame(connection, frame);
}

void ProducingApplication::on_closed(core::ConnectionId connection, core::CloseReason reason) {
    if (caller_.handles(connection)) return caller_.on_closed(connection, reason);
    producer_->on_closed(connection, reason);
}

bool ProducingApplication::is_done() const {
    if (stopped_) return on_their_way_ == 0;
    if (transactions_ && transactions_->is_abandoned()) return on_their_way_ == 0;
    if (transactions_ && !transactions_->is_done()) return false;
    const auto is_table_done = [](const auto& table) { return table.second->is_done(); };
    return on_their_way_ == 0 && resend_.empty() && std::ranges::all_of(tables_, is_table_done) &&
           std::ranges::all_of(at_work_, [](const Entry* entry) { return entry->is_done(); });
}

}  // namespace brokerscope::sim
