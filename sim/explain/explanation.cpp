// Answers a question about a run: chooses the harm, analyzes it, and has the result put into words.

#include "sim/explain/explanation.h"

#include <algorithm>

#include "core/base/printable.h"
#include "sim/explain/kafka_logs/kafka_view.h"
#include "sim/explain/program_explanation.h"
#include "sim/explain/question.h"
#include "sim/explain/rerun/outcome_listener.h"
#include "sim/explain/text/harm_text.h"
#include "sim/explain/text/narrator.h"
#include "sim/explain/text/titles.h"
#include "sim/explain/vacuous_faults.h"
#include "sim/judge/view/records/program_account.h"
#include "sim/tell/report/account_text.h"

namespace brokerscope::sim {

namespace narrative {
namespace {

class Explainer {
public:
    Explainer(const Explainable& what, const Question& question)
        : what_(what),
          question_(question),
          reruns_(what.reruns != nullptr ? *what.reruns : cause::Reruns{.scenario = what.scenario}),
          run_{what.reader, what.graph, reruns_.scenario},
          settings_(reruns_.scenario),
          words_{what.reader.names(), reruns_.scenario, question.language},
          made_{.scenario = what.report.scenario,
                .variant = what.report.variant,
                .title = std::string(what.report.title.in(question.language)),
                .time_zero = what.scenario.came.time_zero} {}

    std::expected<Explanation, std::string> answer() && {
        if (auto told = question_.record.empty() ? tell_run() : tell_record(); !told)
            return std::unexpected(std::move(told.error()));
        made_.fix =
            words_.paragraph({made_.answer.advice, made_.answer.cost, made_.answer.caveats});
        std::vector<std::string> parts{made_.answer.headline};
        if (!made_.cause.empty())
            parts.insert(parts.end(), {words_.say(title::cause), made_.cause});
        if (!made_.fix.empty()) parts.insert(parts.end(), {words_.say(title::fix), made_.fix});
        made_.summary = words_.join(parts, words_.say.space());
        return std::move(made_);
    }

private:
    std::expected<void, std::string> tell_record() {
        const RecordId record = parse_record(question_.record, words_.names).value_or(RecordId{});
        const std::vector<Moment> life = run_.life(record);
        if (life.empty())
            return std::unexpected("there is no record " + core::printable(question_.record) +
                                   ". A record is named by its sender and number, such as shop/3");
        const Analysis found{.example = {.records = {record}},
                             .history = history_of(run_, settings_, record)};
        tell_history(found);
        const std::string& name = made_.records.front();
        const std::string harm = record_harm_text(question_.check, name, what_.report, words_);
        made_.answer.headline =
            words_.sentence(harm.empty() ? life_text(life, name, words_) : harm);
        if (!found.history.findings.empty()) narrator_.tell_cause(found, what_.report, made_);
        return {};
    }

    std::expected<void, std::string> tell_run() {
        const cause::Rerun original =
            cause::measure_trace(what_.reader, run_.scenario, what_.report);
        const std::vector<cause::Harm> harms = harms_of(original.outcome);
        std::vector<cause::Harm> candidates = harms;
        if (const std::size_t place = question_.position.value_or(0); place < harms.size())
            candidates.insert(candidates.begin(), harms[place]);
        const auto chosen = choose_problem(original.outcome, candidates, question_.check);
        if (!chosen) return std::unexpected(chosen.error());
        std::optional<Problem> problem = *chosen;
        const std::vector<Sentence> idle = explain_vacuous_faults(what_, words_);
        // A fault that did nothing is also why an expected violation or event is missing.
        const bool is_minor = !problem || problem->behind.kind > cause::Harm::Kind::figure ||
                              (problem->behind.kind == cause::Harm::Kind::figure &&
                               symptoms_of(problem->behind) == 0);
        if (!idle.empty() &&
            (question_.check == "vacuous" || (question_.check.empty() && is_minor))) {
            problem.reset();
            made_.check = "vacuous";
            made_.answer.headline = words_.sentence(
                words_.say("A fault had no effect, so the run did not test what it was meant to"));
            made_.why = idle;
            made_.cause = made_.answer.cause = idle.front().text;
        } else if (problem) {
            tell_problem(*problem, original);
        } else {
            made_.answer.headline =
                words_.sentence(no_harm_text(what_.report, question_.check, words_));
        }
        list_harms(harms, problem ? &*problem : nullptr, original.outcome);
        if (!idle.empty() && made_.check != "vacuous")
            made_.groups.push_back({.check = "vacuous",
                                    .count = std::ssize(idle),
                                    .text = "vacuous: " + idle.front().text,
                                    .sentence = idle.front().text});
        return {};
    }

    /// With its first case as the example.
    std::string sentence_about(const cause::Harm& harm, const cause::Outcome& outcome) const {
        const std::vector<CheckRow::Seen> cases = cases_of(harm, outcome);
        return words_.sentence(
            harm_text(harm, outcome, cases.empty() ? CheckRow::Seen{} : cases.front(), words_));
    }

    void tell_problem(const Problem& problem, const cause::Rerun& original) {
        const cause::Harm& harm = problem.behind;
        const Analysis found =
            analyze(what_, run_, settings_, reruns_, original, harm, question_.is_brief);
        made_.check = problem.asked.name;
        made_.measure = harm.name;
        made_.topic = harm.topic;
        if (problem.asked.name != harm.name && (!harm.fails_run || !question_.check.empty()))
            made_.answer.headline =
                sentence_about(problem.asked, original.outcome) + words_.say.space();
        made_.answer.headline +=
            words_.sentence(harm_text(harm, original.outcome, found.example.seen, words_));
        const std::string topic = run_.text(found.example.partition.topic);
        for (const AccountEntry& entry : what_.report.account)
            if (harm.kind == cause::Harm::Kind::check && made_.account.empty() &&
                entry.topic == topic && entry[RecordEnd::once].count < entry.total &&
                (found.example.reader.empty() || entry.reader == found.example.reader))
                made_.account = words_.sentence(account_line(
                    entry, what_.report.account, what_.report.effects, words_.language));
        if (harm.kind == cause::Harm::Kind::check && harm.amount > 1)
            made_.answer.impact = words_.sentence(
                words_.say("In all: {harm}", {{"harm", counted_text(harm, harm.amount, words_)}}));
        tell_history(found);
        narrator_.tell_cause(found, what_.report, made_);
        if (const auto& attempts = found.fixes.attempts;
            !attempts.empty() && attempts.front().is_clean_fix())
            fixed_ = *attempts.front().outcome;
        if (found.lab) narrator_.tell_reruns(found, made_);
        if (what_.scenario.came.outside != nullptr) tell_limits_of_a_recording(found);
    }

    void tell_history(const Analysis& found) {
        for (const RecordId& record : found.example.records)
            made_.records.push_back(to_string(record, words_.names));
        made_.story = narrator_.timeline(found.history);
        made_.answer.steps = narrator_.plain_steps(found);
        if (!question_.is_brief && !made_.story.empty())
            add_kafka_view(what_, slice_of(run_, found.example.records, found.history),
                           found.history, words_, made_);
    }

    /// Real clients are told apart by their client.id alone.
    void tell_limits_of_a_recording(const Analysis& found) {
        words_.append(made_.answer.advice,
                      msg("None was tested, because a recording cannot be rerun"));
        if (found.example.reader.empty()) {
            if (what_.scenario.came.producers_share_a_name)
                for (std::string* cause : {&made_.cause, &made_.answer.cause})
                    words_.append(*cause,
                                  msg("One client.id had several producer IDs. If those were "
                                      "different producers and not restarts, give each its "
                                      "own client.id, because the checks treat them as one"));
            return;
        }
        std::map<trace::Name, std::vector<std::string>> groups;
        for (const Moment& one : run_.changes)
            if (one.is<trace::MemberJoined, trace::OffsetsCommitted>() &&
                words_.is_real(one.client) &&
                !std::ranges::contains(groups[one.client], run_.text(one.group)))
                groups[one.client].push_back(run_.text(one.group));
        for (const auto& [client, names] : groups)
            if (names.size() > 1 && (std::ranges::contains(names, found.example.reader) ||
                                     run_.text(client) == found.example.reader))
                made_.cause = made_.answer.cause = words_.sentence(words_.say(
                    "The client.id {client} is used in the groups {groups}, and the checks treat "
                    "it as one consumer, so this may be a false alarm: give each consumer its own "
                    "client.id",
                    {{"client", run_.text(client)}, {"groups", words_.list(names)}}));
    }

    void list_harms(const std::vector<cause::Harm>& harms, const Problem* problem,
                    const cause::Outcome& outcome) {
        std::vector<cause::Harm> told;
        if (problem != nullptr) told = {problem->asked, problem->behind};
        for (const cause::Harm& harm : harms) {
            const std::string text = sentence_about(harm, outcome);
            made_.groups.push_back(
                {.check = harm.name,
                 .who = harm.who,
                 .topic = harm.topic,
                 .cause = harm.reason,
                 .count = harm.amount,
                 .explained = problem != nullptr && harm.name == made_.check &&
                              !std::ranges::contains(made_.groups, true, &HarmGroup::explained),
                 .text = text.starts_with(harm.name + ' ')
                             ? text
                             : harm.name +
                                   words_.aside(harm.kind == cause::Harm::Kind::check
                                                    ? std::to_string(harm.amount)
                                                    : "") +
                                   ": " + text,
                 .is_distinct = !(fixed_ && is_gone(harm, *fixed_)) &&
                                std::ranges::none_of(told,
                                                     [&](const cause::Harm& other) {
                                                         return is_same_problem(harm, other,
                                                                                outcome);
                                                     }),
                 .sentence = text});
            told.push_back(harm);
        }
    }

    const Explainable& what_;
    const Question& question_;
    cause::Reruns reruns_;  // its scenario has the edits among its faults
    Evidence run_;
    cause::ScenarioSettings settings_;
    Words words_;
    Narrator narrator_{run_, settings_, words_};
    std::optional<cause::Outcome> fixed_;  // what the fix also removes is no further problem
    Explanation made_;
};

}  // namespace
}  // namespace narrative

std::expected<Explanation, std::string> explain(const Explainable& what, const Question& question) {
    if (what.program != nullptr && question.record.empty() &&
        (question.check.empty() || question.check == crash_test_check))
        return explain_program(what, question.language);
    return narrative::Explainer(what, question).answer();
}

}  // namespace brokerscope::sim
