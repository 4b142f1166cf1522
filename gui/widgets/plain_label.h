#pragma once
// A label for words that others chose: a client.id, a title, a file's name. QLabel by itself takes
// what looks like HTML for HTML.

#include <QLabel>

namespace brokerscope::gui {

/// `parent` owns it.
inline QLabel* plainLabel(QWidget* parent, const QString& text = {}) {
    auto* label = new QLabel(parent);
    label->setTextFormat(Qt::PlainText);
    label->setText(text);
    return label;
}

}  // namespace brokerscope::gui
