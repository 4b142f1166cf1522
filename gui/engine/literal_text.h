#pragma once
// Users' text (titles, ids, names) for the places where Qt would otherwise interpret it.
// For labels, use plainLabel. For HTML, use QString::toHtmlEscaped.

#include <QString>
#include <QTextDocument>

namespace brokerscope::gui {

/// Qt renders a tooltip as HTML if it looks like HTML.
inline QString literalToolTip(const QString& text) {
    return Qt::mightBeRichText(text) ? Qt::convertFromPlainText(text, Qt::WhiteSpaceNormal) : text;
}

/// In a menu item, `&` marks a mnemonic and a tab starts the shortcut column.
inline QString literalMenuText(const QString& text) {
    return text.simplified().replace(u'&', QStringLiteral("&&"));
}

/// In a window title, `[*]` is the placeholder for the "modified" mark.
inline QString literalWindowTitle(const QString& text) {
    return text.simplified().replace(QStringLiteral("[*]"), QStringLiteral("[*][*]"));
}

}  // namespace brokerscope::gui
