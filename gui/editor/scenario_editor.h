#pragma once
// Qt's plain text editor for a scenario: line numbers, colors, completion, and errors at their
// lines.

#include "gui/engine/workspace.h"
#include "sim/screen/document/run_document.h"

#include <QPlainTextEdit>

class QCompleter;
class QStandardItemModel;
class QSyntaxHighlighter;

namespace brokerscope::gui {

class ScenarioEditor : public QPlainTextEdit {
    Q_OBJECT
public:
    explicit ScenarioEditor(Workspace& workspace, QWidget* parent = nullptr);

    /// Replaces only what differs, so that the cursor, the view and the editor's undo stay useful.
    void showText(const QString& text);
    /// Unlike `toPlainText`, with its no-break spaces.
    QString text() const;
    void showErrors(const std::vector<sim::DocumentError>& errors);
    void goTo(int line, int column);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void retheme();
    void paintNumbers();
    void offerCompletions(bool is_asked);
    void complete(const QModelIndex& choice);

    Workspace& workspace_;
    QWidget* numbers_;
    QSyntaxHighlighter* colors_;
    QStandardItemModel* choices_;
    QCompleter* completer_;
    int typed_ = 0;  ///< the characters that a choice replaces
};

}  // namespace brokerscope::gui
