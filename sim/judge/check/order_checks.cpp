// Order: order-log, order-key, order-global.
//
// Most of what is judged stands in order. That is found out record by record, and only what does
// not is written down and looked at again.

#include "sim/judge/check/effect_sources.h"
#include "sim/judge/check/inversions.h"
#include "sim/judge/check/shared_work.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace brokerscope::sim {

namespace {

/// A record where order is judged: its place in the intended order, and the event that shows it.
struct Standing {
    RecordSlot record;
    std::int64_t rank = 0;
    PartitionIndex partition = 0;
    core::Offset offset;
    trace::EventId event = trace::no_event;
    const Scope* by = nullptr;  ///< null: a service, or a log
};

Standing standing_of(const RecordEffect& one) {
    return {one.record, 0, one.effect.partition, one.effect.offset, one.effect.event, one.by};
}

/// Records that come one after the other: in which of the intended orders do they?
class Sequence {
public:
    void add(const Evidence& evidence, RecordSlot record) {
        ++size_;
        const std::pair sending(evidence.history.state(record).sent, record);
        is_as_sent_ = is_as_sent_ && sending >= last_sending_;
        last_sending_ = sending;
        const std::optional<std::int64_t> number = evidence.number_of(record);
        if (!number) {
            all_numbered_ = false;
            return;
        }
        is_as_numbered_ = is_as_numbered_ && *number >= last_number_;
        last_number_ = *number;
    }
    std::size_t size() const { return size_; }
    bool is_as_sent() const { return is_as_sent_; }
    /// Those that have a number.
    bool is_as_numbered() const { return is_as_numbered_; }
    bool all_numbered() const { return all_numbered_; }

private:
    std::pair<trace::EventId, RecordSlot> last_sending_;
    std::int64_t last_number_ = INT64_MIN;
    std::uint32_t size_ = 0;
    bool is_as_sent_ = true;
    bool is_as_numbered_ = true;
    bool all_numbered_ = true;
};

/// Ranks records by their sending; false: they stand in that order. Two threads of an application
/// make records one after the other, and one of them may wait in send() meanwhile.
bool rank_by_sending(const Evidence& evidence, std::vector<Standing>& places) {
    const auto sending = [&](const Standing& place) {
        return std::pair(evidence.history.state(place.record).sent, place.record);
    };
    if (std::ranges::is_sorted(places, {}, sending)) return false;
    using Sent = std::pair<trace::EventId, Standing*>;
    std::vector<Sent> by_sending;
    by_sending.reserve(places.size());
    for (Standing& place : places) by_sending.emplace_back(sending(place).first, &place);
    std::ranges::sort(by_sending, [](const Sent& a, const Sent& b) {
        return a.first != b.first ? a.first < b.first : a.second->record < b.second->record;
    });
    std::int64_t rank = 0;
    for (const Sent& sent : by_sending) sent.second->rank = ++rank;
    return true;
}

/// Where records that are out of order are counted.
struct PairCounter {
    const Evidence& evidence;
    CheckResults& results;
    Check check;
    std::string scope;                            ///< unless a consumer has the late record
    mutable std::set<RecordSlot> late_ones = {};  ///< those that were counted

    /// The audit reads whole batches, so it also finds some records below the log start offset.
    bool is_removed(const Standing& place) const {
        return evidence.copies(place.record).count == 0 ||
               (evidence.readable(place.partition) &&
                place.offset < evidence.history.audit()[place.partition].log_start);
    }

    Witness witness_of(const Standing& early, const Standing& late) const {
        const bool is_call = late.partition == core::FlatMap::none;
        return {.records = {early.record, late.record},
                .partition = late.partition,
                .offsets =
                    is_call ? std::vector<core::Offset>{} : std::vector{early.offset, late.offset},
                .event = late.event,
                .consumer = late.by != nullptr ? late.by->name : "",
                .earlier_partition = early.partition,
                .earlier_event = early.event,
                .removed = is_removed(late) ? Witness::Removed::by_retention : Witness::Removed::no,
                .is_across = early.by != late.by,
                .is_upstream = late.by != nullptr && late.by->rule.passes_on};
    }
    const std::string& scope_of(const Standing& late) const {
        return late.by != nullptr ? late.by->name : scope;
    }

    /// `pairs` end at `late`; the one with `early` stands for them all. order-key counts records.
    void add(const Standing& early, const Standing& late, std::int64_t pairs) const {
        if (!late_ones.insert(late.record).second && check == Check::order_key) return;
        evidence.add(results, check, scope_of(late), witness_of(early, late),
                     check == Check::order_key ? 1 : pairs);
    }

    /// Whatever allows the repeat also allows it to be late.
    void add_repeat(const Standing& early, const Standing& late, Witness repeat) const {
        if (!late_ones.insert(late.record).second) return;
        Witness witness = witness_of(early, late);
        witness.follows = true;
        evidence.decide(check, scope_of(late), witness);
        results[check_name(check)].add(scope_of(late), std::move(witness), 1,
                                       evidence.decide(Check::dup_effect, scope, repeat));
    }
};

/// The record with the highest rank so far, overall and in each partition.
class Overtakers {
public:
    void add(const Standing& place) {
        if (highest_ == nullptr || place.rank > highest_->rank) highest_ = &place;
        const Standing*& in_partition = by_partition_[place.partition];
        if (in_partition == nullptr || place.rank > in_partition->rank) in_partition = &place;
    }
    /// A record with a rank above `rank`, or null. One in the same partition comes first: Kafka
    /// guarantees more there, so another partition must not hide it.
    const Standing* above(std::int64_t rank, PartitionIndex partition) const {
        const auto same = by_partition_.find(partition);
        if (same != by_partition_.end() && same->second->rank > rank) return same->second;
        return highest_ != nullptr && highest_->rank > rank ? highest_ : nullptr;
    }

private:
    const Standing* highest_ = nullptr;
    std::map<PartitionIndex, const Standing*> by_partition_;
};

/// Counts pairs of `places` that stand against their rank and adds them to a check.
void add_inversions(const std::vector<Standing>& places, const PairCounter& counter) {
    if (std::ranges::is_sorted(places, {}, &Standing::rank)) return;
    const auto lowest =
        static_cast<std::uint64_t>(std::ranges::min(places, {}, &Standing::rank).rank);
    const auto height = [&](const Standing& place) {
        return static_cast<std::uint64_t>(place.rank) - lowest;
    };
    std::vector<std::uint64_t> heights(places.size());
    std::ranges::transform(places, heights.begin(), height);
    Standings earlier(std::move(heights));
    Overtakers overtakers;
    for (std::size_t i = 0; i < places.size(); ++i) {
        if (const Standing* early = overtakers.above(places[i].rank, places[i].partition))
            counter.add(*early, places[i], earlier.count_from(height(places[i]) + 1));
        earlier.add(height(places[i]));
        overtakers.add(places[i]);
    }
}

using Session = std::pair<ClientIndex, std::uint32_t>;

/// Calls `visit(session, standing)` for the first copy of each record in a partition's log.
void for_each_first_copy(const Evidence& evidence, PartitionIndex partition, auto&& visit) {
    for (const Reading& reading : evidence.written(partition)) {
        const auto batch =
            evidence.history.batch_at(partition, reading.batch_offset, reading.content);
        if (!batch || reading.control) continue;
        const BatchState& state = evidence.history.batches()[*batch];
        for (std::int32_t i = 0; i < reading.count; ++i) {
            const core::Offset offset = reading.offset + i;
            const RecordSlot record = evidence.history.record_in(
                *batch, static_cast<std::int32_t>(offset - reading.batch_offset));
            if (record && evidence.occurrences(record).is_first(partition, offset))
                visit(Session{state.client, state.life},
                      Standing{record, 0, partition, offset, reading.event});
        }
    }
}

/// order-log: one producer session, one partition; of several copies the first counts.
void judge_log(const Evidence& evidence, CheckResults& results) {
    for (PartitionIndex partition = 0; partition < evidence.history.partitions().size();
         ++partition) {
        std::map<Session, Sequence> sequences;
        for_each_first_copy(evidence, partition, [&](Session session, const Standing& place) {
            sequences[session].add(evidence, place.record);
        });
        std::erase_if(sequences, [](const auto& entry) { return entry.second.is_as_sent(); });
        if (sequences.empty()) continue;
        std::map<Session, std::vector<Standing>> sessions;
        for_each_first_copy(evidence, partition, [&](Session session, const Standing& place) {
            if (sequences.contains(session)) sessions[session].push_back(place);
        });
        for (auto& [session, places] : sessions)
            if (rank_by_sending(evidence, places))
                add_inversions(places, {evidence, results, Check::order_log,
                                        evidence.partition_name(partition)});
    }
}

/// Calls `visit(standing)` for each record's first effect, in their order. Returns whether there
/// were others.
bool for_each_first_effect(const SharedWork& work, auto&& visit) {
    RecordMarks seen(work.evidence.history);
    bool has_repeats = false;
    work.for_each([&](const RecordEffect& one) {
        if (seen.mark(one.record))
            visit(standing_of(one));
        else
            has_repeats = true;
    });
    return has_repeats;
}

/// Two clients, no numbers: i comes before j only if i was acknowledged before j was sent.
void add_pairs_across_clients(std::vector<Standing> places, const PairCounter& counter) {
    const Evidence& evidence = counter.evidence;
    std::vector<std::uint64_t> sent;
    std::map<ClientIndex, std::vector<std::uint64_t>> sent_by;
    for (Standing& place : places) {
        sent.push_back(evidence.history.state(place.record).sent.value);
        place.rank = static_cast<std::int64_t>(sent.back());
        sent_by[place.record.client].push_back(sent.back());
    }
    Standings all(sent);
    std::map<ClientIndex, Standings> own;
    for (auto& [client, numbers] : sent_by) own.emplace(client, std::move(numbers));
    std::map<ClientIndex, Overtakers> overtakers;
    for (std::size_t i = 0; i < places.size(); ++i) {
        const Standing& late = places[i];
        const trace::EventId acked = evidence.history.state(late.record).acked;
        const std::int64_t count =
            acked == trace::no_event
                ? 0
                : all.count_from(acked.value) - own.at(late.record.client).count_from(acked.value);
        const Standing* early = nullptr;
        for (const auto& [client, sent_later] : overtakers) {
            if (count == 0 || (early != nullptr && early->partition == late.partition)) break;
            if (client == late.record.client) continue;
            const auto ack = static_cast<std::int64_t>(acked.value);
            if (const Standing* found = sent_later.above(ack - 1, late.partition)) early = found;
        }
        if (early != nullptr) counter.add(*early, late, count);
        all.add(sent[i]);
        own.at(late.record.client).add(sent[i]);
        overtakers[late.record.client].add(late);
    }
}

/// order-key among the effects of one key.
void judge_one_key(std::vector<Standing> places, const PairCounter& counter) {
    const auto number = [&](const Standing& place) {
        return counter.evidence.number_of(place.record);
    };
    if (std::ranges::all_of(places,
                            [&](const Standing& place) { return number(place).has_value(); })) {
        for (Standing& place : places) place.rank = number(place).value_or(0);
        add_inversions(places, counter);
        return;
    }
    std::map<ClientIndex, std::vector<Standing>> by_client;
    if (!rank_by_sending(counter.evidence, places)) return;
    for (const Standing& place : places) by_client[place.record.client].push_back(place);
    for (const auto& [client, own] : by_client) add_inversions(own, counter);
    if (by_client.size() > 1) add_pairs_across_clients(std::move(places), counter);
}

/// A filter for the keys that several records have. It may take a unique key for one of them, but
/// never the reverse. A unique key cannot be out of order, and a run may have millions.
class RepeatedKeys {
public:
    explicit RepeatedKeys(const ClientHistory& history) {
        constexpr std::size_t bits_per_key = 16;
        std::size_t keys = 1;
        for (const ClientState& client : history.clients()) keys += client.made.size();
        repeated_.resize(std::bit_ceil(keys * bits_per_key));
        std::vector<bool> seen(repeated_.size());
        for (const ClientState& client : history.clients())
            for (const MadeAs& made : client.made)
                (seen[bit(made.key)] ? repeated_ : seen)[bit(made.key)] = true;
    }
    bool may_contain(std::uint64_t key) const { return key != 0 && repeated_[bit(key)]; }

private:
    std::size_t bit(std::uint64_t key) const { return key & (repeated_.size() - 1); }

    std::vector<bool> repeated_;
};

/// The effects of each key, of all keys at once.
class KeySequences {
public:
    explicit KeySequences(const RepeatedKeys& repeated) : repeated_(repeated) {}

    void add(const Evidence& evidence, RecordSlot record) {
        const std::uint64_t key = evidence.history.made_as(record).key;
        if (!repeated_.may_contain(key)) return;
        std::uint32_t index = index_of_.find(key);
        if (index == core::FlatMap::none) {
            index = static_cast<std::uint32_t>(sequences_.size());
            index_of_.set(key, index);
            sequences_.emplace_back();
        }
        sequences_[index].add(evidence, record);
        found_ = found_ || !is_ordered(sequences_[index]);
    }
    /// Some key's effects came out of order, perhaps this one's.
    bool found() const { return found_; }
    bool is_ordered(std::uint64_t key) const {
        return !repeated_.may_contain(key) || is_ordered(sequences_[index_of_.find(key)]);
    }

private:
    /// Where some have no number, what counts is when they were sent.
    static bool is_ordered(const Sequence& sequence) {
        return sequence.all_numbered() ? sequence.is_as_numbered() : sequence.is_as_sent();
    }

    const RepeatedKeys& repeated_;
    core::FlatMap index_of_;
    std::vector<Sequence> sequences_;
    bool found_ = false;
};

void judge_keys(const SharedWork& work, const KeySequences& sequences, const PairCounter& counter) {
    std::map<std::uint64_t, std::vector<Standing>> by_key;
    for_each_first_effect(work, [&](const Standing& place) {
        const std::uint64_t key = counter.evidence.history.made_as(place.record).key;
        if (key != 0 && !sequences.is_ordered(key)) by_key[key].push_back(place);
    });
    for (auto& [key, places] : by_key) judge_one_key(std::move(places), counter);
}

/// order-global: records with a number are compared by it, and the others by when they were sent.
void judge_global(const SharedWork& work, const Sequence& sequence, const PairCounter& counter) {
    std::vector<Standing> numbered, others;
    (sequence.all_numbered() ? numbered : others).reserve(sequence.size());
    for_each_first_effect(work, [&](Standing place) {
        const std::optional<std::int64_t> number = counter.evidence.number_of(place.record);
        place.rank = number.value_or(0);
        (number ? numbered : others).push_back(place);
    });
    add_inversions(numbered, counter);
    if (rank_by_sending(counter.evidence, others)) add_inversions(others, counter);
}

/// The newest record of each client that has taken effect so far.
class NewestEffects {
public:
    void add(const Evidence& evidence, const Standing& place) {
        const auto [own, is_first] = by_client_.try_emplace(place.record.client, place);
        if (!is_first && evidence.is_older(own->second.record, place.record)) own->second = place;
    }
    /// Null if none is newer than `record`.
    const Standing* after(const Evidence& evidence, RecordSlot record) const {
        for (const auto& [client, newest] : by_client_)
            if (evidence.is_older(record, newest.record)) return &newest;
        return nullptr;
    }

private:
    std::map<ClientIndex, Standing> by_client_;
};

/// A record that takes effect again after a newer one undoes that one, if only for a while.
void judge_repeats(const SharedWork& work, const RepeatedKeys& repeated, const PairCounter& by_key,
                   const PairCounter& overall) {
    const Evidence& evidence = work.evidence;
    const auto key_of = [&](RecordSlot record) { return evidence.history.made_as(record).key; };
    std::map<std::uint64_t, NewestEffects> keys;
    NewestEffects all;
    work.for_each_repeat(
        [&](const RecordEffect& again, const Witness& repeat) {
            if (const Standing* early = all.after(evidence, again.record))
                overall.add_repeat(*early, standing_of(again), repeat);
            if (const auto own = keys.find(key_of(again.record)); own != keys.end())
                if (const Standing* early = own->second.after(evidence, again.record))
                    by_key.add_repeat(*early, standing_of(again), repeat);
        },
        [&](const RecordEffect& first) {
            all.add(evidence, standing_of(first));
            if (repeated.may_contain(key_of(first.record)))
                keys[key_of(first.record)].add(evidence, standing_of(first));
        });
}

/// order-key and order-global: an older record takes effect after a newer one.
void judge_effect_order(const SharedWork& work, const RepeatedKeys& repeated,
                        CheckResults& results) {
    const PairCounter by_key{work.evidence, results, Check::order_key, work.name};
    const PairCounter overall{work.evidence, results, Check::order_global, work.name};
    Sequence all;
    KeySequences keys(repeated);
    const bool has_repeats = for_each_first_effect(work, [&](const Standing& place) {
        all.add(work.evidence, place.record);
        keys.add(work.evidence, place.record);
    });
    if (keys.found()) judge_keys(work, keys, by_key);
    if (!all.is_as_numbered() || (!all.all_numbered() && !all.is_as_sent()))
        judge_global(work, all, overall);
    if (has_repeats) judge_repeats(work, repeated, by_key, overall);
}

}  // namespace

void judge_order(const Evidence& evidence, const std::vector<Scope>& scopes,
                 CheckResults& results) {
    judge_log(evidence, results);
    const RepeatedKeys repeated(evidence.history);
    for (const SharedWork& work : shared_work(evidence, scopes))
        judge_effect_order(work, repeated, results);
}

CheckResults order_among(const Evidence& evidence, std::span<const RecordEffect> effects) {
    CheckResults results;
    judge_effect_order({.evidence = evidence, .merged = {effects.begin(), effects.end()}},
                       RepeatedKeys(evidence.history), results);
    return results;
}

void judge_polled_order(const Evidence& evidence, const Scope& scope, Check check,
                        CheckResults& results) {
    std::vector<RecordEffect> polls;
    for_each_poll(evidence, scope,
                  [&](RecordSlot record, const Effect& poll) { polls.push_back({record, poll}); });
    CheckResults of_polls = order_among(evidence, polls);
    for (const auto& [kind, tally] : of_polls[check_name(check)].kinds)
        results[check_name(check)].gaps.insert(
            {CheckResult::Gap::Why::only_polls, scope.name, scope.name, kind.partition});
}

}  // namespace brokerscope::sim
