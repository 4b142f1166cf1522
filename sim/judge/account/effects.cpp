#include "sim/judge/account/effects.h"

#include "sim/judge/account/effect_plans.h"
#include "sim/judge/account/last_effects.h"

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
                  const EffectOptions& options)
        : sections_(sections),
          evidence_(sections.evidence),
          history_(evidence_.history),
          account_(account),
          plan_(plan),
          options_(options),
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
        count_order();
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
        entry_.has_several_paths = plan_.direct.size() > 1;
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
                note_topic(source);
                entry_.sum.total += some.count;
                entry_.sum.ends[std::to_underlying(some.end)].count += some.count;
                count_records(flaw_for(Kind::records, source, some.end).records, some);
            }
        }
    }

    void count_directly() {
        count_unsent();
        const RowSource source = sources_.front();
        note_topic(source);
        for_each_row(0, [&](RecordSlot record, RecordEnd end) {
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
            if (options_.details != nullptr && rank > Rank::passed_on) copies_[origin] = record;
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
                count_one(origin, {sources_[ending.source], is_copy ? copy->second : origin,
                                   end_of(origin, ending)});
                note_topic(origin, sources_[ending.source]);
            }
    }

    RecordEnd end_of(RecordSlot origin, const Ending& ending) const {
        if (ending.times == 0) return ending.end;
        if (ending.times > 1) return RecordEnd::repeated;
        const RecordEnd own = sections_.sends().if_processed(origin);
        return own != RecordEnd::once ? own : ending.if_once;
    }

    void note_topic(std::string_view topic) {
        if (!std::exchange(has_topic_, true))
            entry_.sum.topic = topic;
        else if (entry_.sum.topic != topic)
            entry_.sum.topic.clear();
    }

    void note_topic(RowSource source) { note_topic(source.section->topic); }

    void note_topic(RecordSlot origin, RowSource source) {
        const RecordState& state = history_.state(origin);
        if (!state.batched) return note_topic(source);
        note_topic(evidence_.names.text(history_.partitions()[state.partition].topic));
    }

    EffectEntry::Flaw& flaw_for(Kind kind, RowSource source, RecordEnd end = RecordEnd::once) {
        const std::size_t entry = source.section->entry;
        ASSERT(entry < account_.size(), "a section with a row has an entry");
        return flaws_.try_emplace({kind, entry, end}, EffectEntry::Flaw{kind, entry, end})
            .first->second;
    }

    void count_one(RecordSlot origin, const FlawedRecord& row) {
        ++entry_.sum.total;
        ++entry_.sum.ends[std::to_underlying(row.end)].count;
        if (is_delivered(row.end) && options_.expects_key_order) note_key(origin);
        if (row.end == RecordEnd::once) return;
        count_record(flaw_for(Kind::records, row.source, row.end).records, evidence_, origin);
        const RecordClass of = class_of(row.end);
        if (options_.details != nullptr && of != RecordClass::repeated &&
            of != RecordClass::waiting)
            details_->flawed.push_back(row);
    }

    void note_key(RecordSlot origin) {
        const std::uint64_t key = history_.made_as(origin).key;
        if (entry_.repeats_a_key || key == 0) return;
        entry_.repeats_a_key = keys_.find(key) != core::FlatMap::none;
        keys_.set(key, 0);
    }

    void add_keys(Kind kind, RowSource source, const CountedRecords& keys) {
        if (keys.count > 0) flaw_for(kind, source).records = keys;
    }

    void count_order() {
        if (details_->workers.size() > 1) return count_shared_order();
        for (const RowSource& source : plan_.direct) {
            if (source.section->entry == SIZE_MAX) continue;
            const AccountEntry& own = account_[source.section->entry];
            add_keys(Kind::stale_keys, source, own.stale_keys);
            add_keys(Kind::stale_end, source, own.stale_end);
            add_keys(Kind::split_keys, source, own.split_keys);
            entry_.sum.stale_keys.count += own.stale_keys.count;
        }
    }

    /// The order checks look at one group, and so do the entries. So nothing tells beforehand
    /// whether a key is outdated, and this compares the effects whatever the scenario expects.
    void count_shared_order() {
        const auto source = std::ranges::find_if(
            plan_.direct, [](const RowSource& one) { return one.section->entry != SIZE_MAX; });
        if (source == plan_.direct.end()) return;
        const std::vector<RecordEffect> effects = effects_in_order(evidence_, details_->workers);
        judge_last_effects(evidence_, effects, entry_.sum);
        add_keys(Kind::stale_keys, *source, entry_.sum.stale_keys);
        add_keys(Kind::stale_end, *source, entry_.sum.stale_end);
        CheckResults& order = details_->order;
        order[check_name(Check::order_key)].keeps_cases = options_.details != nullptr;
        order[check_name(Check::order_global)].keeps_cases =
            options_.details != nullptr && options_.expects_total_order;
        judge_shared_order(evidence_, effects, entry_.readers.front(), order);
        for (const auto& [check, kind] :
             {std::pair(Check::order_key, Kind::late_for_key), {Check::order_global, Kind::late}}) {
            if (kind == Kind::late && !options_.expects_total_order) continue;
            for_each_violation(
                history_, order.at(check_name(check)), [](const auto&) { return true; },
                [&, late = kind](const CheckResult::Tally&, RecordSlot record) {
                    count_record(flaw_for(late, *source).records, evidence_, record);
                });
        }
    }

    const Sections& sections_;
    const Evidence& evidence_;
    const ClientHistory& history_;
    const Account& account_;
    const EffectPlan& plan_;
    const EffectOptions& options_;
    std::vector<RowSource> sources_;  ///< the direct ones first
    EffectEntry entry_;
    EffectDetails* details_ = nullptr;
    std::vector<std::vector<Ending>> endings_;  ///< by client and number
    std::map<RecordSlot, RecordSlot> copies_;   ///< by origin: the record of its deciding row
    std::map<std::tuple<Kind, std::size_t, RecordEnd>, EffectEntry::Flaw> flaws_;
    core::FlatMap keys_;
    bool has_topic_ = false;
};

}  // namespace

Effects effects_of(const Sections& sections, const Account& account, const EffectOptions& options) {
    Effects effects;
    for (const EffectPlan& plan : plan_effects(sections)) {
        EffectDetails details;
        EffectEntry entry = EffectCounter(sections, account, plan, options).count(details);
        if (entry.sum.total == 0) continue;
        effects.push_back(std::move(entry));
        if (options.details != nullptr) options.details->push_back(std::move(details));
    }
    return effects;
}

}  // namespace brokerscope::sim
