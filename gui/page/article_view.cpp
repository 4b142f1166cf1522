#include "gui/page/article_view.h"

#include "core/base/assert.h"
#include "gui/page/page_style.h"
#include "gui/widgets/style.h"

#include <algorithm>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

ArticleView::ArticleView(const std::function<void(const ui::Action&)>& ask, QWidget* parent)
    : QTextBrowser(parent) {
    setOpenLinks(false);
    connect(this, &QTextBrowser::anchorClicked, this,
            [this, ask](const QUrl& link) { ask(links_.at(link.path().toUInt())); });
}

void ArticleView::display(const std::vector<ui::Block>& parts, const sim::scene::Theme& theme) {
    links_.clear();
    QString html;
    for (const ui::Block& part : parts) {
        if (part.kind == ui::Block::Kind::table) {
            html += htmlOf(part.table, theme);
            continue;
        }
        ASSERT(part.kind == ui::Block::Kind::text, "an article has only texts and tables");
        html += u"<p style='margin:%1px 0 4px 0'>%2 %3</p>"_s.arg(
            part.tone == ui::Tone::title ? u"12"_s : u"4"_s,
            styledText(part.label, ui::Tone::title, theme),
            styledText(part.text, part.tone, theme));
    }
    // Setting the same text again would lose the scroll position and the selection.
    if (std::exchange(html_, html) != html) setHtml(html);
}

QString ArticleView::htmlOf(const ui::Table& table, const sim::scene::Theme& theme) {
    constexpr qsizetype unbroken_max = 16;  // a time or a count reads badly on two lines
    QString html = u"<table cellspacing='0' cellpadding='4'>"_s;
    if (!table.columns.front().title.empty()) {
        html += u"<tr>"_s;
        for (const ui::Table::Column& column : table.columns)
            html += u"<td style='padding-top:12px; white-space:nowrap'>%1</td>"_s.arg(
                styledText(column.title, ui::Tone::title, theme));
        html += u"</tr>"_s;
    }
    for (std::size_t i = 0; i < table.size; ++i) {
        ui::Row row = table.row(i);
        if (row.action.verb != ui::Verb::none) row.cells.front().action = row.action;
        html += u"<tr>"_s;
        for (const ui::Cell& cell : row.cells) {
            QString text = styledText(cell.text, cell.tone, theme);
            if (cell.action.verb != ui::Verb::none) {
                text = u"<a href='link:%1' style='color:%2'>%3</a>"_s.arg(
                    QString::number(links_.size()), accentOf(theme).name(), text);
                links_.push_back(cell.action);
            }
            html += u"<td style='white-space:%1'>%2</td>"_s.arg(
                toQt(cell.text).size() <= unbroken_max ? u"nowrap"_s : u"normal"_s, text);
        }
        html += u"</tr>"_s;
    }
    return html + u"</table>"_s;
}

}  // namespace brokerscope::gui
