#include "sim/screen/problems/postmortem.h"

#include "core/base/assert.h"
#include "core/base/shell_word.h"
#include "sim/explain/recorded.h"
#include "sim/explain/rerun/trial.h"
#include "sim/explain/text/words.h"
#include "sim/picture/export/page.h"
#include "sim/picture/scene/camera.h"
#include "sim/picture/scene/sentences/event_sentence.h"
#include "sim/picture/stage/stage.h"
#include "sim/run/guests/acts_from_outside.h"
#include "sim/screen/problems/problems.h"
#include "sim/search/sweep/shrink.h"
#include "sim/tell/report/account_text.h"

#include <functional>

namespace brokerscope::sim {

namespace {

void add_impact(const Explanation& explanation, const Report& report, const Speech& say,
                StillPage& page) {
    constexpr std::size_t lines_max = 20;
    std::vector<std::string> items =
        account_lines(report.account, report.effects, say.language(), lines_max);
    // The account does not show every harm: a slow record is still delivered once.
    const PlainAnswer& answer = explanation.answer;
    if (!explanation.check.empty())
        items.insert(items.begin(), answer.impact.empty() ? answer.headline : answer.impact);
    for (const GuaranteeRow& row : report.guarantees)
        if (row.is_worth_showing())
            items.push_back(row.title() + " " +
                            guarantee_text(row, report.account, say.language()));
    for (const HarmGroup& group : explanation.groups)
        if (group.is_distinct) items.push_back(group.sentence);
    if (!items.empty()) page.heading(2, say("Impact"));
    page.list(items);
}

void add_tested_fixes(const Explanation& explanation, const Speech& say, StillPage& page) {
    const PlainAnswer& answer = explanation.answer;
    if (answer.advice.empty()) return;
    page.heading(2, say("Fix"));
    for (const std::string* part : {&answer.advice, &answer.result, &answer.cost, &answer.caveats})
        page.paragraph(*part);
    if (explanation.reruns.size() < 2) return;
    StillPage::Table rows{{say("Rerun"), explanation.measure, say("Delivered"), say("Note")}};
    for (const RerunRow& row : explanation.reruns)
        rows.push_back(
            {row.label, row.harm_text, say("{} of {}", row.delivered, row.total), row.note});
    page.table(rows);
}

void add_cause(const Explanation& explanation, const Speech& say, StillPage& page) {
    const std::string& cause = explanation.answer.cause;
    if (!cause.empty()) page.heading(2, say("Cause"));
    page.paragraph(cause);
    std::vector<std::string> reasons;
    for (const FaultTrial& fault : explanation.faults) {
        const Translatable pattern = fault.role == "needed"
                                         ? msg("Needed fault: {}.")
                                         : msg("One of the faults that cause it: {}.");
        if (fault.main_cause) reasons.push_back(say(pattern, fault.description));
    }
    for (const Sentence& reason : explanation.why)
        if (reason.text != cause) reasons.push_back(reason.text);
    page.list(reasons);
}

void add_replay(const ExplainedIncident& incident, const Speech& say, StillPage& page) {
    const Recording& run = *incident.recording;
    const scenario::Scenario whole = with_acts(run.scenario());
    page.heading(2, say("Scenario"));
    // What was done on the screen counts as faults of the scenario.
    page.code("yaml", run.edits().empty() || run.was_served() ? to_short_yaml(whole) : run.save());
    if (!incident.replay.empty()) {
        page.paragraph(say("To replay the run:"));
        page.code("sh", incident.replay);
    } else if (!run.was_served()) {
        const std::string file = whole.id + ".yaml";
        page.paragraph(say("To replay the run, save the scenario as {}:", file));
        page.code("sh",
                  fmt::format("brokerscope run {} --seed {}", core::shell_word(file), whole.seed));
    }
}

std::string postmortem_title(const Explanation& explanation) {
    return explanation.title.empty() ? explanation.scenario : explanation.title;
}

/// The first lines are the whole answer, for those who read no further.
void write_postmortem(const ExplainedIncident& incident, const Speech& say, StillPage& page,
                      const std::function<void()>& add_timeline) {
    const Explanation& explanation = incident.explanation;
    const PlainAnswer& answer = explanation.answer;
    page.heading(1, postmortem_title(explanation));
    page.strong(answer.headline);
    page.paragraph(answer.cause);
    if (!answer.advice.empty()) page.paragraph(say("Fix: {}", explanation.fix));
    add_impact(explanation, incident.recording->report(), say, page);
    if (!answer.steps.empty()) page.heading(2, say("Timeline"));
    add_timeline();
    add_cause(explanation, say, page);
    add_tested_fixes(explanation, say, page);
    add_replay(incident, say, page);
}

/// As the Problems panel shows the first problem.
stage::Options staging_of(const ExplainedIncident& incident, const std::string& language) {
    Problems problems(incident.recording, list_problems(*incident.recording, language));
    if (problems.list().empty()) return {.program = incident.recording->program()};
    problems.choose(0);
    problems.set_diagnosis({incident.explanation.answer, incident.explanation.records});
    return problems.staging();
}

}  // namespace

ExplainedIncident incident_of(const std::shared_ptr<const Recording>& run,
                              const std::string& language) {
    auto explained = explain(*run, {.language = language}, reruns_of(*run));
    ASSERT(explained.has_value(), "only a question about a check or a record can fail");
    return {run, *std::move(explained)};
}

std::string postmortem_markdown(const ExplainedIncident& incident, std::string_view language) {
    const Speech say(language);
    MarkdownPage page(language);
    write_postmortem(incident, say, page, [&] {
        StillPage::Table rows{{say("Time"), say("What happened")}};
        for (const PlainAnswer::Step& step : incident.explanation.answer.steps)
            rows.push_back({narrative::step_time(step.time), step.text});
        page.table(rows);
    });
    return page.text();
}

std::string postmortem_html(const ExplainedIncident& incident, std::string_view language,
                            const scene::Theme& theme) {
    const Speech say(language);
    const Recording& run = *incident.recording;
    HtmlPage page(postmortem_title(incident.explanation), language, theme);
    scene::Camera camera(run.scenario(), run.store(), run.index(), run.flights(), run.harms());
    const stage::Options staging = staging_of(incident, say.language());
    const auto add_picture = [&](const std::string& caption, const scene::Moment& moment) {
        page.strong(caption);
        page.picture(
            {}, caption,
            stage::draw(moment, {.theme = theme, .language = language, .size = {1120, 560}},
                        staging));
    };
    write_postmortem(incident, say, page, [&] {
        const std::vector<PlainAnswer::Step>& steps = incident.explanation.answer.steps;
        TraceReader reader(run.store());
        for (std::size_t i = 0; i < steps.size(); ++i) {
            const std::size_t place = reader.lower_bound(steps[i].event);
            // A fault such as a shutdown takes a moment to show.
            const core::Instant shown = steps[i].time + core::milliseconds(200);
            const bool waits =
                std::holds_alternative<trace::FaultFired>(reader.at(place).payload) &&
                i + 1 < steps.size() && steps[i + 1].time > shown;
            add_picture(say("{}: {}", narrative::step_time(steps[i].time), steps[i].text),
                        waits ? camera.at(shown) : camera.behind(place + 1, steps[i].time));
        }
        // A run without harm has no steps, but its faults are still worth seeing.
        std::size_t room = steps.empty() ? PlainAnswer::steps_max : 0;
        for (std::size_t place = 0; room > 0 && place < reader.size(); ++place) {
            const trace::Event event = reader.at(place);
            if (!std::holds_alternative<trace::FaultFired>(event.payload)) continue;
            --room;
            add_picture(say("{}: {}", narrative::step_time(event.time),
                            scene::sentence_of(event, {run.names(), run.index(), language})),
                        camera.at(event.time));
        }
        add_picture(say("At the end of the run"), camera.at(run.end()));
    });
    return page.text();
}

}  // namespace brokerscope::sim
