// Finds the smallest set of remedies under which the fault search finds nothing.
//
// A search is dozens of runs and a replay is one. So remedies are dropped as long as the known
// failing runs stay harmless, and only the result is searched. If that search finds another failing
// run, it joins the known ones, and the process starts over.

#include "sim/audit/findings.h"
#include "sim/audit/remedies.h"
#include "sim/explain/rerun/minimize.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/replication_fixes.h"
#include "sim/tell/report/report_text.h"

namespace brokerscope::sim::audit {
namespace {

struct FixResult {
    enum class Kind : std::uint8_t { found, impossible, undecided };
    Kind kind = Kind::undecided;
    std::vector<Remedy> remedies;
};

class FixSearch {
public:
    FixSearch(const Setup& setup, Models models, SymptomSet wanted, Searches& searches)
        : setup_(setup),
          models_(std::move(models)),
          wanted_(std::move(wanted)),
          searches_(searches) {}

    FixResult run(const std::vector<Remedy>& all, const Evidence& original) {
        if (all.empty()) return {FixResult::Kind::impossible};
        learn_from(original);
        // A skip can be the result of a loss.
        SymptomSet causes = wanted_;
        if (const auto loss = original.first_of(symptoms_of(Question::loss));
            loss && wanted_ == symptoms_of(Question::skipped))
            causes.push_back(*loss);
        std::erase_if(causes, [&](std::size_t cause) { return !is_guaranteed(all, {cause}); });
        constexpr int rounds_max = 5;
        for (int round = 0; round < rounds_max; ++round) {
            if (fails_in_replay(all)) {
                // With other settings, the old faults may exceed a model's limit. The search knows.
                if (!has_limit()) return {FixResult::Kind::impossible};
                break;
            }
            std::vector<Remedy> kept = minimize(all, 1, [&](const std::vector<Remedy>& some) {
                return !some.empty() && is_guaranteed(some, causes) && !fails_in_replay(some);
            });
            const Evidence& evidence =
                searches_.search(with_remedies(setup_, kept), models_, wanted_);
            if (evidence.rules_out(wanted_)) return {FixResult::Kind::found, std::move(kept)};
            if (!learn_from(evidence) || kept.size() == all.size()) break;
        }
        const Evidence& evidence = searches_.search(with_remedies(setup_, all), models_, wanted_);
        if (evidence.rules_out(wanted_)) return {FixResult::Kind::found, all};
        return {evidence.first_of(wanted_) ? FixResult::Kind::impossible
                                           : FixResult::Kind::undecided};
    }

    /// The fewest remedies that prevent the failures in `original`, although others remain.
    std::vector<Remedy> against_only(const std::vector<Remedy>& all, const Evidence& original) {
        learn_from(original);
        // Other failures depend on timing, which any change shifts.
        if (wanted_ != symptoms_of(Question::availability) || !has_limit()) return {};
        if (all.empty() || fails_in_replay(all)) return {};
        return minimize(all, 1, [&](const std::vector<Remedy>& some) {
            return !some.empty() && !fails_in_replay(some);
        });
    }

private:
    /// A replay can be harmless by chance, so a fix also keeps what the guarantees need.
    bool is_guaranteed(const std::vector<Remedy>& remedies, const SymptomSet& causes) {
        const std::optional<Report>& report = searches_.run(with_remedies(setup_, remedies));
        return report && missing_guarantee(setup_, *report, causes, Wording("en")).empty();
    }

    bool has_limit() const {
        using enum scenario::FaultModel;
        return std::ranges::count(models_, one_broker) + std::ranges::count(models_, one_rack) > 0;
    }

    bool learn_from(const Evidence& evidence) {
        const std::size_t before = failing_.size();
        for (const std::size_t symptom : wanted_)
            if (const std::optional<FailingRun>& run = evidence.found[symptom])
                failing_.push_back(&run->scenario);
        return failing_.size() > before;
    }

    bool fails_in_replay(const std::vector<Remedy>& remedies) {
        const Setup changed = with_remedies(setup_, remedies);
        // Rejecting every write loses no record, but is no fix.
        if (const auto& faultless = searches_.run(changed);
            faultless && faultless->counts.acked == 0)
            return true;
        return std::any_of(
            failing_.rbegin(), failing_.rend(), [&](const scenario::Scenario* failing) {
                const std::optional<Report>& report = searches_.run(changed, failing);
                return report && std::ranges::any_of(wanted_, [&](std::size_t i) {
                           return symptoms[i].shows_in(*report);
                       });
            });
    }

    const Setup& setup_;
    Models models_;
    SymptomSet wanted_;
    Searches& searches_;
    std::vector<const scenario::Scenario*> failing_;
};

std::string why_no_setting_helps(const Finding& finding, const Setup& setup, const Wording& say) {
    const Question question = finding.question;
    if (question == Question::availability && setup.is_transactional() &&
        finding.model == scenario::FaultModel::clients)
        return say(
            "Kafka aborts the open transaction of a producer that crashes or stalls, so the "
            "application must send those records again.");
    if (question == Question::duplicates)
        return say(
            "A consumer that processes before it commits will repeat records after a failure. Make "
            "its processing idempotent, for example with a unique key in its database.");
    if (question == Question::order)
        return say(
            "After a crash or a pause, a consumer applies old records again, after newer ones. "
            "Make "
            "it skip the records that it has processed, for example with a unique key in its "
            "database.");
    if (question == Question::exactly_once)
        return say(
            "Late requests and markers are ruled out only by Kafka 4.2 with a Java client of 4.0 "
            "or later (KIP-890, KIP-1228).");
    if (question == Question::availability)
        return say(
            "A send fails if an outage outlasts delivery.timeout.ms, so the application must "
            "handle "
            "failed sends.");
    return {};
}

void describe_fix(Finding& finding, const Setup& setup, const Evidence& original,
                  const std::vector<Remedy>& remedies, const SymptomSet& wanted, Searches& searches,
                  const Wording& say) {
    const Setup changed = with_remedies(setup, remedies);
    const Evidence& evidence = searches.search(changed, finding.models());
    finding.fix = spell(setup, remedies, say);
    finding.advice.push_back(
        finding.is_fix_complete
            ? say("Tested: with this change, the same search finds nothing in {}.",
                  say.runs(evidence.runs))
            : say("Tested: with this change, the same search finds no {} in {}. The consumer can "
                  "still cause "
                  "it, and no setting prevents that.",
                  finding.check, say.runs(evidence.runs)));
    if (const std::optional<Report>& report = searches.run(changed))
        if (const std::string why = missing_guarantee(changed, *report, wanted, say); !why.empty())
            finding.advice.push_back(say("It is still not guaranteed, because {}.", why));
    for (const Remedy& remedy : remedies)
        if (!remedy.note.empty()) finding.advice.push_back(remedy.note);
    std::vector<std::string> worse;
    for (std::size_t i = 0; i < question_names.size(); ++i) {
        const auto question = static_cast<Question>(i);
        if (evidence.first_of(symptoms_of(question)) && !original.first_of(symptoms_of(question)))
            worse.push_back(say.question(question));
    }
    if (!worse.empty())
        finding.advice.push_back(say("Newly possible with it: {}.", say.list(worse)));
}

/// `Kafka 3.4 lacks KIP-966 (fixed in 4.1), KIP-903 (fixed in 3.5)`; empty if it has them all.
std::string missing_fixes(core::Release release, const Wording& say) {
    std::vector<std::string> missing;
    for (const core::Fix fix : replication_fixes)
        if (const core::FixRow& row = core::row_of(fix); !row.is_in(release))
            missing.push_back(say("{} (fixed in {})", row.name, core::to_string(row.since)));
    if (missing.empty()) return {};
    return say("Kafka {} lacks {}", core::to_string(release), say.list(missing));
}

/// Whether a later release is the fix. Then `finding` says so.
bool advise_upgrade(Finding& finding, const Setup& setup, Searches& searches, const Wording& say) {
    const std::string missing = missing_fixes(setup.release, say);
    if (missing.empty()) return false;
    Setup upgraded = setup;
    upgraded.release = core::row_of(replication_fixes.front()).since;
    const SymptomSet wanted = symptoms_of(finding.question);
    const std::optional<Report>& report = searches.run(upgraded);
    if (!report || !missing_guarantee(upgraded, *report, wanted, say).empty()) return false;
    const Evidence& evidence = searches.search(upgraded, finding.models(), wanted);
    if (!evidence.rules_out(wanted)) return false;
    finding.advice.push_back(
        say("{}. Upgrade to Kafka {}, where the same search finds nothing in {}.", missing,
            core::to_string(upgraded.release), say.runs(evidence.runs)));
    return true;
}

}  // namespace

std::string missing_guarantee(const Setup& setup, const Report& report, const SymptomSet& wanted,
                              const Wording& say) {
    for (const std::size_t symptom : wanted) {
        const CheckRow* row = symptoms[symptom].row_in(report);
        if (row == nullptr || row->configured_for_readers.given) continue;
        return row->configured_for_readers.because == because::without_replication_fix
                   ? missing_fixes(setup.release, say)
                   : in_words({.because = row->configured_for_readers.because}, say.language());
    }
    return {};
}

void add_fix(Finding& finding, const Setup& setup, const Evidence& evidence, Searches& searches,
             const Wording& say) {
    if (!finding.combined.empty() && advise_upgrade(finding, setup, searches, say)) return;
    const std::vector<Remedy> all = remedies_for(setup, finding.question, finding.model, say);
    SymptomSet wanted = symptoms_of(finding.question);
    FixResult result = FixSearch(setup, finding.models(), wanted, searches).run(all, evidence);
    finding.is_fix_complete = result.kind == FixResult::Kind::found;
    if (result.kind == FixResult::Kind::impossible && wanted.size() > 1 &&
        evidence.found[wanted.front()]) {
        wanted.resize(1);
        result = FixSearch(setup, finding.models(), wanted, searches).run(all, evidence);
    }
    if (result.kind == FixResult::Kind::found) {
        describe_fix(finding, setup, evidence, result.remedies, wanted, searches, say);
    } else if (searches.was_stopped()) {
        finding.advice.push_back(say("The audit was stopped before a fix was tested."));
        return;
    } else if (result.kind == FixResult::Kind::undecided) {
        finding.advice.push_back(
            say("No fix could be confirmed, because some of its runs could not be judged."));
        return;
    } else if (const auto some =
                   FixSearch(setup, finding.models(), wanted, searches).against_only(all, evidence);
               !some.empty()) {
        finding.fix = spell(setup, some, say);
        finding.advice.push_back(
            say("Tested: this change prevents that run. Rarer faults can still cause it."));
    } else {
        finding.advice.push_back(say("No setting prevents it."));
    }
    if (finding.is_fix_complete) return;
    if (std::string why = why_no_setting_helps(finding, setup, say); !why.empty())
        finding.advice.push_back(std::move(why));
}

}  // namespace brokerscope::sim::audit
