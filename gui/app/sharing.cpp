#include "gui/app/sharing.h"

#include "gui/editor/editing.h"
#include "gui/engine/text.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/panels/comparison.h"
#include "gui/panels/results/problems_panel.h"
#include "gui/sandbox/sandbox_page.h"
#include "sim/lessons/publish/written_lesson.h"
#include "sim/scenario/load.h"
#include "sim/screen/inspector/inspection.h"
#include "sim/screen/problems/postmortem.h"

#include <QUrl>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

QString linkFragment(const WindowPanels& panels) {
    if (panels.sandbox() != nullptr) return panels.sandbox()->linkFragment();
    if (const auto* player = panels.lesson->player())
        return u"#lesson=%1&step=%2"_s.arg(toQt(player->lesson().id))
            .arg(player->pictured_step() + 1);
    const sim::RunDocument* document = panels.editing->document();
    std::string shown = panels.workspace.viewer().shown() + panels.workspace.inspection().shown();
    if (const sim::Problems* found = panels.problems->problems();
        found != nullptr && found->chosen())
        shown +=
            fmt::format(" problem={} about={}", found->chosen_id().value_or(0), found->record());
    shown += fmt::format(" event={} axis={}", panels.workspace.playback()->position().event.value,
                         panels.timeline->axis().halvings());
    shown += panels.bottomShown(Bottom::events)  ? " tab=events"
             : panels.sideShown(Side::inspector) ? " tab=inspector"
                                                 : "";
    QString link = u"#at=%1"_s.arg(panels.workspace.playback()->time().ns);
    const auto put = [&](const QString& key, const QString& value) {
        link += u'&' + key + u'=' + QString::fromLatin1(QUrl::toPercentEncoding(value));
    };
    put(u"shows"_s, toQt(shown));
    put(u"variant"_s, toQt(portable_variant(document, panels.workspace.recording())));
    if (panels.comparison->comparing()) {
        put(u"title"_s, panels.comparison->firstTitle());
        put(u"besideTitle"_s, panels.comparison->secondTitle());
        put(u"beside"_s, packed(panels.comparison->second()->save()));
    }
    put(u"text"_s, packed(portable_text(document, panels.workspace.recording())));
    return link;
}

std::function<std::string()> pageMaker(const WindowPanels& panels) {
    const std::string language = panels.workspace.language();
    const sim::scene::Theme* theme = &panels.workspace.theme();
    if (const auto* player = panels.lesson->player())
        return [prepared = player->shared(), words = panels.lesson->library().glossary, language,
                theme] { return sim::lesson::html_of(*prepared, words, language, *theme); };
    const auto postmortem = [language, theme](const std::shared_ptr<const sim::Recording>& run) {
        return sim::postmortem_html(sim::incident_of(run, language), language, *theme);
    };
    if (panels.sandbox() != nullptr)
        return [text = panels.sandbox()->controls().sandbox().scenario_text(), postmortem] {
            return postmortem(sim::Recording::make(scenario::load(text, "the sandbox").value()));
        };
    return [run = panels.workspace.sharedRecording(), postmortem] { return postmortem(run); };
}

}  // namespace brokerscope::gui
