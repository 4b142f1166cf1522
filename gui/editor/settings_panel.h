#pragma once
// The open document's settings as a form. A change goes into its text, and reruns it.

#include "gui/editor/editing.h"
#include "sim/screen/document/settings_form.h"

#include <QWidget>

#include <array>

class QBoxLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;

namespace brokerscope::gui {

class SettingsPanel : public QWidget {
    Q_OBJECT
public:
    SettingsPanel(Workspace& workspace, Editing& editing, QWidget* parent = nullptr);

protected:
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void retranslate();
    void fill();
    void addSection(QBoxLayout& column, const sim::SettingSection& section);
    QWidget* editorOf(const sim::SettingField& field);
    void change(const std::string& setting);
    void take(const std::expected<sim::RunDocument, std::string>& wanted, const std::string& name);

    Workspace& workspace_;
    Editing& editing_;
    QLineEdit* filter_;
    QScrollArea* scroll_;
    QLabel* refusal_;
    QLineEdit* name_;
    std::array<QPushButton*, 3> adders_{};  ///< in the order of `sim::NewPart`
    QStringList shown_;                     ///< all that the form was made from
};

}  // namespace brokerscope::gui
