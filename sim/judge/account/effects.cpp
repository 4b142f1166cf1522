#include "sim/judge/account/effects.h"

#include "sim/judge/account/effect_plans.h"
#include "sim/judge/account/last_effects.h"
#include "sim/judge/check/effect_sources.h"
#include "sim/scenario/guarantees.h"

#include <ranges>

namespace brokerscope::sim {

namespace {

/// What the rows of one business record say so far.
struct Ending {
    /// If the work was not done, the row with the highest rank says why.
    enum class Rank : std::uint8_t {
        none,
        passed_on,      ///< by a processor
        not_sent,       ///< and the application knows; a processor gets its input again
        abandoned,      ///< it waits for a group that has no running member
        dead_lettered,  ///< the end of the dead letter says more
        harmed,
        open,
    };
    std::uint32_t source = 0;
    std::uint32_t counted_by = UINT32_MAX;  ///< the last worker whose effects are in `times`
    RecordEnd end = RecordEnd::once;
    RecordEnd if_once = RecordEnd::once;
    Rank rank = Rank::none;
    std::uint8_t times = 0;  ///< 2 stands for more, too
};

class EffectCounter {
public:
    EffectCounter(const Sections& sections, const Account& account, const EffectPlan& plan,
                  const CheckResults& checks)
        : sections_(sections),
          evidence_(sections.evidence),
          history_(evidence_.history),
          account_(account),
          plan_(plan),
          checks_(checks),
          sources_(plan.direct),
          entry_{.sum = {.work = plan.work, .effect = plan.effect}, .role = plan.role} {
        sources_.insert(sources_.end(), plan.upstream.begin(), plan.upstream.end());
        if (plan.calls != nullptr) sources_.push_back({plan.calls, nullptr});
    }

    EffectEntry count(EffectDetails& details) && {
        details_ = &details;
        describe();
        if (needs_merging())
            count_merged();
        else if (!sources_.empty())
            count_directly();
        count_unassigned();
        count_flawed();
        count_order();
        for (const RowSource& source : sources_)
            if (!source.section->topic.empty() && !entry_.delivered.contains(source.section->topic))
                entry_.via.insert(source.section->topic);
        if (entry_.delivered.size() == 1) entry_.sum.topic = entry_.delivered.begin()->first;
        for (auto& [key, flaw] : flaws_) {
            flaw.records.records.close();
            entry_.flaws.push_back(std::move(flaw));
        }
        return std::move(entry_);
    }

private:
    using Rank = Ending::Rank;
    using Kind = EffectEntry::Flaw::Kind;

    void describe() {
        std::set<std::string_view> readers;
        for (const RowSource& source : plan_.direct) {
            if (source.worker == nullptr) continue;
            const Scope* scope = &source.worker->scope();
            if (details_->workers.empty() || details_->workers.back() != scope)
                details_->workers.push_back(scope);
            if (readers.insert(scope->name).second) entry_.readers.push_back(scope->name);
        }
        for (const scenario::Service& service : sections_.scenario.services)
            if (plan_.calls != nullptr && service.effect == plan_.effect)
                entry_.readers.push_back(service.id);
        details_->has_upstream = !plan_.upstream.empty();
        for (const RowSource& source : sources_)
            if (source.section->entry != SIZE_MAX) entry_.entries.push_back(source.section->entry);
    }

    /// Can a business record have several rows?
    bool needs_merging() const {
        const auto gets_dead_letters = [&](const scenario::Client& client) {
            return client.consumer && !client.consumer->process.dead_letter.empty() &&
                   client.consumer->process.dead_letter == sources_.front().section->topic;
        };
        if (sources_.size() != 1 || plan_.calls != nullptr) return true;
        // In a log, each group's dead letter is a record of its own.
        const ReaderEnds* worker = sources_.front().worker;
        return worker != nullptr &&
               (worker->scope().rule.emits ||
                std::ranges::any_of(sections_.scenario.clients, gets_dead_letters));
    }

    void for_each_row(std::uint32_t index, auto&& visit) {
        const auto [section, worker] = sources_[index];
        for (const UnbatchedRecords& some : section->unbatched) {
            if (!some.client_index) continue;
            const auto client = *some.client_index;
            for (std::int64_t n = some.first; n < some.first + some.count; ++n)
                visit(RecordSlot{client, n}, some.end);
        }
        sections_.for_each_row(*section, worker, visit);
    }

    /// The records that never got to send() are the same for every reader of a topic.
    void count_unsent() {
        std::set<std::string_view> topics;
        for (const RowSource& source : sources_) {
            if (source.section->unbatched.empty() || !topics.insert(source.section->topic).second)
                continue;
            for (const UnbatchedRecords& some : source.section->unbatched) {
                if (some.client_index) continue;
                entry_.delivered[source.section->topic];
                entry_.sum.total += some.count;
                entry_.sum.ends[std::to_underlying(some.end)].count += some.count;
                const FlawedRecord row{source, {}, some.end, source.section->topic};
                count_records(flaw_for(Kind::records, row).records, some);
            }
        }
    }

    void count_directly() {
        count_unsent();
        const RowSource source = sources_.front();
        for_each_row(0, [&](RecordSlot record, RecordEnd end) {
            note_if_lost_later(source, record, end);
            count_one(history_.origin(record), {source, record, end});
        });
    }

    Rank rank_of(RecordEnd end, bool is_live) const {
        if (end == RecordEnd::dead_lettered) return Rank::dead_lettered;
        switch (class_of(end)) {
            case RecordClass::once:
            case RecordClass::repeated:
            case RecordClass::withdrawn: return Rank::passed_on;
            case RecordClass::failed:
            case RecordClass::aborted: return Rank::not_sent;
            case RecordClass::waiting: return is_live ? Rank::open : Rank::abandoned;
            case RecordClass::unknown: return Rank::open;
            default: return Rank::harmed;
        }
    }

    bool is_live(const ReaderEnds* worker) const {
        return worker == nullptr ||
               std::ranges::any_of(worker->scope().rule.nodes, [&](trace::Name node) {
                   return history_.is_running(node) && !history_.stopped_by(node);
               });
    }

    Ending& ending_of(RecordSlot origin) {
        std::vector<Ending>& own = endings_[origin.client];
        if (own.empty()) own.resize(history_.clients()[origin.client].records.size());
        return own[static_cast<std::size_t>(origin.n - 1)];
    }

    void add_times(Ending& ending, int times, std::uint32_t source) {
        if (times == 0) return;
        if (ending.times < 2) ending.source = source;
        ending.times = static_cast<std::uint8_t>(std::min(ending.times + times, 2));
    }

    void merge(std::uint32_t index, std::uint32_t turn) {
        const ReaderEnds* worker = sources_[index].worker;
        const bool is_direct = index < plan_.direct.size();
        const bool has_member = is_live(worker);
        for_each_row(index, [&](RecordSlot record, RecordEnd end) {
            const RecordSlot origin = history_.origin(record);
            Ending& ending = ending_of(origin);
            note_if_lost_later(sources_[index], record, end);
            if (is_direct && worker == nullptr)
                add_times(ending,
                          end == RecordEnd::repeated ? 2
                          : is_delivered(end)        ? 1
                                                     : 0,
                          index);
            else if (is_direct && std::exchange(ending.counted_by, turn) != turn)
                add_times(ending, worker->times(origin), index);
            if (is_direct && class_of(end) == RecordClass::withdrawn) ending.if_once = end;
            const Rank rank = rank_of(end, has_member);
            if (ending.times > 0 || rank <= ending.rank) return;
            ending.rank = rank;
            ending.end = end;
            ending.source = index;
            if (rank > Rank::passed_on) copies_[origin] = record;
        });
    }

    /// A caller's records that went only to other services are not meant for this effect.
    void merge_calls(std::uint32_t index) {
        std::set<std::string_view> callers;
        for (const scenario::Client& client : sections_.scenario.clients)
            for (const scenario::Send& send : client.producer ? std::span(client.producer->send)
                                                              : std::span<const scenario::Send>())
                if (std::ranges::find_first_of(send.calls, entry_.readers) != send.calls.end())
                    callers.insert(client.id);
        for (const CalledEffect& call : history_.called_effects())
            if (evidence_.names.text(call.effect) == plan_.effect)
                add_times(ending_of(call.record), 1, index);
        for_each_row(index, [&](RecordSlot record, RecordEnd end) {
            Ending& ending = ending_of(record);
            if (ending.times == 0 && callers.contains(client_of(evidence_, record)))
                ending = {.source = index, .end = end, .rank = rank_of(end, true)};
        });
    }

    void count_merged() {
        count_unsent();
        endings_.resize(history_.clients().size());
        std::uint32_t turn = 0;
        for (std::uint32_t index = 0; index < sources_.size(); ++index) {
            if (index > 0 && sources_[index].worker != sources_[index - 1].worker) ++turn;
            if (sources_[index].section == plan_.calls)
                merge_calls(index);
            else
                merge(index, turn);
        }
        for (ClientIndex client = 0; client < endings_.size(); ++client)
            for (RecordSlot origin{client, 0}; const Ending& ending : endings_[client]) {
                ++origin.n;
                if (ending.times == 0 && ending.rank <= Rank::passed_on) continue;
                const auto copy = copies_.find(origin);
                const bool is_copy = copy != copies_.end() && ending.times == 0;
                const RecordSlot record = is_copy ? copy->second : origin;
                count_one(origin, {sources_[ending.source], record, end_of(record, ending)});
            }
    }

    RecordEnd end_of(RecordSlot record, const Ending& ending) const {
        // No processor is going to write this result again, or its input would say so.
        if (ending.times == 0 && ending.rank == Rank::not_sent && !plan_.upstream.empty() &&
            history_.origin(record) != record)
            return RecordEnd::output_dropped;
        if (ending.times == 0) return ending.end;
        if (ending.times > 1) return RecordEnd::repeated;
        const RecordEnd own = sections_.sends().if_processed(record);
        return own != RecordEnd::once ? own : ending.if_once;
    }

    /// With manual assignment, a topic can have partitions that are meant for nobody's work.
    void count_unassigned() {
        for (const CheckResult::Gap& gap : checks_.at(check_name(Check::lost_effect)).gaps) {
            const auto is_about = [&](const RowSource& source) {
                return source.worker != nullptr && source.worker->scope().name == gap.consumer &&
                       source.worker->scope().effect_name() == gap.scope;
            };
            const auto reader = std::ranges::find_if(sources_, is_about);
            if (gap.why != CheckResult::Gap::Why::unassigned || reader == sources_.end()) continue;
            const auto section = std::ranges::find_if(sections_.all(), [&](const Section& one) {
                return std::ranges::count(one.partitions, gap.partition) > 0;
            });
            ASSERT(section != sections_.all().end(), "every partition is in a section");
            RecordMarks counted(history_);
            evidence_.for_each_written(gap.partition, [&](const LogEntry& entry) {
                const RecordSlot origin = history_.origin(entry.record);
                if (origin && counted.mark(origin) &&
                    (endings_.empty() || ending_of(origin).rank <= Rank::passed_on) &&
                    (endings_.empty() || ending_of(origin).times == 0))
                    count_one(origin,
                              {{&*section, reader->worker}, entry.record, RecordEnd::unassigned});
            });
        }
    }

    std::string_view source_of(RecordSlot origin, RowSource source) const {
        const RecordState& state = history_.state(origin);
        if (!state.batched) return source.section->topic;
        return evidence_.names.text(history_.partitions()[state.partition].topic);
    }

    /// Only the requests of a real client are known, not what its application meant or did.
    bool is_decided_by_real_client(const FlawedRecord& row) const {
        const RecordClass of = class_of(row.end);
        if (of == RecordClass::lost || !row.record) return false;
        const bool has_left_producer = of == RecordClass::skipped || of == RecordClass::removed ||
                                       row.end == RecordEnd::unprocessed ||
                                       row.end == RecordEnd::unassigned ||
                                       row.end == RecordEnd::fetched;
        if (has_left_producer && row.source.worker != nullptr) return row.source.worker->is_real();
        const scenario::Client* sender =
            sections_.scenario.client(client_of(evidence_, row.record));
        return sender == nullptr || sender->is_real();
    }

    EffectEntry::Flaw& flaw_for(Kind kind, const FlawedRecord& row) {
        const std::size_t entry = row.source.section->entry;
        ASSERT(entry < account_.size(), "a section with a row has an entry");
        const bool is_real = kind == Kind::records && is_decided_by_real_client(row);
        const auto [known, is_new] =
            flaws_.try_emplace({kind, entry, row.end, row.topic, row.is_superseded, is_real});
        EffectEntry::Flaw& flaw = known->second;
        if (!is_new) return flaw;
        flaw.kind = kind;
        flaw.entry = entry;
        flaw.end = row.end;
        flaw.source = row.topic;
        if (row.end == RecordEnd::output_dropped) flaw.writer = client_of(evidence_, row.record);
        flaw.is_superseded = row.is_superseded;
        flaw.is_real = is_real;
        return flaw;
    }

    void add_flaw(Kind kind, RowSource source, RecordSlot origin) {
        const FlawedRecord row{source, origin, RecordEnd::once, source_of(origin, source)};
        count_record(flaw_for(kind, row).records, evidence_, origin);
    }

    void note_if_lost_later(RowSource source, RecordSlot record, RecordEnd end) {
        if (source.worker != nullptr && (is_delivered(end) || end == RecordEnd::fetched) &&
            evidence_.is_lost(record))
            lost_later_.try_emplace(history_.origin(record), source);
    }

    void count_one(RecordSlot origin, FlawedRecord row) {
        row.topic = source_of(origin, row.source);
        // Nearly every record has the topic of the one before it.
        if (delivered_ == nullptr || delivered_->first != row.topic)
            delivered_ = &*entry_.delivered.try_emplace(std::string(row.topic)).first;
        ++entry_.sum.total;
        ++entry_.sum.ends[std::to_underlying(row.end)].count;
        if (is_delivered(row.end)) {
            ++delivered_->second;
            if (asks_key_order_) note_key(origin);
        }
        if (asks_latest_value_) note_newest(origin, row.end);
        if (row.end == RecordEnd::once) return;
        const RecordClass of = class_of(row.end);
        if (of == RecordClass::repeated || of == RecordClass::waiting)
            count_record(flaw_for(Kind::records, row).records, evidence_, origin);
        else
            details_->flawed.push_back(row);
    }

    /// A record that never got into a log replaces nothing.
    void note_newest(RecordSlot origin, RecordEnd end) {
        const std::uint64_t key = history_.made_as(origin).key;
        if (key == 0 || (!is_delivered(end) && history_.state(origin).acked == trace::no_event))
            return;
        RecordSlot& newest = newest_.try_emplace(key, origin).first->second;
        if (evidence_.is_older(newest, origin)) newest = origin;
    }

    /// Only now is it known which records are the newest of their keys.
    void count_flawed() {
        for (FlawedRecord& row : details_->flawed) {
            const RecordSlot origin = history_.origin(row.record);
            const auto newest = newest_.find(history_.made_as(origin).key);
            row.is_superseded =
                newest != newest_.end() && evidence_.is_older(origin, newest->second);
            count_record(flaw_for(Kind::records, row).records, evidence_, origin);
        }
        for (const auto& [origin, source] : lost_later_) add_flaw(Kind::lost_later, source, origin);
        entry_.sum.lost_later = std::ssize(lost_later_);
    }

    void note_key(RecordSlot origin) {
        const std::uint64_t key = history_.made_as(origin).key;
        if (entry_.repeats_a_key || key == 0) return;
        entry_.repeats_a_key = keys_.find(key) != core::FlatMap::none;
        keys_.set(key, 0);
    }

    void add_keys(Kind kind, RowSource source, const CountedRecords& keys) {
        keys.records.for_each([&](std::string_view client, std::int64_t number) {
            add_flaw(kind, source, history_.record_of(*evidence_.names.find(client), number));
        });
    }

    void count_order() {
        const auto first = std::ranges::find_if(
            sources_, [](const RowSource& one) { return one.section->entry != SIZE_MAX; });
        if (first == sources_.end()) return;
        if (details_->workers.size() > 1) {
            judge_last_effects(evidence_, effects_in_order(evidence_, details_->workers),
                               entry_.sum);
            entry_.sum.stale_keys.records.close();
            add_keys(Kind::stale_keys, *first, entry_.sum.stale_keys);
        } else {
            for (const RowSource& source : plan_.direct) {
                if (source.section->entry == SIZE_MAX) continue;
                const AccountEntry& own = account_[source.section->entry];
                add_keys(Kind::stale_keys, source, own.stale_keys);
                add_keys(Kind::split_keys, source, own.split_keys);
                entry_.sum.stale_keys.count += own.stale_keys.count;
            }
        }
        if (asks_key_order_ || scenario::asks_for(expect_, Check::order_global)) count_late(*first);
    }

    /// The checks compare side effects. Polls and writes are compared only here, by the same rule.
    void count_late(RowSource source) {
        const auto add = [&](const CheckResults& order, auto&& is_ours) {
            for (const auto& [check, kind] : {std::pair(Check::order_key, Kind::late_for_key),
                                              {Check::order_global, Kind::late}})
                if (order.contains(check_name(check)) && scenario::asks_for(expect_, check))
                    for_each_violation(history_, order.at(check_name(check)), is_ours,
                                       [&, late = kind](const auto&, RecordSlot record) {
                                           add_flaw(late, source, record);
                                       });
        };
        const auto all = [](const CheckResult::Kind&) { return true; };
        if (plan_.work == AccountEntry::Work::polled)
            return add(order_among(evidence_, effects_in_order(evidence_, details_->workers)), all);
        if (plan_.work != AccountEntry::Work::written)
            return add(checks_, [&](const CheckResult::Kind& kind) {
                return kind.consumer.empty()
                           ? kind.scope == plan_.effect
                           : std::ranges::count(entry_.readers, kind.consumer) > 0;
            });
        for (const PartitionIndex partition : plan_.direct.front().section->partitions) {
            std::vector<RecordEffect> writes;
            evidence_.for_each_written(partition, [&](const LogEntry& one) {
                if (one.record)
                    writes.push_back(
                        {history_.origin(one.record), {one.offset, partition, {}, one.event}});
            });
            add(order_among(evidence_, writes), all);
        }
    }

    const Sections& sections_;
    const Evidence& evidence_;
    const ClientHistory& history_;
    const Account& account_;
    const EffectPlan& plan_;
    const CheckResults& checks_;
    const scenario::Expect& expect_ = sections_.scenario.expect;
    const bool asks_key_order_ = scenario::asks_for(expect_, Check::order_key);
    const bool asks_latest_value_ =
        std::ranges::count(expect_.guarantees, scenario::Guarantee::latest_value,
                           &scenario::ExpectedGuarantee::name) > 0;
    std::vector<RowSource> sources_;  ///< the direct ones first
    EffectEntry entry_;
    EffectDetails* details_ = nullptr;
    std::vector<std::vector<Ending>> endings_;  ///< by client and number
    std::map<RecordSlot, RecordSlot> copies_;   ///< by origin: the record of its deciding row
    std::map<std::tuple<Kind, std::size_t, RecordEnd, std::string_view, bool, bool>,
             EffectEntry::Flaw>
        flaws_;
    std::map<RecordSlot, RowSource> lost_later_;  ///< by origin
    std::map<std::uint64_t, RecordSlot> newest_;  ///< by key
    core::FlatMap keys_;
    std::pair<const std::string, std::int64_t>* delivered_ = nullptr;  ///< the latest one used
};

}  // namespace

Effects effects_of(const Sections& sections, const Account& account, const CheckResults& checks,
                   std::vector<EffectDetails>& details) {
    Effects effects;
    for (const EffectPlan& plan : plan_effects(sections)) {
        EffectDetails own;
        EffectEntry entry = EffectCounter(sections, account, plan, checks).count(own);
        if (entry.sum.total == 0) continue;
        effects.push_back(std::move(entry));
        details.push_back(std::move(own));
    }
    return effects;
}

}  // namespace brokerscope::sim
