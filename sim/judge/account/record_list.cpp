#include "sim/judge/account/record_list.h"

#include "core/base/assert.h"
#include "core/base/hash.h"

#include <algorithm>
#include <tuple>

namespace brokerscope::sim {

RecordRow RecordRow::at(core::trace::EventId moment) const {
    if (decided <= moment) return *this;
    RecordRow then = *this;
    then.decided = delivered <= moment ? delivered : core::trace::no_event;
    then.end = delivered <= moment ? RecordEnd::once
               : sent <= moment    ? RecordEnd::unprocessed
                                   : RecordEnd::unsent;
    return then;
}

RecordList::Figures RecordList::figures_of(const RecordRow& row) {
    return {static_cast<std::uint64_t>(row.record.number.value),
            static_cast<std::uint64_t>(row.origin.number.value),
            static_cast<std::uint64_t>(row.offset.value),
            row.sent.value,
            row.delivered.value,
            row.decided.value};
}

// Unsigned figures wrap around, so a step can be negative or lead to `no_event`.
RecordRow RecordList::row_of(const Range& range, std::uint64_t index) {
    Figures figures = figures_of(range.first);
    for (std::size_t i = 0; i < figures.size(); ++i) figures[i] += index * range.step[i];
    RecordRow row = range.first;
    row.record.number.value = static_cast<std::int64_t>(figures[0]);
    row.origin.number.value = static_cast<std::int64_t>(figures[1]);
    row.offset.value = static_cast<std::int64_t>(figures[2]);
    row.sent.value = figures[3];
    row.delivered.value = figures[4];
    row.decided.value = figures[5];
    return row;
}

void RecordList::add(const RecordRow& row) {
    const auto shared = [](const RecordRow& one) {
        return std::tie(one.entry, one.end, one.record.client, one.origin.client, one.partition);
    };
    if (ranges_.empty() || shared(ranges_.back().first) != shared(row))
        return ranges_.push_back({row});
    Range& last = ranges_.back();
    const Figures figures = figures_of(row);
    if (last.count == 1)
        std::ranges::transform(figures, figures_of(last.first), last.step.begin(), std::minus{});
    if (figures_of(row_of(last, last.count)) == figures)
        ++last.count;
    else
        ranges_.push_back({row});
}

void RecordList::set_keys(core::trace::Name client, std::vector<std::uint64_t> hashes) {
    keys_[client] = std::move(hashes);
}

std::uint64_t RecordList::key_of(RecordId record) const {
    const auto own = keys_.find(record.client);
    const auto place = static_cast<std::size_t>(record.number.value - 1);
    return own != keys_.end() && place < own->second.size() ? own->second[place] : 0;
}

void RecordList::select(const RecordQuery& query,
                        const std::function<void(const RecordRow&)>& visit) const {
    ASSERT(!query.value || query.content_of, "a query by value needs the records' contents");
    const std::uint64_t key = query.key ? core::hash64(*query.key) : 0;
    for (const Range& range : ranges_)
        for (std::uint64_t index = 0; index < range.count; ++index) {
            const RecordRow row = row_of(range, index);
            if (query.key && key_of(row.origin) != key) continue;
            if (query.value && query.content_of(row.origin).value != query.value) continue;
            visit(row.at(query.moment));
        }
}

void RecordList::set_harms(std::vector<Harm> harms) {
    harms_ = std::move(harms);
    std::ranges::stable_sort(harms_, {}, &Harm::since);
}

void RecordList::date_harms(core::trace::EventId last,
                            const std::function<core::Instant(core::trace::EventId)>& time_of) {
    for (Harm& harm : harms_) {
        harm.since = std::min(harm.since, last);
        harm.time = time_of(harm.since);
    }
}

}  // namespace brokerscope::sim
