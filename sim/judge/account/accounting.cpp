#include "sim/judge/account/accounting.h"

#include "sim/judge/account/effects.h"
#include "sim/judge/account/last_effects.h"
#include "sim/judge/account/listing.h"
#include "sim/judge/account/lost_effects.h"
#include "sim/scenario/guarantees.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

void describe_work(const Sections& sections, const Section& section, AccountEntry& entry) {
    if (section.topic.empty()) entry.work = AccountEntry::Work::called;
    if (section.workers.empty()) return;
    const Scope& scope = section.workers.front()->scope();
    entry.work = scope.rule.processes ? AccountEntry::Work::processed : AccountEntry::Work::polled;
    if (section.workers.size() == 1) entry.effect = scope.rule.effect;
    for (const ReaderEnds* worker : section.workers)
        for (const trace::Name node : worker->scope().rule.nodes)
            entry.is_restless |= sections.incidents.busy_at_end.contains(node);
    entry.has_never_committed =
        entry.is_restless && scope.rule.is_group && !scope.rule.is_share &&
        scope.state != nullptr &&
        std::ranges::all_of(scope.state->partitions | std::views::values,
                            [](const auto& progress) { return progress.commits.empty(); });
}

AccountEntry entry_of(const Sections& sections, const Section& section, bool judges_order) {
    const Evidence& evidence = sections.evidence;
    AccountEntry entry{.topic = section.topic, .reader = section.reader};
    describe_work(sections, section, entry);
    entry.total = sections.total_of(section);
    for (const UnbatchedRecords& some : section.unbatched)
        count_records(entry.ends[std::to_underlying(some.end)], some);
    sections.for_each_row(section, [&](RecordSlot record, RecordEnd end, const ReaderEnds* worker) {
        CountedRecords& counted = entry.ends[std::to_underlying(end)];
        // Nearly all records end so, and nothing asks which.
        if (end == RecordEnd::once && counted.count > 0)
            ++counted.count;
        else
            count_record(counted, evidence, record);
        if (worker != nullptr && is_delivered(end) && evidence.is_lost(record)) ++entry.lost_later;
        if (worker != nullptr && worker->was_redelivered(record))
            count_record(entry.redelivered, evidence, record);
    });
    entry.ends[std::to_underlying(RecordEnd::once)].records = {};
    if (judges_order || entry[RecordEnd::repeated].count > 0) {
        if (section.workers.empty()) judge_last_writes(evidence, section.partitions, entry);
        for (const ReaderEnds* worker : section.workers)
            if (!worker->is_real())
                judge_last_effects(evidence, worker->scope(), section.partitions, entry);
    }
    std::int64_t classified = 0;
    for (CountedRecords& counted : entry.ends) {
        classified += counted.count;
        counted.records.close();
    }
    ASSERT(classified == entry.total, "every record must be in exactly one class");
    for (CountedRecords* counted : {&entry.stale_keys, &entry.split_keys, &entry.redelivered})
        counted->records.close();
    return entry;
}

}  // namespace

ChecksAndAccount check_and_account(const Judgement& judgement, const RunRecord& run,
                                   std::span<const FaultRow> faults, RecordList* list,
                                   const std::vector<Unread>* present_logs) {
    const Evidence evidence(judgement, present_logs);
    std::vector<Scope> scopes = scopes_with_parts(judgement);
    const bool asks_total_order = scenario::asks_for_total_order(run.scenario);
    CheckResults checks;
    for (const Check check : loss_findings) checks[check_name(check)].keeps_cases = true;
    if (list != nullptr)
        for (const CheckInfo& info : check_table)
            checks[info.name].keeps_cases = info.check != Check::order_global || asks_total_order;
    judge(judgement, evidence, scopes, checks);
    for (Scope& scope : scopes_with_parts(judgement, judgement.absent))
        scopes.push_back(std::move(scope));

    const Sections sections(run.scenario, evidence, scopes, checks, run.incidents, faults);
    std::vector<EffectDetails> details;
    // A key that is out of order can end with an outdated value, whatever the scenario expects.
    const bool judges_order = scenario::asks_for(run.scenario.expect, Check::order_key) ||
                              scenario::asks_for(run.scenario.expect, Check::order_global) ||
                              !checks.at(check_name(Check::order_key)).kinds.empty();
    Account account;
    for (const Section& section : sections.all())
        if (section.entry != SIZE_MAX) account.push_back(entry_of(sections, section, judges_order));
    Effects effects = effects_of(sections, account, checks, details);
    if (list != nullptr) list_records({sections, run, checks, effects, details}, *list);
    count_lost_effects(sections, account, effects, details, checks);
    for (CheckResult& result : checks | std::views::values)
        for (CheckResult::Tally& tally : result.kinds | std::views::values) tally.cases = {};
    return {std::move(checks), std::move(account), std::move(effects)};
}

}  // namespace brokerscope::sim
