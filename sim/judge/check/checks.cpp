#include "sim/judge/check/checks.h"

#include "sim/judge/check/evidence.h"

#include <algorithm>
#include <bit>
#include <iterator>
#include <utility>

namespace brokerscope::sim {

namespace {

void add_others(const ClientHistory& history, Check check, Witness& witness) {
    std::vector<trace::Name>& others = witness.others;
    const auto add = [&](trace::Name name) {
        const auto place = std::ranges::lower_bound(others, name);
        if (name != witness.topic && name != witness.producer &&
            (place == others.end() || *place != name))
            others.insert(place, name);
    };
    for (const RecordSlot record : witness.records) {
        if (!record) continue;
        add(history.clients()[record.client].name);
        if (!witness.consumer.empty()) add(history.clients()[history.origin(record).client].name);
    }
    if (witness.earlier_partition != core::FlatMap::none)
        add(history.partitions()[witness.earlier_partition].topic);
    if (check == Check::torn_txn || check == Check::txn_lost || check == Check::hung_txn)
        for (const BatchIndex batch : history.transactions().all()[witness.transaction].batches)
            add(history.partitions()[history.batches()[batch].partition].topic);
}

CheckResult::Case case_of(const Witness& witness, std::int64_t count) {
    CheckResult::Case one{.event = witness.event, .completed = witness.completed, .count = count};
    if (!witness.records.empty()) {
        one.record = witness.records.back();
        one.other = witness.records.front();
    }
    if (!witness.offsets.empty()) {
        one.offset = witness.offsets.back();
        one.other_offset = witness.offsets.front();
    }
    return one;
}

Scope scope_of(const Judgement& judgement, const ScopeRule& rule, const ScopeState* state,
               const ScopeRule* whole) {
    Scope scope{rule, state, rule.name, PolledRecords(judgement.history, state), whole};
    const std::set<trace::Partition> assigned(rule.assigned.begin(), rule.assigned.end());
    const std::vector<trace::Partition>& partitions = judgement.history.partitions();
    for (PartitionIndex partition = 0; partition < partitions.size(); ++partition)
        if (assigned.contains(partitions[partition])) scope.partitions.insert(partition);
    if (const trace::Name* effect = judgement.names.find(rule.effect);
        effect != nullptr && !rule.effect.empty())
        scope.own_effect = *effect;
    return scope;
}

/// Ordering all polls is costly, so it is done only if the scenario asks.
void judge_mere_polls(const Judgement& judgement, const Evidence& evidence, const Scope& scope,
                      CheckResults& results) {
    if (scope.rule.processes || !scope.rule.parts.empty()) return;
    if (judgement.expected.contains(check_name(Check::dup_effect)))
        judge_polled_duplicates(evidence, scope, results);
    for (const Check check : {Check::order_key, Check::order_global})
        if (judgement.expected.contains(check_name(check)))
            judge_polled_order(evidence, scope, check, results);
}

}  // namespace

void CheckResult::add(const std::string& scope, Witness witness, std::int64_t count) {
    add(scope, std::move(witness), count, {});
}

void CheckResult::add(const std::string& scope, Witness witness, std::int64_t count,
                      Allowance allowance) {
    if (!witness.is_upstream) found += count;
    if (!scope.empty()) by_scope[scope] += count;
    witness.scope = scope;
    Tally& tally =
        kinds[{scope, witness.consumer, witness.partition, witness.topic, witness.producer,
               std::move(allowance), witness.others, witness.follows, witness.is_upstream}];
    if (tally.count == 0) tally.first = witness;
    tally.count += count;
    if (!witness.records.empty()) {
        if (std::has_single_bit(tally.numbers.size())) tally.samples.emplace_back();
        if (!tally.samples.empty()) tally.samples.back() = witness;
        tally.numbers.push_back(witness.records.back().n);
    }
    if (keeps_cases) tally.cases.push_back(case_of(witness, count));
    if (witnesses.size() < witnesses_max) witnesses.push_back(std::move(witness));
}

RecordMarks::RecordMarks(const ClientHistory& history) {
    for (const ClientState& client : history.clients()) marks_.emplace_back(client.records.size());
}

void Evidence::for_each_in(const std::vector<std::vector<Reading>>& readings, auto&& visit) const {
    for (PartitionIndex partition = 0; partition < readings.size(); ++partition)
        for (const Reading& reading : readings[partition])
            history.for_each_record(partition, reading, visit);
}

Evidence::Evidence(const Judgement& judgement, const std::vector<Unread>* present_logs)
    : history(judgement.history),
      names(judgement.names),
      is_ongoing_(present_logs != nullptr),
      fates_(history),
      allow_(judgement.allow),
      numbering_(judgement.numbering) {
    if (is_ongoing_) audited_ = all_readings_of(*present_logs);
    for (PartitionIndex partition = 0; partition < audited_.size(); ++partition)
        if (history.is_deleted(partition)) audited_[partition].clear();
    if (history.transactions().is_used()) note_transactions(judgement);
    copies_ = count_copies(false);
    let_go_ = readings_of(judgement.let_go);
    const auto note = [this](core::Offset, RecordSlot record) {
        if (record) unread_.insert(record);
    };
    for_each_in(readings_of(judgement.held_back), note);
    for_each_in(let_go_, note);
    note_superseded(judgement.compacted);
    note_hidden(judgement.stored);
    for_each_in(readings_of(judgement.deleted), note);
    note_written(judgement);
    note_late_writes();
}

void Evidence::note_late_writes() {
    for (const BatchState& batch : history.batches()) {
        if (!history.is_deleted(batch.partition) ||
            (!batch.appended && batch.base_offset < core::Offset{0}))
            continue;
        for (const RecordRun& run : batch.records.runs())
            for (RecordSlot record{batch.client, run.first}; record.n < run.first + run.count;
                 ++record.n)
                if (const RecordState& state = history.state(record);
                    state.acked != trace::no_event &&
                    state.acked > history.deleted_at(state.partition))
                    in_deleted_logs_.insert(record);
    }
}

void Evidence::note_transactions(const Judgement& judgement) {
    std::map<trace::Partition, std::vector<Reading>> offsets;
    for (const Unread& batch : judgement.logs)
        if (names.text(batch.partition.topic) == "__consumer_offsets")
            offsets[batch.partition].push_back(
                {.batch_offset = batch.base_offset, .content = batch.content});
    for (const auto& [name, log] : offsets) fates_.read(name, core::FlatMap::none, log);
    if (!is_ongoing_)
        for (const AuditedPartition& partition : history.audit())
            audited_.push_back(partition.batches);
    const auto held_back = all_readings_of(judgement.held_back);
    for (const auto& logs :
         {all_readings_of(judgement.logs), all_readings_of(judgement.deleted), audited_, held_back})
        for (PartitionIndex partition = 0; partition < logs.size(); ++partition)
            fates_.read(history.partitions()[partition], partition, logs[partition]);
    keep_visible(audited_);
    // A record that still waits for its marker is not lost.
    for (const TransactionFates::Part& part : fates_.parts()) {
        if (part.fate() != TransactionFates::Fate::open || part.batch == core::FlatMap::none)
            continue;
        const BatchState& batch = history.batches()[part.batch];
        for (const RecordRun& run : batch.records.runs())
            for (std::int64_t n = run.first; n < run.first + run.count; ++n)
                unread_.insert({batch.client, n});
    }
}

void Evidence::keep_visible(std::vector<std::vector<Reading>>& readings) const {
    for (PartitionIndex partition = 0; partition < readings.size(); ++partition)
        std::erase_if(readings[partition], [&](const Reading& reading) {
            return fates_.of(partition, reading) != TransactionFates::Fate::visible;
        });
}

std::vector<std::vector<Copies>> Evidence::count_copies(bool with_removed) const {
    std::vector<std::vector<Copies>> all;
    all.reserve(history.clients().size());
    for (const ClientState& client : history.clients()) all.emplace_back(client.records.size());
    for (PartitionIndex partition = 0; partition < history.partitions().size(); ++partition) {
        const auto count = [&](const LogEntry& entry) {
            if (!entry.record) return;
            Copies& copies = all[entry.record.client][static_cast<std::size_t>(entry.record.n - 1)];
            if (copies.count++ > 0) return;
            copies.first = entry.offset;
            copies.first_partition = partition;
        };
        if (with_removed)
            for_each_written(partition, count);
        else
            for_each_entry(partition, count);
    }
    return all;
}

void Evidence::note_written(const Judgement& judgement) {
    written_ = readings_of(judgement.deleted);
    std::vector<std::vector<Reading>> compacted = readings_of(judgement.compacted);
    bool has_removed = false;
    for (PartitionIndex partition = 0; partition < written_.size(); ++partition) {
        std::vector<Reading>& all = written_[partition];
        const std::vector<Reading>& audited = this->audited(partition);
        if (all.empty()) all = std::move(compacted[partition]);
        if (all.empty()) {
            // The audit reads whole batches, so it may start below the log start offset.
            for (const Reading& reading : let_go_[partition])
                if (audited.empty() || reading.offset < audited.front().offset)
                    all.push_back(reading);
            if (!all.empty()) all.insert(all.end(), audited.begin(), audited.end());
        }
        has_removed |= !all.empty();
    }
    if (has_removed) occurrences_ = count_copies(true);
}

void Evidence::note_hidden(const std::optional<std::vector<Unread>>& stored) {
    disks_examined_ = stored.has_value();
    hides_records_.resize(history.partitions().size());
    if (!stored) {
        for (const BatchState& batch : history.batches()) hides_records_[batch.partition] = true;
        return;
    }
    const std::vector<std::vector<Reading>> readings = all_readings_of(*stored);
    for (PartitionIndex partition = 0; partition < readings.size(); ++partition)
        hides_records_[partition] = !readings[partition].empty();
    for_each_in(readings, [this](core::Offset, RecordSlot record) { stored_.insert(record); });
}

bool Evidence::may_hide_records(PartitionIndex partition) const {
    return !readable(partition) && hides_records_[partition] && !history.is_deleted(partition);
}

bool Evidence::may_be_hidden(RecordSlot record) const {
    if (disks_examined_) return stored_.contains(record);
    const PartitionIndex partition = history.state(record).partition;
    return partition < hides_records_.size() && may_hide_records(partition);
}

void Evidence::add(CheckResults& results, Check check, const std::string& scope, Witness witness,
                   std::int64_t count) const {
    Allowance allowance = decide(check, scope, witness);
    results[check_name(check)].add(scope, std::move(witness), count, std::move(allowance));
}

Allowance Evidence::decide(Check check, const std::string& scope, Witness& witness) const {
    if (witness.partition != core::FlatMap::none)
        witness.topic = history.partitions()[witness.partition].topic;
    if (const RecordSlot record = witness.records.empty() ? RecordSlot{} : witness.records.back()) {
        witness.producer = history.clients()[record.client].name;
        const RecordState& state = history.state(record);
        if (witness.topic == trace::Name{} && state.batched)
            witness.topic = history.partitions()[state.partition].topic;
    }
    add_others(history, check, witness);
    if (!completions_) completions_.emplace(*this);
    witness.completed = completions_->of(check, witness);
    return allow_ ? allow_(check, scope, witness) : Allowance{};
}

bool Evidence::is_older(RecordSlot record, RecordSlot than) const {
    const auto number = number_of(record);
    if (const auto other = number_of(than); number && other) return *number < *other;
    const RecordState& state = history.state(record);
    const trace::EventId sent = history.state(than).sent;
    if (record.client != than.client) return state.acked < sent;
    return std::pair(state.sent, record) < std::pair(sent, than);
}

void Evidence::add_gap(CheckResults& results, std::initializer_list<Check> checks,
                       const std::string& scope, PartitionIndex partition,
                       const std::string& consumer) const {
    for (const Check check : checks)
        results[check_name(check)].gaps.insert(
            {CheckResult::Gap::Why::unreadable_partition, scope, consumer, partition});
}

/// Of a key in a log that is compacted only the last record has to stay, and not for ever if it is
/// a tombstone.
void Evidence::note_superseded(const std::vector<Unread>& committed) {
    deletions_.resize(history.partitions().size());
    superseded_.resize(history.partitions().size());
    const std::vector<std::vector<Reading>> readings = readings_of(committed);
    for (PartitionIndex partition = 0; partition < readings.size(); ++partition) {
        std::map<std::uint64_t, std::vector<LogEntry>> keys;
        for (const Reading& reading : readings[partition])
            history.for_each_record(partition, reading, [&](core::Offset at, RecordSlot record) {
                if (record)
                    keys[history.made_as(record).key].push_back({at, record, reading.event});
            });
        for (const auto& [key, entries] : keys) {
            const LogEntry& last = entries.back();
            const bool deletes = history.made_as(last.record).deletes;
            for (const LogEntry& entry : entries)
                if (&entry != &last || deletes) unread_.insert(entry.record);
            if (!deletes || copies(last.record).count > 0) continue;
            Deletion& deletion = deletions_[partition].emplace_back(Deletion{last, {}});
            for (const LogEntry& entry : entries) deletion.before.push_back(entry.offset);
            deletion.before.pop_back();
        }
        if (keys.empty()) continue;
        for_each_entry(partition, [&](const LogEntry& entry) {
            const auto key =
                entry.record ? keys.find(history.made_as(entry.record).key) : keys.end();
            if (key != keys.end() && entry.offset < key->second.back().offset)
                superseded_[partition].push_back(entry.offset);
        });
    }
}

bool Evidence::is_superseded(PartitionIndex partition, core::Offset offset) const {
    return std::ranges::binary_search(superseded_[partition], offset);
}

std::vector<std::vector<Reading>> Evidence::readings_of(const std::vector<Unread>& batches) const {
    std::vector<std::vector<Reading>> readings = all_readings_of(batches);
    if (history.transactions().is_used()) keep_visible(readings);
    return readings;
}

/// By partition.
std::vector<std::vector<Reading>> Evidence::all_readings_of(
    const std::vector<Unread>& batches) const {
    std::vector<std::vector<Reading>> readings(history.partitions().size());
    // A topic that was re-created has several entries with one name. The last is its current log.
    std::map<trace::Partition, PartitionIndex> current;
    std::map<std::pair<trace::Partition, trace::EventId>, PartitionIndex> former;
    for (PartitionIndex partition = 0; partition < readings.size(); ++partition) {
        current[history.partitions()[partition]] = partition;
        if (history.is_deleted(partition))
            former[{history.partitions()[partition], history.deleted_at(partition)}] = partition;
    }
    for (const Unread& batch : batches) {
        const auto known = current.find(batch.partition);
        if (known == current.end()) continue;
        const auto deleted = former.find({batch.partition, batch.event});
        const PartitionIndex partition = deleted == former.end() ? known->second : deleted->second;
        readings[partition].push_back({.offset = batch.base_offset,
                                       .count = batch.count,
                                       .batch_offset = batch.base_offset - batch.index,
                                       .index = batch.index,
                                       .content = batch.content,
                                       .event = batch.event});
    }
    return readings;
}

std::int64_t Evidence::count_entries(PartitionIndex partition, core::Offset from,
                                     core::Offset to) const {
    const std::vector<Reading>& batches =
        history.was_compacted(partition) ? audited(partition) : written(partition);
    const auto end = [](const Reading& batch) { return batch.offset + batch.count; };
    std::int64_t count = 0;
    for (auto batch = std::ranges::upper_bound(batches, from, {}, end);
         batch != batches.end() && batch->offset < to; ++batch)
        if (!batch->control) count += std::min(end(*batch), to) - std::max(batch->offset, from);
    const std::vector<core::Offset>& superseded = superseded_[partition];
    return count -
           (std::ranges::lower_bound(superseded, to) - std::ranges::lower_bound(superseded, from));
}

std::string Evidence::partition_name(PartitionIndex partition) const {
    const trace::Partition name = history.partitions()[partition];
    return std::string(names.text(name.topic)) + "/" + std::to_string(name.index);
}

std::vector<Scope> scopes_of(const Judgement& judgement) {
    return scopes_of(judgement, judgement.scopes);
}

std::vector<Scope> scopes_of(const Judgement& judgement, std::span<const ScopeRule> rules) {
    std::vector<Scope> scopes;
    for (const ScopeRule& rule : rules) {
        const trace::Name* name = judgement.names.find(rule.name);
        const ScopeState* state = nullptr;
        for (const ScopeState& candidate : judgement.history.scopes())
            if (name != nullptr && candidate.name == *name) state = &candidate;
        scopes.push_back(scope_of(judgement, rule, state, nullptr));
    }
    return scopes;
}

RecordSlot Scope::record_of(const Effect& effect) const {
    const auto row = std::ranges::lower_bound(state->rows, effect.event, {},
                                              [](const auto& entry) { return entry.first; });
    if (row != state->rows.end() && row->first == effect.event) return row->second;
    const auto former = std::ranges::lower_bound(state->of_former_owners, effect.event, {},
                                                 [](const auto& entry) { return entry.first; });
    const bool is_former = former != state->of_former_owners.end() && former->first == effect.event;
    return polled.at(effect.partition, effect.offset, effect.event,
                     is_former ? former->second : trace::Name{});
}

PolledRecords::PolledRecords(const ClientHistory& history, const ScopeState* scope)
    : history_(history) {
    if (scope == nullptr) return;
    for (const auto& [partition, progress] : scope->partitions) {
        std::vector<core::Offset> bounds;
        for (const Reading& reading : progress.polled)
            bounds.insert(bounds.end(), {reading.offset, reading.offset + reading.count});
        std::ranges::sort(bounds);
        const auto doubles = std::ranges::unique(bounds);
        bounds.erase(doubles.begin(), doubles.end());
        Stretches& polled = polled_[partition];
        for (const Reading& reading : progress.polled) {
            const auto batch = history.batch_at(partition, reading.batch_offset, reading.content);
            const core::Offset end = reading.offset + reading.count;
            for (auto at = std::ranges::lower_bound(bounds, reading.offset); *at < end; ++at)
                polled.push_back({*at, *std::next(at), reading.event, batch,
                                  static_cast<std::int32_t>(*at - reading.batch_offset),
                                  reading.node});
        }
        std::ranges::sort(polled, {},
                          [](const Stretch& one) { return std::pair(one.from, one.event); });
    }
}

const PolledRecords::Place& PolledRecords::find(PartitionIndex partition,
                                                core::Offset offset) const {
    if (latest_.partition == partition && latest_.from <= offset && offset < latest_.to)
        return latest_;
    latest_ = {partition, offset, offset + 1, {}, {}};
    const auto log = polled_.find(partition);
    if (log == polled_.end()) return latest_;
    const Stretches& polled = log->second;
    latest_.begin = latest_.end = std::ranges::upper_bound(polled, offset, {}, &Stretch::from);
    if (latest_.end == polled.begin()) return latest_;
    const Stretch& last = *std::prev(latest_.end);
    if (offset >= last.to) return latest_;
    latest_.from = last.from;
    latest_.to = last.to;
    latest_.begin = std::ranges::lower_bound(polled, last.from, {}, &Stretch::from);
    return latest_;
}

RecordSlot PolledRecords::at(PartitionIndex partition, core::Offset offset, trace::EventId event,
                             trace::Name member) const {
    const Place& place = find(partition, offset);
    auto behind = std::ranges::lower_bound(place.begin, place.end, event, {}, &Stretch::event);
    for (auto own = behind; member != trace::Name{} && own != place.begin; --own) {
        if (std::prev(own)->node != member) continue;
        behind = own;
        break;
    }
    if (behind == place.begin) return {};
    const Stretch& polled = *std::prev(behind);
    if (!polled.batch) return {};
    const auto index = static_cast<std::int32_t>(polled.index + (offset - polled.from));
    return history_.origin(history_.record_in(*polled.batch, index));
}

std::pair<trace::Name, trace::EventId> PolledRecords::last_poll(PartitionIndex partition,
                                                                core::Offset offset) const {
    const Place& place = find(partition, offset);
    if (place.begin == place.end) return {{}, trace::no_event};
    return {std::prev(place.end)->node, std::prev(place.end)->event};
}

std::int64_t PolledRecords::times(PartitionIndex partition, core::Offset offset,
                                  trace::EventId event) const {
    const Place& place = find(partition, offset);
    return std::ranges::lower_bound(place.begin, place.end, event, {}, &Stretch::event) -
           place.begin;
}

bool PolledRecords::returned(PartitionIndex partition, core::Offset offset, RecordSlot record,
                             trace::EventId event) const {
    const Place& place = find(partition, offset);
    for (auto polled = place.begin; polled != place.end && polled->event < event; ++polled) {
        const auto index = static_cast<std::int32_t>(polled->index + (offset - polled->from));
        const std::optional<BatchIndex> batch = polled->batch;
        if ((batch ? history_.record_in(*batch, index) : RecordSlot{}) == record) return true;
    }
    return false;
}

bool PolledRecords::reached_last_reader(PartitionIndex partition, core::Offset offset,
                                        const std::vector<PositionReset>& resets) const {
    const Place& place = find(partition, offset);
    if (place.begin == place.end) return false;
    const auto last = std::find_if(resets.rbegin(), resets.rend(), [&](const PositionReset& reset) {
        return reset.to >= core::Offset{0} && reset.to <= offset;
    });
    return last != resets.rend() && std::any_of(place.begin, place.end, [&](const Stretch& poll) {
               return poll.node == last->node && poll.event > last->event;
           });
}

std::vector<Scope> scopes_with_parts(const Judgement& judgement) {
    return scopes_with_parts(judgement, judgement.scopes);
}

std::vector<Scope> scopes_with_parts(const Judgement& judgement, std::span<const ScopeRule> rules) {
    std::vector<Scope> scopes = scopes_of(judgement, rules);
    for (std::size_t i = 0; i < rules.size(); ++i)
        for (const ScopeRule& part : rules[i].parts)
            scopes.push_back(scope_of(judgement, part, scopes[i].state, &rules[i]));
    return scopes;
}

CheckResults judge(const Judgement& judgement) {
    return judge(judgement, Evidence(judgement), scopes_with_parts(judgement));
}

CheckResults judge(const Judgement& judgement, const Evidence& evidence,
                   const std::vector<Scope>& scopes) {
    CheckResults results;
    judge(judgement, evidence, scopes, results);
    return results;
}

void judge(const Judgement& judgement, const Evidence& evidence, const std::vector<Scope>& scopes,
           CheckResults& results) {
    for (const std::string_view name : check_names) results[name];
    judge_loss(evidence, scopes, results);
    judge_duplicates(evidence, scopes, results);
    judge_order(evidence, scopes, results);
    for (const Scope& scope : scopes) judge_mere_polls(judgement, evidence, scope, results);
    // The other checks are about whole groups.
    const bool has_parts = scopes.size() > judgement.scopes.size();
    const std::vector<Scope> without_parts =
        has_parts ? scopes_of(judgement) : std::vector<Scope>{};
    const std::vector<Scope>& groups = has_parts ? without_parts : scopes;
    judge_rows(evidence, judgement.tables, results);
    judge_reads(evidence, groups, judgement.divergences, results);
    if (judgement.history.transactions().is_used() || judgement.expects_transactions) {
        judge_transactions(evidence, groups, results);
        judge_loops(evidence, groups, results);
        judge_cycles(evidence, results);
    }
    for (PartitionIndex partition = 0; partition < evidence.history.partitions().size();
         ++partition)
        if (evidence.may_hide_records(partition))
            evidence.add_gap(results, {Check::dup_log, Check::order_log, Check::failed_but_visible},
                             evidence.partition_name(partition), partition);
}

}  // namespace brokerscope::sim
