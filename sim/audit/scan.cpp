#include "sim/audit/scan.h"

#include "core/base/assert.h"
#include "sim/audit/findings.h"
#include "sim/audit/remedies.h"

namespace brokerscope::sim::audit {

namespace {

using scenario::FaultModel;
using Level = Problem::Level;

std::string harm_of(const Finding& finding, const Wording& say) {
    static const std::array<Translatable, question_names.size()> harms{
        {msg("Acknowledged records are lost"), msg("Records are duplicated"),
         msg("Records are reordered"), msg("The consumer skips records"), msg("Writes fail"),
         msg("Exactly-once is broken")}};
    static const std::map<FaultModel, Translatable> conditions{
        {FaultModel::one_broker, msg("one broker fails")},
        {FaultModel::one_rack, msg("one rack fails")},
        {FaultModel::network, msg("the network fails")},
        {FaultModel::clients, msg("a client crashes or pauses")},
        {FaultModel::power, msg("many machines lose power")},
        {FaultModel::operations, msg("leaders or replicas move")},
        {FaultModel::errors, msg("a broker responds with an error")}};
    return say("{0} if {1}.", say(harms.at(static_cast<std::size_t>(finding.question))),
               finding.combined.empty() ? say(conditions.at(finding.model))
                                        : say("several faults overlap"));
}

/// Turns the table of one configuration into causes.
class Causes {
public:
    Causes(const Intake& intake, const AuditOptions& options, Scan& scan)
        : intake_(intake), options_(options), say_(options.language), scan_(scan) {}

    std::vector<Problem> of(const Audit& result, Searches& searches) && {
        for (const Outage& outage : intake_.outages)
            problems_.push_back(
                {.rule = outage.rule, .origin = outage.origin, .text = outage.text});
        for (const Weight wanted : {Weight::error, Weight::warning, Weight::normal})
            for (const Finding& finding : result.findings)
                if (finding.possible.value_or(false) && finding.runs > 0 &&
                    weight(finding) == wanted)
                    add_possible(finding, wanted);
        if (intake_.setup.is_transactional() &&
            std::ranges::count(options_.required, "exactly-once") > 0)
            scan_.risks.insert(say_(
                "exactly-once is judged from topic to topic, and does not cover side effects"));
        const bool has_error = std::ranges::any_of(problems_, &Problem::fails);
        for (const Gap& gap : intake_.gaps)
            add_doubt(gap.text, gap.key, gap.origin, gap.entry, gap.option);
        for (const Finding& finding : result.findings) {
            if (weight(finding) != Weight::error) continue;
            if (!finding.possible && (!result.is_complete || (!finding.is_only_gaps && !has_error)))
                add_doubt(finding.reason, "", intake_.origin);
            if (finding.possible != false || finding.reason.empty() || has_error) continue;
            // An older release has no guarantee with any settings, which is no reason to fail them.
            if (finding.question == Question::loss && finding.model == FaultModel::one_broker &&
                !remedies_for(intake_.setup, finding.question, finding.model, say_).empty())
                add_doubt(say_("no run lost a record, but there is no guarantee, because {}",
                               finding.reason),
                          "guarantee", intake_.origin, entry_to_accept("guarantee"));
            else if (finding.question == Question::skipped && !intake_.skip_risks.empty() &&
                     finding.reason.starts_with(intake_.skip_risks.front()))
                scan_.risks.insert(intake_.skip_risks.begin(), intake_.skip_risks.end());
            else
                scan_.risks.insert(finding.reason);
        }
        if (std::ranges::none_of(problems_, &Problem::fails)) check_library(searches);
        return std::move(problems_);
    }

private:
    Weight weight(const Finding& finding) const {
        return weight_of(finding, options_, intake_.setup.is_transactional());
    }

    void add_doubt(const std::string& text, std::string key, const config_files::Origin& origin,
                   std::string entry = {}, std::string option = {}) {
        if (std::ranges::count(problems_, text, &Problem::text) == 0)
            problems_.push_back({.level = Level::not_judged,
                                 .rule = "not-judged",
                                 .origin = origin,
                                 .text = text,
                                 .key = std::move(key),
                                 .entry = std::move(entry),
                                 .option = std::move(option)});
    }

    Problem& problem_for(const std::string& rule, const Finding& finding, Weight as) {
        auto found = std::ranges::find(problems_, rule, &Problem::rule);
        if (found == problems_.end())
            found = problems_.insert(found,
                                     {.level = as == Weight::error ? Level::error : Level::warning,
                                      .rule = rule,
                                      .origin = intake_.origin,
                                      .text = harm_of(finding, say_),
                                      .finding = finding.name()});
        for (const std::string_view guarantee : guarantee_names)
            if (needs_answer(guarantee, finding.question, intake_.setup.is_transactional()))
                found->breaks.emplace(guarantee);
        return *found;
    }

    void add_possible(const Finding& finding, Weight as) {
        const bool is_beyond_settings =
            as == Weight::warning && finding.fix.empty() &&
            (finding.check == "order-key" || finding.question == Question::availability);
        if (as == Weight::normal || is_beyond_settings) {
            scan_.normal.insert(
                finding.question == Question::availability ? say_("failed sends in a long outage")
                : finding.model == FaultModel::power       ? say_("loss if all replicas lose power")
                                                     : say_("repeats after a consumer crash"));
            return;
        }
        for (const FileChange& change : finding.fix) {
            const bool is_new = listed_.emplace(change.file, change.spelled.text).second;
            if (!is_new && std::ranges::count(problems_, change.rule, &Problem::rule) == 0 &&
                as != Weight::error)
                continue;
            Problem& problem = problem_for(change.rule, finding, as);
            if (problem.fix.empty() && !change.file.empty())
                problem.origin = {change.file,
                                  std::max({change.spelled.line, change.spelled.block_line, 1})};
            if (is_new || problem.fix.empty()) problem.fix.push_back(change);
        }
        if (!finding.fix.empty() && (finding.is_fix_complete || as != Weight::error)) return;
        Problem& problem =
            problem_for(std::string(question_names.at(static_cast<std::size_t>(finding.question))),
                        finding, as);
        if (problem.finding == finding.name() && !finding.advice.empty())
            problem.text += say_.space() + finding.advice.back();
    }

    /// Plain properties are read as Java's. They pass only if they would with librdkafka too.
    void check_library(Searches& searches) {
        const auto is_guess = [](const ConfigFile& file) {
            return (file.producer && file.producer->is_guess) ||
                   (file.consumer && file.consumer->is_guess);
        };
        const auto guessed = std::ranges::find_if(*intake_.setup.files, is_guess);
        if (guessed == intake_.setup.files->end()) return;
        std::vector<ConfigFile> files = *intake_.setup.files;
        for (ConfigFile& file : files) {
            if (file.has_clients() && !is_guess(file)) return;  // that one shows the library
            for (auto* client : {&file.producer, &file.consumer})
                if (*client) (*client)->library = config_files::Library::librdkafka;
        }
        AuditOptions options = options_;
        options.explains_all = false;
        if (options.required.empty()) options.required = {"at-least-once"};
        const auto other = take_in(files, options);
        if (!other) return;
        const Audit result = audit(*other, options, searches);
        if (std::ranges::any_of(result.required,
                                [](const Requirement& one) { return one.holds != true; }))
            add_doubt(say_("it passes with the Java client, but not with librdkafka; say whether "
                           "it uses java or librdkafka"),
                      "client", {guessed->path, 1}, "library: LIBRARY", "--client LIBRARY");
    }

    const Intake& intake_;
    const AuditOptions& options_;
    Wording say_;
    Scan& scan_;
    std::vector<Problem> problems_;
    std::set<std::pair<std::string, std::string>> listed_;
};

std::string creation_of(const Intake& intake, const std::string& topic, const Wording& say) {
    return say("No file declares the topic {}, so it is auto-created with replication factor {}.",
               topic, intake.setup.replication_factor);
}

/// What a verdict rests on, although no file says it.
void add_assumed_parts(const std::vector<const Setup*>& setups, const Wording& say, Scan& scan) {
    const auto lacks_cluster = [](const Setup* one) {
        return one->broker.file == nullptr && one->topic.file == nullptr;
    };
    const auto has_client = [](const Setup* one) {
        return one->producer.file != nullptr || one->consumer.file != nullptr;
    };
    if (std::ranges::any_of(setups, lacks_cluster))
        scan.notes.insert(
            say("The assumed cluster has 3 replicas and min.insync.replicas=2. An application is "
                "tried on it if nothing links it to another."));
    if (!setups.empty() && std::ranges::none_of(setups, has_client) &&
        std::ranges::count(scan.rows, RowKind::application, &InventoryRow::kind) == 0)
        scan.notes.insert(say("Clients were not checked. Add their folder or startup logs."));
}

}  // namespace

Scan ScanPlan::run(const Baseline& baseline) const {
    Scan scan{.language = options_.language,
              .units = units_,
              .problems = unread_,
              .required = options_.required,
              .rows = rows_,
              .is_of_named_files = is_of_named_files_};
    AuditOptions options = options_;
    std::set<std::string_view> searched;
    if (options_.go_on)
        options.go_on = [&, all = static_cast<double>(searches())](double done,
                                                                   std::uint64_t runs) {
            return options_.go_on(
                std::min(1.0, (static_cast<double>(searched.size()) + done) / all), runs);
        };
    Searches shared(options);
    std::map<std::string, std::size_t> positions;
    std::vector<const Setup*> setups;
    for (const Case& one : cases_) {
        if (one.is_guess) {
            try_guess(one, options, shared, scan);
        } else {
            judge(one, options, shared, scan, positions);
            setups.push_back(&one.intake.setup);
        }
        searched.insert(one.scenario);
    }
    add_assumed_parts(setups, Wording(options.language), scan);
    scan.runs = shared.runs();
    scan.excludes_power = options.models.empty();
    scan.is_complete = !shared.was_stopped();
    std::ranges::stable_sort(scan.problems, {}, &Problem::level);
    accept(scan, baseline);
    return scan;
}

void ScanPlan::judge(const Case& one, const AuditOptions& options, Searches& searches, Scan& scan,
                     std::map<std::string, std::size_t>& positions) const {
    const Wording say{options.language};
    Audit result = audit(one.intake, options, searches);
    std::vector<Problem> problems = Causes(one.intake, options, scan).of(result, searches);
    ASSERT(std::ranges::any_of(problems, &Problem::fails) ||
               std::ranges::all_of(result.required,
                                   [](const Requirement& gate) { return gate.holds == true; }),
           "a guarantee fails without a cause");
    scan.notes.insert(result.warnings.begin(), result.warnings.end());
    for (const std::string& defect : result.defects)
        scan.notes.insert(say("A bug in Brokerscope (please report it): {}", defect));
    std::string key = one.unit + one.scenario;
    for (const Problem& problem : problems) key += problem.rule + problem.key;
    const auto [position, is_new] = positions.try_emplace(key, scan.audits.size());
    if (is_new) scan.audits.push_back({one.unit, {}, std::move(result)});
    std::vector<std::string>& topics = scan.audits[position->second].topics;
    if (!one.topic.empty() && std::ranges::count(topics, one.topic) == 0)
        topics.push_back(one.topic);
    const ConfigFile& own = one.files->front();
    for (Problem& problem : problems) {
        std::tie(problem.unit, problem.topic, problem.audit, problem.row) =
            std::tie(one.unit, one.topic, position->second, one.row);
        problem.source_row = row_with(one, problem.origin);
        const bool is_own = problem.source_row == one.row;
        if (problem.level == Level::error) {
            problem.entry = entry_to_accept(problem.rule);
            if (one.is_created && !is_own)
                problem.text += say.space() + creation_of(one.intake, one.topic, say);
        }
        if (own.kind == config_files::FileKind::code && is_own && !problem.fix.empty() &&
            problem.fix.front().spelled.line == 0)
            problem.text +=
                say(" This is the library's default, and no code was found that changes it.");
        scan.problems.push_back(std::move(problem));
    }
}

void ScanPlan::try_guess(const Case& one, AuditOptions options, Searches& searches, Scan& scan) {
    if (std::ranges::any_of(scan.problems, [&](const Problem& known) {
            return known.row == one.row && known.key == "cluster";
        }))
        return;
    options.explains_all = false;
    Scan unreported;
    const Wording say{options.language};
    for (const Problem& problem : Causes(one.intake, options, unreported)
                                      .of(audit(one.intake, options, searches), searches)) {
        // Other rows have the application's own problems, and what is unknown of the cluster.
        const auto is_same = [&](const Problem& known) {
            return known.unit == one.unit && known.rule == problem.rule && known.key == problem.key;
        };
        if (!problem.fails() || std::ranges::any_of(scan.problems, is_same) ||
            std::ranges::count(one.intake.gaps, problem.key, &Gap::key) > 0)
            continue;
        std::string text = say("nothing links it to \"{}\", but it would not pass there: {}",
                               one.cluster, problem.text);
        if (one.is_created) text += say.space() + creation_of(one.intake, one.topic, say);
        return scan.problems.push_back({.level = Level::not_judged,
                                        .rule = "not-judged",
                                        .unit = one.unit,
                                        .origin = problem.origin,
                                        .text = std::move(text),
                                        .key = "cluster",
                                        .row = one.row,
                                        .source_row = one.row,
                                        .entry = "cluster: CLUSTER"});
    }
}

void ScanPlan::accept(Scan& scan, const Baseline& baseline) const {
    for (Problem& problem : scan.problems) {
        if (problem.level == Level::not_judged && problem.key.empty()) continue;
        problem.is_in_baseline =
            baseline.contains({problem.rule, problem.unit, problem.topic, problem.key});
        const std::string& name = problem.level == Level::not_judged ? problem.key : problem.rule;
        for (const std::size_t row : {problem.row, problem.source_row})
            for (const std::string& key : {name, name + "/" + problem.topic})
                if (const auto reason = rows_[row].accepted.find(key);
                    reason != rows_[row].accepted.end())
                    problem.suppressed_because = reason->second;
        for (const config_files::Suppression& one : suppressions_) {
            if (one.rule != problem.rule || one.line != problem.origin.line ||
                one.file != problem.origin.file)
                continue;
            if (!one.reason.empty())
                problem.suppressed_because = one.reason;
            else
                scan.notes.insert(Wording{scan.language}(
                    msg("{}: brokerscope:ignore needs a reason after the rule"),
                    place_of(problem.origin)));
        }
    }
}

std::optional<bool> Scan::holds(std::string_view guarantee, std::string_view unit) const {
    bool is_judged = true;
    for (const Problem& problem : problems) {
        if (!problem.fails() || (!unit.empty() && problem.unit != unit)) continue;
        if (problem.level == Level::not_judged)
            is_judged = false;
        else if (guarantee.empty() || problem.breaks.empty() ||
                 problem.breaks.contains(std::string(guarantee)))
            return false;
    }
    return is_judged ? std::optional(true) : std::nullopt;
}

const Finding* Scan::counterexample(const Problem& problem) const {
    if (problem.finding.empty()) return nullptr;
    return &*std::ranges::find(audits.at(problem.audit).audit.findings, problem.finding,
                               &Finding::name);
}

}  // namespace brokerscope::sim::audit
