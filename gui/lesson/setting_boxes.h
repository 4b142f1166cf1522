#pragma once
// Settings that a challenge lets a person change: a box each, with the values on offer.

#include "gui/engine/workspace.h"
#include "sim/lessons/model/lesson.h"

#include <QWidget>

#include <string>
#include <vector>

class QGridLayout;
class QLabel;

namespace brokerscope::gui {

class ChoiceBox;

class SettingBoxes : public QWidget {
    Q_OBJECT
public:
    explicit SettingBoxes(QWidget* parent = nullptr);

    /// `chosen`: those that are otherwise than at first, as `PATH=VALUE`. Once there are `most`,
    /// the others can no more be changed.
    void show(const std::vector<sim::lesson::SettingChoice>& settings,
              const std::vector<std::string>& chosen, int most);
    /// As `PATH=VALUE`, without what is as at first.
    std::vector<std::string> chosen() const;

Q_SIGNALS:
    /// A person chose.
    void changed();

private:
    void arrange();
    void choose(const ChoiceBox& box);

    QGridLayout* rows_;
    std::vector<sim::lesson::SettingChoice> settings_;
    std::vector<QLabel*> names_;
    std::vector<ChoiceBox*> boxes_;
    bool only_one_ = false;  ///< may be changed at a time
};

}  // namespace brokerscope::gui
