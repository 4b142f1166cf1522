#include "gui/lesson/setting_boxes.h"

#include "gui/engine/text.h"
#include "gui/widgets/choice_box.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/style.h"
#include "sim/lessons/play/setting_names.h"

#include <QGridLayout>
#include <QLabel>

#include <algorithm>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

SettingBoxes::SettingBoxes(QWidget* parent) : QWidget(parent), rows_(new QGridLayout(this)) {
    rows_->setContentsMargins(0, 0, 0, 0);
    rows_->setHorizontalSpacing(grid);
    rows_->setVerticalSpacing(2);
}

/// As many beside each other as leave room for the challenge's text.
void SettingBoxes::arrange() {
    int widest = 1;
    int all = 0;
    for (std::size_t i = 0; i < boxes_.size(); ++i) {
        names_[i]->ensurePolished();
        boxes_[i]->ensurePolished();
        const int pair = names_[i]->sizeHint().width() + boxes_[i]->sizeHint().width() + 2 * grid;
        widest = std::max(widest, pair);
        all += pair;
    }
    const int count = std::max(static_cast<int>(boxes_.size()), 1);
    const int panel = parentWidget() == nullptr ? all : parentWidget()->width();
    // In one line they may take a little more.
    const int columns = all <= panel * 3 / 4 ? count : std::clamp(panel / 2 / widest, 1, count);
    while (QLayoutItem* old = rows_->takeAt(0)) delete old;
    for (int i = 0; i < static_cast<int>(boxes_.size()); ++i) {
        const auto at = static_cast<std::size_t>(i);
        rows_->addWidget(names_[at], i / columns, 2 * (i % columns));
        rows_->addWidget(boxes_[at], i / columns, 2 * (i % columns) + 1, Qt::AlignLeft);
    }
    for (int i = 0; i <= 2 * static_cast<int>(boxes_.size()); ++i)
        rows_->setColumnStretch(i, i == 2 * columns ? 1 : 0);
}

void SettingBoxes::show(const std::vector<sim::lesson::SettingChoice>& settings,
                        const std::vector<std::string>& chosen, int most) {
    setVisible(!settings.empty());
    const bool others = !std::ranges::equal(
        settings, settings_, [](const auto& a, const auto& b) { return a.path == b.path; });
    if (others) {
        settings_ = settings;
        for (QLabel* old : names_) old->deleteLater();
        for (ChoiceBox* old : boxes_) old->deleteLater();
        names_.clear();
        boxes_.clear();
        for (const sim::lesson::SettingChoice& setting : settings) {
            auto* name = plainLabel(this, toQt(sim::lesson::setting_name(setting.path)));
            auto* box = new ChoiceBox(this);
            box->setObjectName(u"set:"_s + name->text().section(u' ', -1));
            box->setAccessibleName(name->text());
            for (const std::string& value : setting.values) box->addItem(toQt(value));
            connect(box, &QComboBox::activated, this, [this, box] { choose(*box); });
            names_.push_back(name);
            boxes_.push_back(box);
        }
    }
    arrange();
    for (std::size_t i = 0; i < boxes_.size(); ++i) {
        int present = 0;
        for (std::size_t value = 0; value < settings_[i].values.size(); ++value)
            if (std::ranges::find(chosen, settings_[i].path + "=" + settings_[i].values[value]) !=
                chosen.end())
                present = static_cast<int>(value);
        boxes_[i]->setCurrentIndex(present);
        boxes_[i]->setEnabled(most == 1 || present > 0 || std::ssize(chosen) < most);
    }
    only_one_ = most == 1;
}

/// Where one may be changed, another choice takes the first one back.
void SettingBoxes::choose(const ChoiceBox& box) {
    if (only_one_ && box.currentIndex() > 0)
        for (ChoiceBox* other : boxes_)
            if (other != &box) other->setCurrentIndex(0);
    Q_EMIT changed();
}

std::vector<std::string> SettingBoxes::chosen() const {
    std::vector<std::string> sets;
    for (std::size_t i = 0; i < boxes_.size(); ++i)
        if (const int value = boxes_[i]->currentIndex(); value > 0)
            sets.push_back(settings_[i].path + "=" +
                           settings_[i].values[static_cast<std::size_t>(value)]);
    return sets;
}

}  // namespace brokerscope::gui
