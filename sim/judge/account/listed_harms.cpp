#include "sim/judge/account/listed_harms.h"

#include "sim/judge/account/last_effects.h"
#include "sim/scenario/guarantees.h"

#include <ranges>

namespace brokerscope::sim {

namespace {

class HarmLister {
public:
    HarmLister(const Listing& listing, const DecidingEvents& events)
        : listing_(listing),
          history_(listing.run.history),
          evidence_(listing.sections.evidence),
          events_(events) {}

    std::vector<Harm> list() && {
        for (std::size_t i = 0; i < listing_.effects.size(); ++i)
            add_effect(listing_.effects[i], listing_.details[i]);
        for (const CheckInfo& info : check_table)
            for (const auto& [kind, tally] : listing_.checks.at(info.name).kinds)
                for (const CheckResult::Case& one : tally.cases) add_case(info.check, kind, one);
        return std::move(harms_);
    }

private:
    using Kind = Harm::Kind;

    /// Several effects, or two checks, can find the same harm.
    void add(const Harm& harm) {
        if (evidence_.is_ongoing() && harm.since == trace::no_event) return;
        if (harm.kind == Kind::finding ||
            known_.emplace(harm.kind, harm.record, harm.since, harm.offset, harm.node).second)
            harms_.push_back(harm);
    }

    Harm harm_to(RecordSlot record, Kind kind, trace::EventId since) const {
        return {.kind = kind,
                .record = id_of(history_, record),
                .origin = id_of(history_, history_.origin(record)),
                .since = since};
    }

    Harm harm_at(RecordSlot record, Kind kind, trace::EventId since,
                 DecidingEvents::Place place) const {
        Harm harm = harm_to(record, kind, since);
        if (place.partition != core::FlatMap::none)
            harm.partition = history_.partitions()[place.partition];
        harm.offset = place.offset;
        return harm;
    }

    Harm harm_in_log(RecordSlot record, Kind kind, trace::EventId since,
                     DecidingEvents::Place place) const {
        Harm harm = harm_at(record, kind, since, place);
        if (const LeaderWrite* write = events_.write_at(record, place)) {
            harm.epoch = write->epoch;
            harm.node = write->leader;
        }
        return harm;
    }

    void add_effect(const EffectEntry& effect, const EffectDetails& details) {
        if (effect.sum[RecordEnd::repeated].count > 0) add_repeats(details.workers);
        // What a processor misses shows where its results should have gone.
        if (effect.role == EffectEntry::Role::processor) return;
        for (const FlawedRecord& row : details.flawed) add_flawed(row, details);
        for (const EffectEntry::Flaw& flaw : effect.flaws) {
            if (flaw.kind == EffectEntry::Flaw::Kind::stale_keys) add_stale_keys(flaw, details);
            if (flaw.kind == EffectEntry::Flaw::Kind::records && flaw.end == RecordEnd::unpublished)
                add_unsent(flaw);
        }
    }

    void add_repeats(std::span<const Scope* const> workers) {
        RecordMarks done(history_);
        for (const auto& [record, effect, by] : effects_in_order(evidence_, workers))
            if (!done.mark(record))
                add(harm_at(record, Kind::processed_twice, effect.event,
                            {effect.partition, effect.offset}));
    }

    /// Those that have a row in a database, but no record in the history.
    void add_unsent(const EffectEntry::Flaw& flaw) {
        const auto section =
            std::ranges::find(listing_.sections.all(), flaw.entry, &Section::entry);
        for (const UnbatchedRecords& some : section->unbatched) {
            if (some.client_index || some.end != flaw.end || some.first == 0) continue;
            for (std::int64_t number = some.first; number < some.first + some.count; ++number) {
                const RecordId record{listing_.run.name_of(some.client),
                                      trace::RecordNumber{number}};
                add({.kind = Kind::dropped,
                     .record = record,
                     .origin = record,
                     .since = events_.of_row(record, section->topic, some.end)});
            }
        }
    }

    /// The last effect of each record.
    const std::map<RecordSlot, trace::EventId>& effects_of(const EffectDetails& details) {
        if (std::exchange(indexed_, &details) != &details) {
            last_effects_.clear();
            for (const auto& [record, effect, by] : effects_in_order(evidence_, details.workers))
                last_effects_[record] = effect.event;
        }
        return last_effects_;
    }

    trace::EventId last_delivery(RecordSlot origin, const EffectDetails& details) {
        const auto& effects = effects_of(details);
        if (const auto effect = effects.find(origin); effect != effects.end())
            return effect->second;
        const trace::EventId again = events_.written_again(origin);
        return again != trace::no_event ? again : events_.readable(origin);
    }

    void add_stale_keys(const EffectEntry::Flaw& flaw, const EffectDetails& details) {
        flaw.records.records.for_each([&](std::string_view client, std::int64_t number) {
            const RecordSlot record = history_.record_of(listing_.run.name_of(client), number);
            add(harm_to(record, Kind::outdated, last_delivery(record, details)));
        });
    }

    std::optional<Kind> kind_of(const FlawedRecord& row, bool is_found) const {
        const RecordState& state = history_.state(row.record);
        switch (class_of(row.end)) {
            case RecordClass::skipped:
                return row.end == RecordEnd::bypassed ? Kind::bypassed : Kind::skipped;
            case RecordClass::removed: return is_found ? Kind::skipped : Kind::removed;
            case RecordClass::dropped: return Kind::dropped;
            case RecordClass::failed: return Kind::failed;
            case RecordClass::aborted:
            case RecordClass::unknown:
                if (state.failed || state.unknown) return Kind::failed;
                break;
            default: break;  // `lost-acked` has the lost ones
        }
        return std::nullopt;
    }

    void add_flawed(const FlawedRecord& row, const EffectDetails& details) {
        if (class_of(row.end) == RecordClass::withdrawn) {
            const trace::EventId done = last_delivery(history_.origin(row.record), details);
            return add(harm_to(row.record, Kind::withdrawn,
                               std::max(done, events_.withdrawn(row.record))));
        }
        const auto decision = events_.undelivered(row.record, row.end, row.source.worker);
        const std::optional<Kind> kind = kind_of(row, decision.is_found);
        if (!kind) return;
        Harm harm = history_.state(row.record).batched
                        ? harm_at(row.record, *kind, decision.event, events_.place_of(row.record))
                        : harm_to(row.record, *kind, decision.event);
        harm.node = decision.node;
        add(harm);
    }

    void add_late_effect(Check check, const CheckResult::Kind& kind, const CheckResult::Case& one) {
        Harm harm =
            harm_at(one.record, Kind::processed_late, one.event, {kind.partition, one.offset});
        if (!late_.emplace(one.record, one.event).second) return;
        harm.check = check;
        harm.other = id_of(history_, one.other);
        harm.other_offset = one.other_offset;
        add(harm);
    }

    void add_case(Check check, const CheckResult::Kind& kind, const CheckResult::Case& one) {
        switch (check) {
            case Check::lost_acked:
                return add(
                    harm_in_log(one.record, Kind::lost,
                                events_.undelivered(one.record, RecordEnd::lost, nullptr).event,
                                events_.place_of(one.record)));
            case Check::dup_log:
            case Check::order_log: {
                Harm harm = harm_in_log(
                    one.record, check == Check::dup_log ? Kind::written_twice : Kind::written_late,
                    events_.written(kind.partition, one), {kind.partition, one.offset});
                harm.other = id_of(history_, one.other);
                harm.other_offset = one.other_offset;
                return add(harm);
            }
            case Check::order_key:
            case Check::order_global:
                // A repeat has its own mark, unless the scenario is about order.
                if (!kind.follows || scenario::asks_for(listing_.run.scenario.expect, check))
                    add_late_effect(check, kind, one);
                return;
            case Check::dup_effect:
                // Those of consumers come with their effects.
                if (kind.consumer.empty())
                    add(harm_to(one.record, Kind::processed_twice, one.event));
                return;
            // The effects decide whether another group or a retry made up for these.
            case Check::lost_effect:
            case Check::lost_delivery:
            case Check::lost_silent: return;
            default: break;
        }
        Harm harm =
            harm_at(one.record, Kind::finding, time_of(check, one), {kind.partition, one.offset});
        harm.check = check;
        harm.count = one.count;
        add(harm);
    }

    trace::EventId time_of(Check check, const CheckResult::Case& one) const {
        switch (check) {
            case Check::dup_delivery:
            case Check::dirty_read:
            case Check::poll_skip: return one.event;
            case Check::lost_unheard:
                return events_.undelivered(one.record, RecordEnd::ignored, nullptr).event;
            default: return one.completed;
        }
    }

    const Listing& listing_;
    const ClientHistory& history_;
    const Evidence& evidence_;
    const DecidingEvents& events_;
    std::vector<Harm> harms_;
    std::set<std::tuple<Kind, RecordId, trace::EventId, core::Offset, trace::Name>> known_;
    std::set<std::pair<RecordSlot, trace::EventId>> late_;
    const EffectDetails* indexed_ = nullptr;
    std::map<RecordSlot, trace::EventId> last_effects_;
};

}  // namespace

std::vector<Harm> harms_in(const Listing& listing, const DecidingEvents& events) {
    return HarmLister(listing, events).list();
}

}  // namespace brokerscope::sim
