#include "sim/judge/account/listing.h"

#include "sim/judge/account/deciding_events.h"
#include "sim/judge/account/listed_harms.h"
#include "sim/judge/account/record_list.h"

#include <deque>

namespace brokerscope::sim {

namespace {

class RowLister {
public:
    RowLister(const Listing& listing, const DecidingEvents& events, RecordList& list)
        : listing_(listing), history_(listing.run.history), events_(events), list_(list) {}

    void add(const Section& section) {
        work_.clear();
        for (const UnbatchedRecords& some : section.unbatched)
            for (std::int64_t i = 0; i < some.count; ++i) {
                const std::int64_t number = some.first == 0 ? 0 : some.first + i;
                if (const auto client = some.client_index)
                    add_sent(section, {*client, number}, some.end, nullptr);
                else
                    add_unsent(section, some, number);
            }
        listing_.sections.for_each_row(
            section, [&](RecordSlot record, RecordEnd end, const ReaderEnds* worker) {
                add_sent(section, record, end, worker);
            });
    }

private:
    /// Each record's effects, in the order of the records and then of the events.
    using Work = std::vector<std::pair<RecordSlot, trace::EventId>>;

    /// All who do the same work, including `worker` itself.
    std::vector<const Scope*> colleagues_of(const ReaderEnds* worker) const {
        if (worker == nullptr) return {};
        for (const EffectDetails& details : listing_.details)
            if (details.workers.size() > 1 &&
                std::ranges::count(details.workers, &worker->scope()) > 0)
                return details.workers;
        return {&worker->scope()};
    }

    const Work& work_of(const ReaderEnds* worker) {
        for (const auto& [known, work] : work_)
            if (known == worker) return work;
        Work& work = work_.emplace_back(worker, Work{}).second;
        const Evidence& evidence = listing_.sections.evidence;
        const std::string effect = worker != nullptr ? worker->scope().rule.effect : "";
        for (const Scope* scope : colleagues_of(worker))
            for_each_work(evidence, *scope, [&](RecordSlot record, const Effect& done) {
                work.emplace_back(record, done.event);
            });
        for (const CalledEffect& call : history_.called_effects())
            if (worker == nullptr || evidence.names.text(call.effect) == effect)
                work.emplace_back(call.record, call.event);
        std::ranges::sort(work);
        return work;
    }

    void add_unsent(const Section& section, const UnbatchedRecords& some, std::int64_t number) {
        const RecordId record{listing_.run.name_of(some.client), trace::RecordNumber{number}};
        list_.add({.entry = section.entry,
                   .end = some.end,
                   .record = record,
                   .origin = record,
                   .decided = events_.of_row(record, section.topic, some.end)});
    }

    /// Sets when the record was delivered for the first time, and for the second if it was.
    void date_delivery(RecordSlot record, const ReaderEnds* worker, RecordRow& row) {
        const RecordState& state = history_.state(record);
        row.delivered = row.decided = events_.readable(record);
        if (worker == nullptr && state.batched) {
            if (row.end == RecordEnd::repeated) row.decided = events_.written_again(record);
            return;
        }
        const auto own = std::ranges::equal_range(work_of(worker), history_.origin(record), {},
                                                  &Work::value_type::first);
        if (own.empty()) return;  // such as a duplicate that an inbox filtered out
        row.delivered = own.front().second;
        row.decided = row.end != RecordEnd::repeated ? row.delivered
                      : worker == nullptr            ? own.back().second
                                                     : own[own.size() > 1 ? 1 : 0].second;
    }

    void add_sent(const Section& section, RecordSlot record, RecordEnd end,
                  const ReaderEnds* worker) {
        const RecordState& state = history_.state(record);
        RecordRow row{.entry = section.entry,
                      .end = end,
                      .record = id_of(history_, record),
                      .origin = id_of(history_, history_.origin(record)),
                      .sent = state.sent};
        if (state.batched) {
            const DecidingEvents::Place place = events_.place_of(record);
            row.partition = history_.partitions()[place.partition].index;
            row.offset = place.offset;
        }
        if (is_delivered(end) || end == RecordEnd::fetched) date_delivery(record, worker, row);
        if (class_of(end) == RecordClass::withdrawn)
            row.decided = std::max(row.delivered, events_.withdrawn(record));
        else if (row.delivered == trace::no_event)
            row.decided = events_.undelivered(record, end, worker).event;
        if (listing_.sections.evidence.is_ongoing() &&
            std::min(row.delivered, row.decided) == trace::no_event)
            row.end = listing_.sections.evidence.copies(record).count > 0 ? RecordEnd::unprocessed
                                                                          : RecordEnd::uncommitted;
        list_.add(row);
    }

    const Listing& listing_;
    const ClientHistory& history_;
    const DecidingEvents& events_;
    RecordList& list_;
    std::deque<std::pair<const ReaderEnds*, Work>> work_;
};

}  // namespace

void list_records(const Listing& listing, RecordList& list) {
    const DecidingEvents events(listing);
    RowLister rows(listing, events, list);
    for (const Section& section : listing.sections.all()) rows.add(section);
    for (const ClientState& client : listing.run.history.clients()) {
        std::vector<std::uint64_t> keys(client.made.size());
        std::ranges::transform(client.made, keys.begin(), &MadeAs::key);
        list.set_keys(client.name, std::move(keys));
    }
    list.set_harms(harms_in(listing, events));
}

}  // namespace brokerscope::sim
