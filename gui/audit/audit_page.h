#pragma once
// The Audit page: configuration files in, the report of `brokerscope audit` out.

#include "gui/engine/workspace.h"
#include "sim/audit/on_screen.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QPlainTextEdit;
class QProgressBar;
class QPushButton;
class QTabWidget;

namespace brokerscope::gui {

class AuditPage : public QWidget {
    Q_OBJECT
public:
    explicit AuditPage(Workspace& workspace, QWidget* parent = nullptr);

    void addFiles(const QStringList& paths);

Q_SIGNALS:
    void watchWanted(const sim::audit::Replay& replay);
    void told(const QString& what);

private:
    QWidget* makeInputs();
    QWidget* makeResults();
    QPlainTextEdit* addEditor(const QString& name, const QString& text);
    void chooseFiles();
    void paste();
    void run();
    void cancel();
    void saveReport();
    void showResult(std::expected<sim::audit::Scan, std::string> scan);
    void refresh();

    Workspace& workspace_;
    QLabel* title_ = nullptr;
    QLabel* lead_ = nullptr;
    QTabWidget* files_ = nullptr;
    QComboBox* faults_ = nullptr;
    QComboBox* client_ = nullptr;
    QComboBox* watch_ = nullptr;
    QProgressBar* progress_ = nullptr;
    QPlainTextEdit* report_ = nullptr;
    QPushButton *add_ = nullptr, *paste_ = nullptr, *run_ = nullptr, *save_ = nullptr;
    std::optional<sim::audit::Scan> scan_;
    std::vector<sim::audit::Replay> replays_;
    JobId job_ = 0;
};

}  // namespace brokerscope::gui
