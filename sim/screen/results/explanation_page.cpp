#include "sim/screen/results/explanation_page.h"

#include "sim/explain/recorded.h"
#include "sim/explain/rerun/trial.h"
#include "sim/explain/text/titles.h"
#include "sim/language/speech.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/scenario/load.h"
#include "sim/screen/files/opening.h"
#include "sim/session/library.h"
#include "sim/tell/report/report_text.h"

namespace brokerscope::sim::ui {

namespace {

namespace heading = narrative::title;

/// Writes an article, and leaves out a section that would be empty.
class Sections {
public:
    Sections(Block& article, std::string_view language) : article_(article), say_(language) {}

    void labeled(const Translatable& label, const std::string& text) {
        if (!text.empty()) article_.add(Block::Kind::text, {}, text).label = say_(label);
    }

    /// Needed faults and decisive steps have a mark.
    void sentences(const Translatable& title, const std::vector<Sentence>& all) {
        for (const Sentence& sentence : all) add_sentence(sentence);
        finish(title);
    }

    void reruns(const Explanation& explanation) {
        if (explanation.reruns.size() < 2) return;
        for (const RerunRow& rerun : explanation.reruns) {
            add_row(rerun.note.empty() ? rerun.label : rerun.label + " (" + rerun.note + ")");
            add_cell(rerun.harm_text);
            add_cell(fmt::format("{}/{}", rerun.delivered, rerun.total));
        }
        Table& table = article_.add(Block::Kind::table).table;
        table.columns = {
            {say_(heading::reruns)}, {explanation.measure}, {say_(heading::delivered)}};
        table.set_rows(std::exchange(rows_, {}));
    }

    void findings(const std::vector<HarmGroup>& groups) {
        if (groups.size() < 2) return;
        for (const HarmGroup& group : groups)
            add_row(group.text, group.is_distinct && !group.explained
                                    ? Action{Verb::explain, group.check}
                                    : Action{});
        finish(heading::groups);
    }

    void logs(const Explanation& explanation) {
        for (const LogLine& line : explanation.logs) {
            std::string text = line.level + " " + line.node + " " + line.text;
            if (line.repeats > 0) text += fmt::format(" ×{}", line.repeats + 1);
            add_row(scene::clock_text(line.time), seek_to(line.event));
            add_cell({});
            add_cell(text, Tone::code);
        }
        sentences(heading::logs, explanation.logs_note);
    }

    void metrics(const std::vector<MetricMove>& moves) {
        for (const MetricMove& move : moves) {
            add_row(move.node);
            add_cell(move.name, Tone::code);
            add_cell(fmt::format("{} → {} → {}", move.before, move.highest, move.after));
        }
        finish(heading::metrics);
    }

private:
    void add_row(std::string_view first, const Action& action = {}) {
        rows_.emplace_back().action = action;
        add_cell(first);
    }
    void add_cell(std::string_view text, Tone tone = Tone::plain) {
        rows_.back().cells.push_back({std::string(text), {}, tone});
    }
    void add_sentence(const Sentence& sentence) {
        if (sentence.time && !sentence.events.empty())
            add_row(scene::clock_text(*sentence.time), seek_to(sentence.events.back()));
        else
            add_row({});
        add_cell(sentence.on_chain ? "●" : "", Tone::harm);
        add_cell(sentence.text);
    }
    void finish(const Translatable& title) {
        if (rows_.empty()) return;
        article_.add_text(say_(title), Tone::title);
        Table& table = article_.add(Block::Kind::table).table;
        table.columns.resize(rows_.front().cells.size());
        table.set_rows(std::exchange(rows_, {}));
    }

    Block& article_;
    Speech say_;
    std::vector<Row> rows_;
};

}  // namespace

Block report_page(const Recording& run, bool shows_results, const Speech& say) {
    Block page;
    if (!shows_results || is_truncated(run)) {
        page.add_text(say(shows_results ? truncated_notice
                                        : msg("The report appears at the end of the run.")),
                      Tone::quiet);
        return page;
    }
    if (run.program() != nullptr)
        page.add_text(
            say("The program failed this trial of a crash test. The checks below see only Kafka."),
            Tone::title);
    page.add(Block::Kind::report, "report", to_text(run.report(), say.language(), false, true));
    return page;
}

Block explanation_page(const Recording& run, const std::string& check,
                       const std::vector<scenario::Scenario>& variants, const std::string& language,
                       const std::function<bool()>& go_on) {
    const auto found =
        explain(run, {.check = check, .language = language}, reruns_of(run, go_on), variants);
    Block page;
    Block& article = page.add(Block::Kind::article, "story");
    article.label = Speech(language)(msg("Explanation"));
    if (!found) {
        article.add_text(found.error());
        return page;
    }
    article.add_text(found->answer.headline, Tone::heading);
    article.add_text(found->account);
    Sections sections(article, language);
    sections.labeled(heading::cause, found->cause);
    sections.labeled(heading::fix, found->fix);
    sections.sentences(heading::story, found->story);
    sections.reruns(*found);
    sections.sentences(heading::why, found->why);
    sections.sentences(heading::prevention, found->prevention);
    sections.findings(found->groups);
    sections.logs(*found);
    sections.metrics(found->metrics);
    return page;
}

std::vector<scenario::Scenario> library_variants(const scenario::Scenario& story) {
    std::vector<scenario::Scenario> variants;
    const auto path = find_scenario(story.id);
    if (!path) return variants;
    std::vector<std::string> names{""};
    for (const scenario::VariantInfo& info : story.variants) names.push_back(info.name);
    for (const std::string& name : names) {
        if (name == story.variant) continue;
        auto loaded = scenario::load_file(*path, {.variant = name, .seed = story.seed});
        if (loaded && loaded->id == story.id) variants.push_back(std::move(*loaded));
    }
    return variants;
}

}  // namespace brokerscope::sim::ui
