// The history of consumers, databases and direct calls. See history_writer.h.

#include "sim/judge/view/history/history_writer.h"

namespace brokerscope::sim {

class WorkFold {
    using Consumer = HistoryWriter::Consumer;
    using Polled = History::Polled;
    using Turn = History::Turn;

public:
    WorkFold(HistoryWriter& writer, const trace::Event& event, const ClusterView& view)
        : writer_(writer), history_(writer.history_), event_(event), view_(view) {}

    void operator()(const trace::RecordPolled& fact) {
        const Consumer& own = consumer();
        const LogBatch batch{
            .base = fact.batch_offset, .content = fact.content, .epoch = fact.epoch};
        const History::ReaderPartition reader{own.reader, fact.partition};
        for (std::int32_t i = 0; i < fact.count; ++i) {
            const auto record = writer_.find_(fact.partition, batch, batch.base + fact.index + i);
            if (!record) continue;
            const History::Delivery delivery{*record, fact.partition, fact.offset + i, event_.node,
                                             0,       event_.time};
            if (own.process == nullptr)
                history_.handled.add(reader, event_, delivery);
            else
                hold(delivery);
        }
    }

    void operator()(const trace::RecordTaken& fact) {
        Polled* record = held(fact);
        if (record == nullptr) return;
        // It looked abandoned, but the application still had it.
        if (record->gone != trace::no_event) record = &hold(record->delivery);
        if (record->taken != trace::no_event) return;
        record->taken = event_.id;
        record->delivery.worker = fact.worker;
        record->delivery.began = event_.time;
    }
    void operator()(const trace::RecordEffect& fact) { finish(held(fact), history_.handled); }
    void operator()(const trace::RecordRecognised& fact) {
        finish(held(fact), history_.recognized);
    }
    void operator()(const trace::RecordDerived& fact) {
        Polled* record = held(fact);
        // A processor's work is its result, even if it crashes before it reports the record.
        if (record != nullptr && consumer().process->effect.empty() &&
            !consumer().process->emit.empty())
            finish(record, history_.handled);
        release(record);
    }
    void operator()(const trace::RecordProcessed& fact) {
        Polled* record = held(fact);
        if (record == nullptr) return;
        Consumer& own = consumer();
        if (fact.failed) {
            if (own.process->on_error == scenario::OnError::skip ||
                own.process->on_error == scenario::OnError::release ||
                own.process->on_error == scenario::OnError::reject)
                release(record);
            return;
        }
        if (own.process->effect.empty() && record->gone == trace::no_event)
            finish(record, history_.handled);
        release(record);
        own.held.erase({fact.partition, fact.offset});
    }

    void operator()(const trace::PartitionRevoked& fact) {
        abandon([&](const Polled& one) {
            return one.delivery.partition == fact.partition && one.taken == trace::no_event;
        });
    }
    void operator()(const trace::NodeCrashed&) { end_process(); }
    void operator()(const trace::NodeStopped&) { end_process(); }
    void operator()(const trace::CommitRejected& fact) {
        history_.commit_errors.set(fact.client, event_, fact.error);
    }
    void operator()(const trace::CommitAnswered& fact) {
        history_.commit_errors.set(event_.node, event_, fact.error);
        turn_from(Turn::committing, Turn::committed);
    }
    void operator()(const trace::CommitSent& fact) {
        if (!fact.automatic) history_.turns.set(event_.node, event_, Turn::committing);
    }
    void operator()(const trace::NodeStarted&) { turn_from(Turn::ended, Turn::started); }

    void operator()(const trace::RowWritten& fact) {
        history_.rows.add(fact.table, event_, {{fact.client, fact.record}});
    }
    void operator()(const trace::RowUndone& fact) {
        history_.rows.add(fact.table, event_, {{fact.client, fact.record}, true});
    }

    void operator()(const trace::CallMade& fact) {
        history_.calls.add({event_.node, fact.service}, event_, {fact.record});
    }
    void operator()(const trace::CallAnswered& fact) {
        const std::pair key{event_.node, fact.service};
        const auto calls = history_.calls.of(key, event_.id);
        for (std::size_t i = calls.size(); i-- > 0;) {
            if (calls[i].value.record != fact.record) continue;
            history_.calls.at(key, i) = {fact.record, event_.id, event_.time,
                                         fact.error != core::ErrorCode::none};
            return;
        }
    }

    template <class Fact>
    void operator()(const Fact&) {}

private:
    Consumer& consumer() {
        const auto [known, is_new] = writer_.consumers_.try_emplace(event_.node);
        Consumer& own = known->second;
        if (!is_new) return own;
        own.reader = view_.names().text(event_.node);
        if (const scenario::Client* client = writer_.scenario_.client(own.reader);
            client != nullptr && client->consumer) {
            own.reader = reader_name(*client);
            if (client->consumer->process.given) own.process = &client->consumer->process;
        }
        return own;
    }

    template <class Fact>
    Polled* held(const Fact& fact) {
        const Consumer& own = consumer();
        const auto found = own.held.find({fact.partition, fact.offset});
        return found == own.held.end() ? nullptr : &history_.polled.at(event_.node, found->second);
    }

    /// By value, because the list that it may come from grows.
    Polled& hold(History::Delivery delivery) {
        Consumer& own = consumer();
        release(held(delivery));
        const auto all = history_.polled.of(event_.node, event_.id);
        while (own.oldest < all.size() && all[own.oldest].value.gone != trace::no_event)
            ++own.oldest;
        const std::size_t index = history_.polled.add(event_.node, event_, {delivery, own.oldest});
        own.held[{delivery.partition, delivery.offset}] = index;
        return history_.polled.at(event_.node, index);
    }

    void release(Polled* record) const {
        if (record != nullptr) record->gone = std::min(record->gone, event_.id);
    }

    void finish(Polled* record, Series<History::ReaderPartition, History::Delivery>& into) {
        if (record == nullptr) return;
        into.add({consumer().reader, record->delivery.partition}, event_, record->delivery);
        release(record);
    }

    /// What a consumer has stored in its database stays there.
    template <class IsGone>
    void abandon(const IsGone& is_gone) {
        const Consumer& own = consumer();
        if (own.process == nullptr || own.process->commit.when == scenario::Commit::When::stored)
            return;
        for (const auto& [place, index] : own.held)
            if (Polled& record = history_.polled.at(event_.node, index); is_gone(record))
                release(&record);
    }

    void turn_from(Turn from, Turn to) {
        if (history_.turns.value_or(event_.node, event_.id, to) == from)
            history_.turns.add(event_.node, event_, to);
    }

    void end_process() {
        history_.turns.set(event_.node, event_, Turn::ended);
        abandon([](const Polled&) { return true; });
        history_.commit_errors.set(event_.node, event_, core::ErrorCode::none);
    }

    HistoryWriter& writer_;
    History& history_;
    const trace::Event& event_;
    const ClusterView& view_;
};

void HistoryWriter::note_work(const trace::Event& event, const ClusterView& view) {
    trace::visit_fact(WorkFold(*this, event, view), event.payload);
}

}  // namespace brokerscope::sim
