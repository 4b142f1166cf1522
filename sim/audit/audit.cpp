#include "sim/audit/audit.h"

#include "sim/audit/findings.h"
#include "sim/audit/remedies.h"

namespace brokerscope::sim::audit {
namespace {

using scenario::FaultModel;

class Auditor {
public:
    Auditor(const Intake& intake, const AuditOptions& options, Searches& searches)
        : intake_(intake), options_(options), say_{options.language}, searches_(searches) {}

    Audit run() {
        const std::uint64_t runs_before = searches_.runs();
        searches_.set_long(false);
        audit_.language = options_.language;
        audit_.files = intake_.files;
        audit_.assumed = intake_.assumed;
        audit_.warnings = intake_.warnings;
        audit_.simulated = describe(intake_.setup, say_);
        for (const Gap& gap : intake_.gaps)
            audit_.not_modeled.push_back(say_("{}: {}", place_of(gap.origin), gap.text));
        choose_models();
        if (is_transactional())
            audit_.assumed.push_back(
                say_("the producer commits every 4 records; exactly-once is judged from topic to "
                     "topic, for a processor that commits its offsets in its transactions"));
        faultless_ = searches_.run(intake_.setup);
        search_all_models();
        answer_all();
        for (const FaultModel model : audit_.models) search_longer_for_gate({model});
        search_combined();
        list_defects();
        add_details();
        add_what_needs_no_search();
        if (!is_transactional())
            for (const FaultModel model : audit_.models)
                audit_.findings.push_back(without_transactions(model));
        for (const std::string& guarantee : options_.required)
            audit_.required.push_back(judge(guarantee));
        audit_.runs = searches_.runs() - runs_before;
        audit_.is_complete = !searches_.was_stopped();
        return std::move(audit_);
    }

private:
    /// The share of an audit that the first searches usually take, and the share after the proofs.
    static constexpr double searched = 0.35;
    static constexpr double proved = 0.45;

    bool is_transactional() const { return intake_.setup.is_transactional(); }

    /// Without transactions, exactly-once is broken by any duplicate, loss or skip.
    Finding without_transactions(FaultModel model) const {
        const auto rank = [](const Finding& one) {
            return std::pair(one.possible.value_or(false) ? 0
                             : !one.possible              ? 1
                             : !one.reason.empty()        ? 2
                                                          : 3,
                             one.question != Question::duplicates);
        };
        const Finding* worst = nullptr;
        for (const Finding& other : audit_.findings)
            if (other.models() == Models{model} &&
                needs_answer("exactly-once", other.question, false) &&
                (worst == nullptr || rank(other) < rank(*worst)))
                worst = &other;
        ASSERT(worst != nullptr);
        Finding finding = *worst;
        finding.question = Question::exactly_once;
        if (!finding.possible.value_or(false)) return finding;
        finding.same_as = worst->name();
        if (const std::size_t id = finding.scenario_text.find(finding.same_as);
            id != std::string::npos)
            finding.scenario_text.replace(id, finding.same_as.size(), finding.name());
        return finding;
    }

    void choose_models() {
        using enum FaultModel;
        audit_.models = options_.models;
        if (!audit_.models.empty()) return;
        audit_.models = {one_broker, network, clients};
        if (!options_.required.empty()) return;
        if (intake_.setup.has_racks())
            audit_.models.insert(audit_.models.begin() + 1, one_rack);
        else
            audit_.assumed.push_back(say_("no racks, so one-rack is not searched"));
        audit_.models.push_back(power);
    }

    void begin_step(double from, double to, std::size_t step, std::size_t steps) {
        const double size = (to - from) / static_cast<double>(steps);
        const double start = from + (size * static_cast<double>(step));
        searches_.begin_step(start, start + size);
    }

    void search_all_models() {
        for (std::size_t i = 0; i < audit_.models.size(); ++i) {
            const FaultModel model = audit_.models[i];
            Evidence& evidence = evidence_[{model}];
            begin_step(0, searched, i, audit_.models.size());
            if (model == FaultModel::one_rack && !intake_.setup.has_racks())
                evidence.error = say_("no file gives the brokers' racks");
            else
                evidence = searches_.search(intake_.setup, {model}, enough_under(model));
        }
    }

    /// A summary only mentions that a power loss can lose records, as it can in every cluster.
    SymptomSet enough_under(FaultModel model) const {
        const bool is_normal = model == FaultModel::power && options_.models.empty();
        return is_normal && !options_.explains_all ? symptoms_of(Question::loss) : SymptomSet{};
    }

    bool decides_the_verdict(Question question, FaultModel model) const {
        return weight_of({.question = question, .model = model}, options_, is_transactional()) ==
               Weight::error;
    }

    /// Some losses need faults of two models, such as a cut link and then a power loss.
    void search_combined() {
        Models models = audit_.models;
        std::erase_if(models, [&](FaultModel model) {
            return model == FaultModel::power && options_.models.empty();
        });
        const auto prevents_a_pass = [&](const Finding& one) {
            return one.possible != false && !one.is_only_gaps &&
                   decides_the_verdict(one.question, one.model);
        };
        if (models.size() < 2 || std::ranges::any_of(audit_.findings, prevents_a_pass)) return;
        audit_.combined = models;
        searches_.begin_step(searched, searched);
        searches_.set_long(false);
        evidence_[models] = searches_.search(intake_.setup, models);
        answer_all();
        search_longer_for_gate(models);
    }

    void answer_all() {
        audit_.findings.clear();
        for (std::size_t i = 0; i < question_names.size(); ++i) {
            const auto question = static_cast<Question>(i);
            if (question == Question::exactly_once && !is_transactional()) continue;
            for (const FaultModel model : audit_.models)
                audit_.findings.push_back(answer({.question = question, .model = model}));
            if (audit_.combined.empty()) continue;
            // Its remedies include those of the other models.
            const FaultModel widest = std::ranges::max(audit_.combined, {}, [&](FaultModel model) {
                return remedies_for(intake_.setup, question, model, say_).size();
            });
            if (decides_the_verdict(question, widest))
                audit_.findings.push_back(
                    answer({.question = question, .model = widest, .combined = audit_.combined}));
        }
    }

    /// A guarantee must not pass on a short search while the settings do not provide it.
    void search_longer_for_gate(const Models& models) {
        SymptomSet doubtful;
        for (const std::string& guarantee : options_.required) {
            if (!judge(guarantee).holds.value_or(false)) continue;
            for (const Finding& finding : audit_.findings)
                if (finding.models() == models &&
                    needs_answer(guarantee, finding.question, is_transactional()) &&
                    !finding.reason.empty())
                    std::ranges::copy(symptoms_of(finding.question), std::back_inserter(doubtful));
        }
        if (doubtful.empty()) return;
        searches_.begin_step(searched, searched);
        searches_.set_long(true);
        evidence_[models] = searches_.search(intake_.setup, models, doubtful);
        answer_all();
    }

    void add_what_needs_no_search() {
        for (Finding& finding : audit_.findings) {
            if (finding.question == Question::skipped && finding.possible == false)
                for (const std::string& risk : intake_.skip_risks)
                    finding.reason += (finding.reason.empty() ? "" : say_("; ")) + risk;
            if (finding.question == Question::availability && !intake_.outages.empty())
                finding = {.question = finding.question,
                           .model = finding.model,
                           .possible = true,
                           .check = "failed",
                           .faults = say_("None is needed."),
                           .result = intake_.outages.front().text};
        }
    }

    void list_defects() {
        for (const auto& [models, evidence] : evidence_) {
            if (evidence.defects.empty()) continue;
            const DefectiveRun& first = evidence.defects.front();
            audit_.defects.push_back(
                say_("{}, seed {}: {}", scenario::to_string(models), first.seed, first.what));
        }
    }

    /// Why a search that found nothing does not show that nothing can happen; empty if it does.
    std::string doubt_about(const Evidence& evidence, Question question) const {
        const SymptomSet wanted = symptoms_of(question);
        if (!evidence.error.empty()) return evidence.error;
        if (!evidence.is_complete || !faultless_) return say_("the search was stopped");
        if (evidence.runs_with_faults == 0) return say_("no fault had an effect");
        if (!evidence.defects.empty()) return say_("some runs showed a bug in Brokerscope");
        const bool needs_consumer = symptoms[wanted.back()].needs_consumer;
        const Counts& counts = faultless_->counts;
        if (counts.acked == 0 && question != Question::availability)
            return say_("no record is acknowledged, even without faults");
        if (counts.processed == 0 && needs_consumer)
            return say_("the consumer processes no record, even without faults{}",
                        consumer_error());
        if (!evidence.rules_out(wanted))
            return say_("some runs ended with records unread or unreadable");
        return {};
    }

    std::string doubt_from_gaps(Question question) const {
        const bool needs_consumer = symptoms[symptoms_of(question).back()].needs_consumer;
        std::vector<std::string> keys;
        for (const Gap& gap : intake_.gaps)
            if ((needs_consumer || !gap.only_consumer) && std::ranges::count(keys, gap.key) == 0)
                keys.push_back(gap.key);
        if (keys.empty()) return {};
        return say_("nothing was found, but the runs lack {}", say_.list(keys));
    }

    std::string consumer_error() const {
        if (!faultless_) return {};
        for (const ClientRow& client : faultless_->clients)
            if (!client.produces && !client.stopped_by.empty())
                return say_(" ({})", client.stopped_by);
        return {};
    }

    Finding answer(Finding finding) const {
        const Question question = finding.question;
        const Evidence& evidence = evidence_.at(finding.models());
        const SymptomSet wanted = symptoms_of(question);
        finding.runs = evidence.runs;
        if (const FailingRun* failing = failing_run(finding)) {
            finding.possible = true;
            finding.runs = failing->seed;
            finding.check = symptoms[evidence.first_of(wanted).value_or(0)].check;
            return finding;
        }
        finding.reason = doubt_about(evidence, question);
        if (!finding.reason.empty() || !faultless_) return finding;
        finding.reason = doubt_from_gaps(question);
        finding.is_only_gaps = !finding.reason.empty();
        if (finding.is_only_gaps) return finding;
        finding.possible = false;
        finding.reason = missing_guarantee(intake_.setup, *faultless_, wanted, say_);
        if (question == Question::availability)
            finding.reason = say_("an outage can last longer than delivery.timeout.ms");
        return finding;
    }

    const FailingRun* failing_run(const Finding& finding) const {
        const Evidence& evidence = evidence_.at(finding.models());
        for (const std::size_t symptom : symptoms_of(finding.question))
            if (const std::optional<FailingRun>& run = evidence.found[symptom]) return &*run;
        return nullptr;
    }

    /// All proofs come before any fix, in case the audit is stopped.
    void add_details() {
        std::vector<Finding*> possible;
        for (Finding& finding : audit_.findings)
            if (finding.possible.value_or(false) &&
                (options_.explains_all ||
                 weight_of(finding, options_, is_transactional()) <= Weight::warning))
                possible.push_back(&finding);
        for (std::size_t i = 0; i < possible.size() && options_.explains_all; ++i) {
            Finding& finding = *possible[i];
            const std::size_t symptom =
                evidence_.at(finding.models()).first_of(symptoms_of(finding.question)).value_or(0);
            begin_step(searched, proved, i, possible.size());
            const auto [proof, is_new] = searches_.proofs.try_emplace(
                scenario_text(intake_.setup, finding.name(), finding.check), finding);
            if (is_new)
                add_proof(proof->second, intake_.setup, symptoms[symptom],
                          failing_run(finding)->scenario, searches_, say_);
            finding = proof->second;
        }
        for (std::size_t i = 0; i < possible.size(); ++i) {
            begin_step(proved, 1, i, possible.size());
            Finding& finding = *possible[i];
            searches_.set_long(finding.runs > searches_.budget(finding.models(), false));
            add_fix(finding, intake_.setup, evidence_.at(finding.models()), searches_, say_);
        }
    }

    Requirement judge(const std::string& guarantee) const {
        std::vector<std::string> failed, unknown;
        for (const Finding& finding : audit_.findings)
            if (needs_answer(guarantee, finding.question, is_transactional()) &&
                finding.possible.value_or(true))
                (finding.possible ? failed : unknown).push_back(finding.name());
        if (!failed.empty())
            return {guarantee, false, say_("{} does not hold: {}", guarantee, say_.list(failed))};
        if (!unknown.empty())
            return {guarantee, std::nullopt,
                    say_("{} could not be judged: {}", guarantee, say_.list(unknown))};

        if (guarantee == "exactly-once" && is_transactional())
            return {guarantee, true,
                    say_("exactly-once held from topic to topic in every run under {}; it does not "
                         "cover side effects",
                         scenario::to_string(audit_.models))};
        return {
            guarantee, true,
            say_("{} held in every run under {}", guarantee, scenario::to_string(audit_.models))};
    }

    const Intake& intake_;
    const AuditOptions& options_;
    Wording say_;
    Searches& searches_;
    Audit audit_;
    std::optional<Report> faultless_;
    std::map<Models, Evidence> evidence_;
};

}  // namespace

std::string Finding::name() const {
    return fmt::format("{}-{}", question_names[static_cast<std::size_t>(question)], column());
}

bool needs_answer(std::string_view guarantee, Question question, bool is_transactional) {
    if (question == Question::exactly_once) return is_transactional && guarantee == "exactly-once";
    if (guarantee == "ordered") return question == Question::order;
    if (question == Question::duplicates)
        return guarantee == "at-most-once" || (guarantee == "exactly-once" && !is_transactional);
    return guarantee != "at-most-once" &&
           (question == Question::loss || question == Question::skipped);
}

Weight weight_of(const Finding& finding, const AuditOptions& options, bool is_transactional) {
    const auto needs = [&](std::string_view guarantee) {
        return needs_answer(guarantee, finding.question, is_transactional);
    };
    if (std::ranges::any_of(options.required, needs)) return Weight::error;
    if (finding.question == Question::exactly_once && !is_transactional) return Weight::irrelevant;
    const bool is_outage =
        finding.model == FaultModel::network || finding.model == FaultModel::power;
    if ((finding.model == FaultModel::power && options.models.empty()) ||
        finding.check == "dup-effect" || (finding.question == Question::availability && is_outage))
        return Weight::normal;
    if (!options.required.empty()) return Weight::irrelevant;
    return needs("at-least-once") ? Weight::error : Weight::warning;
}

Audit audit(const Intake& intake, const AuditOptions& options, Searches& searches) {
    return Auditor(intake, options, searches).run();
}

}  // namespace brokerscope::sim::audit
