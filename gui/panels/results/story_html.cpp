#include "gui/panels/results/story_html.h"

#include "gui/engine/text.h"
#include "gui/widgets/format.h"
#include "gui/widgets/style.h"
#include "sim/explain/text/titles.h"

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

class Html {
public:
    Html(const sim::scene::Theme& theme, std::string_view language)
        : theme_(theme), language_(language) {}

    void heading(Translatable title) {
        text_ += u"<p style='margin:12px 0 4px 0'><b>%1</b></p>"_s.arg(toQt(title.in(language_)));
    }
    void headline(const std::string& text) {
        if (text.empty()) return;
        text_ += u"<p style='margin:0 0 8px 0; font-size:%1px'><b>%2</b></p>"_s
                     .arg(static_cast<int>(theme_.text))
                     .arg(toQt(text).toHtmlEscaped());
    }
    void paragraph(const std::string& text) {
        text_ += u"<p style='margin:2px 0'>%1</p>"_s.arg(toQt(text).toHtmlEscaped());
    }
    void labeled(Translatable label, const std::string& text) {
        if (text.empty()) return;
        text_ += u"<p style='margin:4px 0'><b>%1</b> %2</p>"_s.arg(toQt(label.in(language_)),
                                                                   toQt(text).toHtmlEscaped());
    }
    void reruns(const sim::Explanation& explanation) {
        namespace title = sim::narrative::title;
        const QString row =
            u"<tr><td>%1</td><td style='white-space:nowrap'>&nbsp;%2</td>"
            u"<td style='white-space:nowrap'>&nbsp;%3</td></tr>"_s;
        text_ += u"<table cellspacing='0' cellpadding='2' style='margin-top:12px'>"_s;
        text_ += row.arg(u"<b>%1</b>"_s.arg(toQt(title::reruns.in(language_))),
                         toQt(explanation.measure), toQt(title::delivered.in(language_)));
        for (const sim::RerunRow& one : explanation.reruns)
            text_ += row.arg(
                toQt(one.label + (one.note.empty() ? "" : " (" + one.note + ")")).toHtmlEscaped(),
                toQt(one.harm_text), u"%1/%2"_s.arg(one.delivered).arg(one.total));
        text_ += u"</table>"_s;
    }
    /// Sentences as rows: when, and what. Needed faults and decisive steps have a mark.
    void sentences(const std::vector<sim::Sentence>& all) {
        if (all.empty()) return;
        text_ += u"<table cellspacing='0' cellpadding='2'>"_s;
        for (const sim::Sentence& sentence : all) {
            QString when;
            if (sentence.time && !sentence.events.empty())
                when = u"<a href='event:%1'>%2</a>"_s.arg(sentence.events.back().value)
                           .arg(timeText(*sentence.time));
            text_ +=
                u"<tr><td style='color:%1'>%2</td><td style='white-space:nowrap'>%3&nbsp;"
                u"</td><td>%4</td></tr>"_s.arg(colourOf(theme_.violation).name(),
                                               sentence.on_chain ? u"●&nbsp;"_s : u"&nbsp;"_s, when,
                                               toQt(sentence.text).toHtmlEscaped());
        }
        text_ += u"</table>"_s;
    }
    void logs(const std::vector<sim::LogLine>& lines) {
        for (const sim::LogLine& line : lines) {
            QString text = u"%1 %2 %3"_s.arg(toQt(line.level), toQt(line.node), toQt(line.text))
                               .toHtmlEscaped();
            if (line.repeats > 0) text += u" ×%1"_s.arg(line.repeats + 1);
            text_ +=
                u"<p style='margin:2px 0'><a href='event:%1'>%2</a>&nbsp; <code>%3</code></p>"_s
                    .arg(line.event.value)
                    .arg(timeText(line.time), text);
        }
    }
    void metrics(const std::vector<sim::MetricMove>& moves) {
        text_ += u"<table cellspacing='0' cellpadding='2'>"_s;
        for (const sim::MetricMove& move : moves)
            text_ += u"<tr><td>%1</td><td><code>%2</code></td><td>%3 → %4 → %5</td></tr>"_s.arg(
                toQt(move.node).toHtmlEscaped(), toQt(move.name).toHtmlEscaped(),
                QString::number(move.before), QString::number(move.highest),
                QString::number(move.after));
        text_ += u"</table>"_s;
    }
    QString text() const { return text_; }

private:
    const sim::scene::Theme& theme_;
    std::string_view language_;
    QString text_;
};

}  // namespace

QString storyHtml(const sim::Explanation& explanation, const sim::scene::Theme& theme,
                  std::string_view language) {
    namespace title = sim::narrative::title;
    Html html(theme, language);
    html.headline(explanation.answer.headline);
    if (!explanation.account.empty()) html.paragraph(explanation.account);
    html.labeled(title::cause, explanation.cause);
    html.labeled(title::fix, explanation.fix);
    if (!explanation.story.empty()) html.heading(title::story);
    html.sentences(explanation.story);
    if (explanation.reruns.size() > 1) html.reruns(explanation);
    if (!explanation.why.empty()) {
        html.heading(title::why);
        html.sentences(explanation.why);
    }
    if (explanation.groups.size() > 1) {
        html.heading(title::groups);
        for (const sim::HarmGroup& group : explanation.groups) html.paragraph(group.text);
    }
    if (!explanation.logs.empty() || !explanation.logs_note.empty()) {
        html.heading(title::logs);
        html.logs(explanation.logs);
        html.sentences(explanation.logs_note);
    }
    if (!explanation.metrics.empty()) {
        html.heading(title::metrics);
        html.metrics(explanation.metrics);
    }
    return html.text();
}

}  // namespace brokerscope::gui
