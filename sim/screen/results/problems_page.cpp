#include "sim/screen/results/problems_page.h"

#include <set>
#include "core/base/assert.h"
#include "sim/screen/document/run_document.h"
#include "sim/screen/files/opening.h"
#include "sim/screen/problems/problem_words.h"
#include "sim/tell/report/account_text.h"

namespace brokerscope::sim::ui {

namespace {

std::string seconds_text(core::Instant time, int decimals) {
    return fmt::format("{:.{}f} s", static_cast<double>(time.ns) / 1e9, decimals);
}

/// As few as tell most of the steps apart. Two that follow at once may share a time.
int decimals_for(const std::vector<Diagnosis::Step>& steps) {
    constexpr int most = 3;
    const auto distinct = [&](int decimals) {
        std::set<std::string> texts;
        for (const Diagnosis::Step& step : steps) texts.insert(seconds_text(step.time, decimals));
        return texts.size();
    };
    int decimals = 1;
    while (decimals < most && 2 * distinct(decimals) <= distinct(most)) ++decimals;
    return decimals;
}

class ProblemsWriter {
public:
    ProblemsWriter(Block& page, const Problems& problems, const ProblemsState& state,
                   const Speech& say)
        : page_(page), problems_(problems), state_(state), say_(say) {}

    void write() {
        page_.add_text(state_.applied, Tone::good, "applied");
        for (std::size_t i = 0; const ListedProblem& problem : problems_.list()) {
            const bool is_open = problems_.chosen() == i;
            Block& fold = page_.add(Kind::fold, fmt::format("problem-{}", i + 1), title_of(problem),
                                    {Verb::open_problem, std::to_string(i)});
            fold.is_on = is_open;
            fold.tone = is_open ? Tone::harm : Tone::plain;
            if (is_open) details(problem);
            ++i;
        }
        if (!problems_.list().empty()) {
            Block& fold =
                page_.add(Kind::fold, "summary", say_("About this run"), {Verb::open_problem});
            fold.is_on = !problems_.chosen();
            fold.tone = fold.is_on ? Tone::title : Tone::plain;
        }
        if (!problems_.chosen()) summary();
    }

private:
    using Kind = Block::Kind;

    void details(const ListedProblem& problem) {
        const Diagnosis* diagnosis = problems_.diagnosis();
        // The title and the steps say the same, unless the user has asked about one record.
        const bool is_told = problem.count + problem.records_harmed > 0 && diagnosis != nullptr &&
                             !diagnosis->cause.empty() && !diagnosis->steps.empty() &&
                             problems_.record().empty();
        if (!is_told) page_.add_text(problems_.headline(), Tone::plain, "headline");
        if (diagnosis != nullptr) {
            page_.add_text(diagnosis->cause, Tone::plain, "cause");
            steps(*diagnosis);
        }
        if (state_.is_busy)
            progress();
        else if (diagnosis != nullptr && (!diagnosis->advice.empty() || state_.was_canceled))
            fix(*diagnosis);
        if (problem.records_later > 0)
            page_.add_text(say_("After the sandbox's latest moment, this run ends your faults. "
                                "Records harmed then: {}.",
                                problem.records_later),
                           Tone::quiet, "later");
        if (!can_be_rerun(problem)) return;
        page_
            .add(Kind::button, "link", say_("All reruns and Kafka's logs"),
                 {Verb::explain, problem.question.check})
            .tone = Tone::link;
    }

    void steps(const Diagnosis& diagnosis) {
        if (diagnosis.steps.empty()) return;
        const std::optional<std::size_t> current = problems_.step_at(state_.now);
        const int decimals = decimals_for(diagnosis.steps);
        Block& list = page_.add(Kind::column, "steps");
        for (std::size_t i = 0; const Diagnosis::Step& step : diagnosis.steps) {
            Block& entry = list.add(Kind::entry, fmt::format("step-{}", i + 1), step.text,
                                    {Verb::go_to_step, std::to_string(step.event.value)});
            entry.label = seconds_text(step.time, decimals);
            entry.is_on = current == i++;
        }
    }

    void progress() {
        const std::string doing =
            problems_.diagnosis() != nullptr ? say_("Running with the fix…")
            : state_.reruns > 0 ? say_("Looking for the cause and a fix: rerun {}", state_.reruns)
                                : say_("Looking for the cause and a fix…");
        Block& card = page_.add(Kind::card, "diagnosing");
        card.add_text(doing);
        card.add(Kind::progress).label = doing;
        card.add(Kind::row).add(Kind::button, "cancelDiagnosis", say_("Cancel"),
                                {Verb::cancel_diagnosis});
    }

    void fix(const Diagnosis& diagnosis) {
        Block& card = page_.add(Kind::card, "fix");
        card.add_text(say_("Fix: ") + diagnosis.advice, Tone::title, "advice");
        card.add_text(diagnosis.result);
        card.add_text(diagnosis.cost, Tone::quiet, "cost");
        if (diagnosis.fix) {
            Block& buttons = card.add(Kind::row);
            buttons.add(Kind::button, "applyFix", say_("Apply and replay"), {Verb::apply_fix})
                .tone = Tone::primary;
            buttons.add(Kind::button, "compareFix", say_("Side by side"), {Verb::compare_fix});
        } else if (state_.was_canceled) {
            card.add(Kind::row).add(Kind::button, "findFix", say_("Look for a fix"),
                                    {Verb::find_fix});
        }
        card.add_text(diagnosis.caveats, Tone::quiet);
        if (!problems_.recording()->was_served())
            card.add(Kind::button, "searchFaults", say_("Search for other failures"),
                     {Verb::open_search})
                .tone = Tone::link;
    }

    void summary() {
        const Recording& run = *problems_.recording();
        const std::string& language = say_.language();
        if (run.report().verdict != RunVerdict::as_expected)
            page_.add_text(to_line(run.report(), language), Tone::title);
        else if (problems_.list().empty())
            page_.add_text(say_("No problems in this run"), Tone::good);
        if (!run.report().accepting.empty())
            page_.add_text(accepting_text(run.report().accepting, language), Tone::quiet);
        if (state_.is_original) page_.add_text(run.scenario().summary.in(language));
        for (const std::string& line : problems_.account(language))
            page_.add_text(line, Tone::quiet);
        // Whether it was luck or the configuration.
        for (const GuaranteeRow& row : run.report().guarantees)
            if (problems_.list().empty() && !run.report().faults.empty())
                page_.add_text(
                    row.title() + " " + guarantee_text(row, run.report().account, language),
                    Tone::quiet);
        offer("playRun", msg("Play from the start"), Verb::play_from_start);
        if (run.was_served()) return;
        offer("searchOthers", msg("Search for other failures"), Verb::open_search);
        offer("keepRunning", msg("Keep the cluster running"), Verb::prolong);
    }

    void offer(std::string_view id, const Translatable& text, Verb verb) {
        page_.add(Kind::row).add(Kind::button, id, say_(text), {verb});
    }

    Block& page_;
    const Problems& problems_;
    const ProblemsState& state_;
    const Speech& say_;
};

}  // namespace

Block problems_page(const Recording& run, const Problems* problems, const ProblemsState& state,
                    const Speech& say) {
    Block page;
    if (problems == nullptr) {
        page.add_text(say(state.is_busy       ? msg("Looking for problems…")
                          : is_truncated(run) ? truncated_notice
                                              : msg("Problems are listed when the run has ended.")),
                      Tone::quiet);
        return page;
    }
    if (is_stand_in(run.scenario())) {
        page.add_text(say("Nothing has run yet. Correct the mistake in the text."), Tone::quiet);
        return page;
    }
    ASSERT(problems->recording().get() == &run, "the problems are those of the run that is shown");
    page.value =
        fmt::format("{} {} {}", run.hash(), problems->chosen().value_or(problems->list().size()),
                    problems->record());
    ProblemsWriter(page, *problems, state, say).write();
    return page;
}

}  // namespace brokerscope::sim::ui
