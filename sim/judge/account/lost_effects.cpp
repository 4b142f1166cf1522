#include "sim/judge/account/lost_effects.h"

#include "sim/judge/guarantee/because.h"
#include "sim/scenario/guarantees.h"

#include <ranges>

namespace brokerscope::sim {

namespace {

bool is_loss(RecordEnd end) {
    const RecordClass of = class_of(end);
    return of == RecordClass::dropped || of == RecordClass::lost || of == RecordClass::skipped ||
           of == RecordClass::removed;
}

/// For a loss that no other check has found.
std::string_view reason_for(RecordEnd end) {
    switch (end) {
        case RecordEnd::ignored: return because::application_ignores_failures;
        case RecordEnd::forgotten: return because::crash_loses_buffer;
        case RecordEnd::compacted: return because::topic_compacted;
        case RecordEnd::expired: return because::deleted_before_read;
        case RecordEnd::topic_deleted: return because::topic_deleted;
        default: return because::never_arrived;
    }
}

class LostEffects {
public:
    LostEffects(const Sections& sections, const Account& account, const CheckResults& checks)
        : sections_(sections),
          evidence_(sections.evidence),
          history_(evidence_.history),
          account_(account) {
        for (const Check check : loss_findings)
            for (const auto& [kind, tally] : checks.at(check_name(check)).kinds)
                for (const CheckResult::Case& one : tally.cases)
                    if (one.record)
                        findings_.emplace(history_.origin(one.record),
                                          Finding{check, &kind, &tally, &one});
    }

    void add(const EffectEntry& effect, const EffectDetails& details) {
        using Work = AccountEntry::Work;
        // What a processor misses shows where its results should have arrived.
        const bool has_effect = effect.sum.work == Work::processed || !effect.sum.effect.empty();
        if (effect.role != EffectEntry::Role::final || (!has_effect && !details.has_upstream))
            return;
        // A processor with a side effect of its own has counted the records that it missed.
        const auto is_counted = [&](const FlawedRecord& row) {
            return !has_effect && row.source.worker != nullptr &&
                   !row.source.worker->scope().rule.effect.empty();
        };
        for (const FlawedRecord& row : details.flawed)
            if (is_loss(row.end) && !is_intended(effect, row) && !is_counted(row)) add(effect, row);
        for (const EffectEntry::Flaw& flaw : effect.flaws) add_unsent(effect, flaw);
    }

    CheckResult result;

private:
    struct Finding {
        Check check;
        const CheckResult::Kind* kind;
        const CheckResult::Tally* tally;
        const CheckResult::Case* one;
    };

    /// A scenario can say that dead letters, or older values of a key, need no side effect.
    bool is_intended(const EffectEntry& effect, const FlawedRecord& row) const {
        const scenario::Expect& expect = sections_.scenario.expect;
        if (row.end == RecordEnd::dead_lettered && scenario::lists(expect, "dead-letters"))
            return true;
        return (row.is_superseded || row.end == RecordEnd::compacted) &&
               std::ranges::count(
                   scenario::guarantees_for(expect, effect.sum.effect, row.topic,
                                            effect.path_from(std::string(row.topic))),
                   scenario::Guarantee::latest_value, &scenario::ExpectedGuarantee::name) > 0;
    }

    /// What a check has found about the same loss.
    const Finding* finding_for(const EffectEntry& effect, const FlawedRecord& row) const {
        const RecordClass of = class_of(row.end);
        const auto fits = [&](const Finding& found) {
            if (found.check == Check::lost_acked || found.check == Check::lost_unheard)
                return found.one->record == row.record && row.end != RecordEnd::output_dropped &&
                       (of == RecordClass::lost || of == RecordClass::dropped);
            if (row.end == RecordEnd::output_dropped)
                return found.check == Check::lost_effect &&
                       std::ranges::any_of(effect.entries, [&](std::size_t entry) {
                           return account_[entry].reader == found.kind->consumer;
                       });
            if (row.source.worker == nullptr) return false;
            const Scope& scope = row.source.worker->scope();
            return found.kind->consumer == scope.name && found.kind->scope == scope.effect_name() &&
                   (found.check == Check::lost_effect) == scope.rule.processes;
        };
        const auto [first, end] = findings_.equal_range(history_.origin(row.record));
        const auto found =
            std::find_if(first, end, [&](const auto& one) { return fits(one.second); });
        return found == end ? nullptr : &found->second;
    }

    /// The scope under which a loss counts: the side effect, or else the group whose work it is.
    static std::string scope_of(const EffectEntry& effect, const std::string& consumer) {
        if (!effect.sum.effect.empty()) return effect.sum.effect;
        return effect.sum.work == AccountEntry::Work::processed ? effect.readers.front() : consumer;
    }

    /// An expectation for any topic on the record's way is about it.
    void count(const EffectEntry& effect, const std::string& source, Witness witness,
               Allowance allowance) {
        for (const std::string& topic : effect.path_from(source))
            if (const trace::Name* name = evidence_.names.find(topic);
                name != nullptr && *name != witness.topic)
                witness.others.push_back(*name);
        std::ranges::sort(witness.others);
        witness.others.erase(std::ranges::unique(witness.others).begin(), witness.others.end());
        const std::string scope = scope_of(effect, witness.consumer);
        result.add(scope, std::move(witness), 1, std::move(allowance));
    }

    void add(const EffectEntry& effect, const FlawedRecord& row) {
        const Finding* found = finding_for(effect, row);
        const bool is_own = found != nullptr && !found->kind->consumer.empty();
        const RecordState& state = history_.state(row.record);
        const RecordSlot origin = history_.origin(row.record);
        const trace::Name sender = history_.clients()[origin.client].name;
        Witness witness{.records = {origin},
                        .event = state.sent,
                        .consumer = row.source.section->reader,
                        .producer = sender,
                        .follows = !is_own};
        Allowance allowance{reason_for(row.end)};
        if (state.batched) {
            witness.partition = state.partition;
            witness.topic = history_.partitions()[state.partition].topic;
        }
        if (row.end == RecordEnd::unpublished)
            allowance = reason_for_row(evidence_.names.text(sender), row.topic);
        else if (found != nullptr && (is_own || found->kind->allowance))
            allowance = found->kind->allowance;
        if (is_own) {
            witness = found->tally->first;
            witness.records = {origin};
            witness.offsets = {found->one->offset};
            witness.event = found->one->event;
            witness.completed = found->one->completed;
            witness.producer = sender;
        }
        count(effect, std::string(row.topic), std::move(witness), std::move(allowance));
    }

    Allowance reason_for_row(std::string_view sender, std::string_view topic) const {
        const scenario::Client* client = sections_.scenario.client(sender);
        const bool has_outbox =
            client != nullptr && client->producer &&
            std::ranges::any_of(client->producer->database, [&](const auto& table) {
                return table.topic == topic && table.write == scenario::DatabaseSpec::Write::outbox;
            });
        return {has_outbox ? because::record_rejected : because::no_outbox, std::string(sender)};
    }

    /// Rows whose records never got to send(), so that the history does not have them.
    void add_unsent(const EffectEntry& effect, const EffectEntry::Flaw& flaw) {
        if (flaw.kind != EffectEntry::Flaw::Kind::records || flaw.end != RecordEnd::unpublished)
            return;
        const auto section = std::ranges::find(sections_.all(), flaw.entry, &Section::entry);
        for (const UnbatchedRecords& some : section->unbatched)
            for (std::int64_t i = 0; !some.client_index && some.end == flaw.end && i < some.count;
                 ++i)
                count(effect, flaw.source,
                      {.consumer = section->reader,
                       .producer = *evidence_.names.find(some.client),
                       .follows = true},
                      reason_for_row(some.client, flaw.source));
    }

    const Sections& sections_;
    const Evidence& evidence_;
    const ClientHistory& history_;
    const Account& account_;
    std::multimap<RecordSlot, Finding> findings_;  ///< by origin
};

/// A group's own gap is closed if another group has done the work, or if the record counts as lost.
bool is_still_open(const CheckResult::Gap& gap, const Account& account, const Effects& effects) {
    using Why = CheckResult::Gap::Why;
    if (gap.why == Why::deleted_unconsumed || gap.why == Why::deleted_ahead) return false;
    return gap.why != Why::unconsumed || std::ranges::any_of(effects, [&](const EffectEntry& one) {
               return one.sum.count(RecordClass::waiting) > 0 &&
                      std::ranges::any_of(one.entries, [&](std::size_t entry) {
                          return account[entry].reader == gap.consumer;
                      });
           });
}

/// A consumer that stopped with an error, or met a corrupt batch, was notified.
bool may_know(const ReaderEnds* reader) {
    if (reader == nullptr) return false;
    const ScopeState* state = reader->scope().state;
    return reader->is_real() ||
           (state != nullptr && (!state->stopped.empty() || state->met_damage));
}

void add_silent_losses(const Evidence& evidence, std::span<const EffectDetails> details,
                       CheckResults& checks) {
    const ClientHistory& history = evidence.history;
    std::set<RecordSlot> counted;
    for (const Check check : {Check::lost_silent, Check::lost_acked})
        for_each_violation(
            history, checks.at(check_name(check)), [](const auto&) { return true; },
            [&](const auto&, RecordSlot record) { counted.insert(history.origin(record)); });
    for (const EffectDetails& effect : details)
        for (const FlawedRecord& row : effect.flawed) {
            const RecordSlot record = history.origin(row.record);
            const RecordState& state = history.state(record);
            if (!is_loss(row.end) || row.end == RecordEnd::compacted ||
                may_know(row.source.worker) || state.alarmed || state.failed || state.unknown ||
                !counted.insert(record).second)
                continue;
            evidence.add(checks, Check::lost_silent, "",
                         {.records = {record},
                          .partition = state.batched ? state.partition : core::FlatMap::none,
                          .event = state.sent,
                          .follows = true});
        }
}

}  // namespace

void count_lost_effects(const Sections& sections, const Account& account, const Effects& effects,
                        std::span<const EffectDetails> details, CheckResults& checks) {
    LostEffects lost(sections, account, checks);
    for (std::size_t i = 0; i < effects.size(); ++i) lost.add(effects[i], details[i]);
    CheckResult& result = checks.at(check_name(Check::lost_effect));
    for (const CheckResult::Gap& gap : result.gaps)
        if (is_still_open(gap, account, effects)) lost.result.gaps.insert(gap);
    result = std::move(lost.result);
    add_silent_losses(sections.evidence, details, checks);
}

}  // namespace brokerscope::sim
