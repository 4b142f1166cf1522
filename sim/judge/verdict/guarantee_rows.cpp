#include "sim/judge/verdict/guarantee_rows.h"

#include "sim/judge/guarantee/routes.h"
#include "sim/judge/verdict/idle_readers.h"
#include "sim/judge/verdict/record_rules.h"
#include "sim/scenario/guarantees.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

using scenario::Guarantee;

class GuaranteeJudge {
public:
    GuaranteeJudge(const scenario::Scenario& scenario, const RunFacts& facts, const Report& report,
                   const scenario::ExpectedGuarantee& guarantee)
        : scenario_(scenario),
          facts_(facts),
          report_(report),
          acceptances_(scenario, facts, report),
          guarantee_(guarantee),
          row_{.name = std::string(to_string(guarantee.name)),
               .scope = guarantee.scope,
               .is_default = guarantee.name == Guarantee::by_default} {}

    /// Nothing if it is the default, and no record falls under it.
    std::optional<GuaranteeRow> judge(const Terms& terms, std::span<const IdleReader> idle) && {
        for (const EffectEntry& effect : report_.effects)
            for (const auto& [source, delivered] : effect.delivered)
                if (applies_to(effect.sum.effect, source, effect.path_from(source)))
                    judge_flow(effect, source, delivered);
        for (const IdleReader& reader : idle) judge_idle(reader);
        if (row_.is_default && !has_flow_ && open_.empty()) return std::nullopt;
        if (!row_.is_default && open_.empty()) note_if_untested();
        row_.configured = promise_of(gaps_of(terms, guarantee_));
        if (!violations_.empty())
            row_.status = Status::violated;
        else if (!open_.empty())
            row_.status = Status::not_judged;
        // What is open besides a violation matters only once that is accepted.
        row_.causes = violations_.empty() ? std::exchange(open_, {}) : std::move(violations_);
        row_.also_open = std::move(open_);
        return std::move(row_);
    }

private:
    using Cause = GuaranteeRow::Cause;
    using Kind = Cause::Kind;
    using Flaw = EffectEntry::Flaw;

    bool applies_to(std::string_view effect, std::string_view source,
                    const std::set<std::string>& path) const {
        return std::ranges::count(guarantees_for(scenario_.expect, effect, source, path),
                                  guarantee_) > 0;
    }

    /// Where an observer starts, and how often it sees a record, is its own business.
    void judge_observer(const EffectEntry& effect, const Cause& about) {
        if (std::ranges::count(row_.observers, effect.readers.front()) == 0)
            row_.observers.push_back(effect.readers.front());
        for (const Flaw& flaw : effect.flaws)
            if (flaw.source == about.source &&
                (flaw.end == RecordEnd::skipped || flaw.end == RecordEnd::expired))
                judge_flaw(effect, flaw, about);
    }

    /// The records that are meant for one effect, and were sent to one topic.
    void judge_flow(const EffectEntry& effect, const std::string& source, std::int64_t delivered) {
        const Cause about{
            .effect = effect.sum.effect, .source = source, .path = effect.path_from(source)};
        if (effect.role == EffectEntry::Role::observer) judge_observer(effect, about);
        // The other guarantees are only about where records end up.
        if (effect.role != EffectEntry::Role::final &&
            (effect.role != EffectEntry::Role::processor ||
             guarantee_.name != Guarantee::exactly_once))
            return;
        has_flow_ = true;
        has_reader_ |= effect.sum.work != AccountEntry::Work::written;
        repeats_a_key_ |= effect.repeats_a_key;
        most_delivered_ = std::max(most_delivered_, delivered);
        bool is_explained = false;
        for (const Flaw& flaw : effect.flaws)
            if (flaw.source == source) is_explained |= judge_flaw(effect, flaw, about);
        if (guarantee_.name == Guarantee::exactly_once) judge_transactions(effect, about);
        if (effect.sum.work == AccountEntry::Work::written && is_sent_astray(scenario_, source))
            open_.push_back(of_kind(about, Kind::unread_topic));
        if (row_.is_default) return;
        if (delivered == 0 && !is_explained)
            open_.push_back(of_kind(about, Kind::nothing_delivered));
        // Whatever such a reader has done so far, it may do again.
        for (const std::size_t entry : effect.entries)
            if (report_.account[entry].is_restless &&
                !scenario::lists(scenario_.expect, "waiting")) {
                open_.push_back(of_kind(about, Kind::restless));
                open_.back().entry = entry;
                open_.back().accepted_by = "waiting";
            }
    }

    static Cause of_kind(Cause cause, Kind kind) {
        cause.kind = kind;
        return cause;
    }

    /// Returns whether the report or the scenario has something to say about these records.
    bool judge_flaw(const EffectEntry& effect, const Flaw& flaw, const Cause& about) {
        if (is_overridden_in(scenario_.expect, guarantee_, report_.account[flaw.entry].topic))
            return true;
        RecordVerdict verdict = judge_records(effect, flaw, guarantee_.name, acceptances_);
        row_.exceptions.insert(verdict.accepted_by.begin(), verdict.accepted_by.end());
        if (verdict.status == Status::held)
            return !verdict.accepted_by.empty() || flaw.end == RecordEnd::output_failed;
        Cause cause = of_kind(about, kind_of(flaw.kind));
        cause.entry = flaw.entry;
        cause.end = flaw.end;
        cause.writer = flaw.writer;
        cause.readers = effect.readers;
        if (effect.is_shared()) cause.shared = effect.sum;
        for (const std::string_view key : rule_for(flaw)->accepted_by)
            if (acceptances_.could_accept(key, effect, flaw, verdict.records))
                (cause.accepted_by.empty() ? cause.accepted_by : cause.or_accepted_by) = key;
        cause.records = std::move(verdict.records);
        (verdict.status == Status::violated ? violations_ : open_).push_back(std::move(cause));
        return true;
    }

    /// `exactly-once` also means that the transactions on the way were atomic.
    void judge_transactions(const EffectEntry& effect, const Cause& about) {
        for (const Check check : checks_of(Guarantee::exactly_once)) {
            if (!is_about_transactions(check)) continue;
            Cause cause = of_kind(about, Kind::check);
            cause.accepted_by = check_name(check);
            const auto add_to = [&](std::vector<Cause>& causes) {
                if (std::ranges::count(causes, cause.accepted_by, &Cause::accepted_by) == 0)
                    causes.push_back(cause);
            };
            const CheckResult& result = facts_.checks.at(check_name(check));
            for (const CheckResult::Kind& kind : result.kinds | std::views::keys) {
                if (!acceptances_.is_on_the_way(kind, effect)) continue;
                if (acceptances_.accepts(check, kind))
                    row_.exceptions.insert(cause.accepted_by);
                else
                    add_to(violations_);
            }
            for (const CheckResult::Gap& gap : result.gaps)
                if (!scenario::lists(scenario_.expect, check_name(check)) &&
                    acceptances_.is_on_the_way(
                        {.consumer = gap.consumer,
                         .topic = facts_.history.partitions()[gap.partition].topic},
                        effect))
                    add_to(open_);
        }
    }

    void judge_idle(const IdleReader& reader) {
        if (!applies_to(reader.effect, reader.topic, {})) return;
        // The default asks nothing of a run without records, and real clients may not have come.
        if (row_.is_default && (report_.account.empty() || scenario_.came.outside != nullptr ||
                                std::ranges::any_of(scenario_.clients, &scenario::Client::is_real)))
            return;
        open_.push_back({.kind = Kind::idle_reader,
                         .readers = {reader.group},
                         .effect = reader.effect,
                         .source = reader.topic,
                         .path = {reader.topic}});
    }

    /// A run that could not have violated the guarantee proves nothing.
    void note_if_untested() {
        const bool is_total = guarantee_.name == Guarantee::total_order;
        if (!has_flow_)
            open_.push_back({Kind::nothing_delivered});
        else if (is_total && !has_reader_)
            open_.push_back({Kind::no_reader});
        else if (is_total && most_delivered_ < 2)
            open_.push_back({Kind::single_record});
        else if (guarantee_.name == Guarantee::key_order && !repeats_a_key_)
            open_.push_back({Kind::no_repeated_key});
    }

    const scenario::Scenario& scenario_;
    const RunFacts& facts_;
    const Report& report_;
    Acceptances acceptances_;
    const scenario::ExpectedGuarantee& guarantee_;
    GuaranteeRow row_;
    std::vector<Cause> violations_, open_;
    bool has_flow_ = false, has_reader_ = false, repeats_a_key_ = false;
    std::int64_t most_delivered_ = 0;
};

}  // namespace

GuaranteeRow::Cause::Kind kind_of(EffectEntry::Flaw::Kind kind) {
    using enum GuaranteeRow::Cause::Kind;
    constexpr std::array kinds{records, lost_later, stale_keys, split_keys, late, late};
    return kinds.at(std::to_underlying(kind));
}

std::vector<GuaranteeRow> judge_guarantees(const scenario::Scenario& scenario,
                                           const RunFacts& facts, const Terms& terms,
                                           const Report& report) {
    std::vector<scenario::ExpectedGuarantee> all = scenario.expect.guarantees;
    all.push_back({Guarantee::by_default});
    const std::vector<IdleReader> idle = idle_readers(terms, report.account);
    std::vector<GuaranteeRow> rows;
    for (const scenario::ExpectedGuarantee& one : all)
        if (one.name != Guarantee::none)
            if (auto row = GuaranteeJudge(scenario, facts, report, one).judge(terms, idle))
                rows.push_back(*std::move(row));
    return rows;
}

}  // namespace brokerscope::sim
