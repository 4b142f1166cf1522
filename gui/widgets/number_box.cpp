#include "gui/widgets/number_box.h"

namespace brokerscope::gui {

namespace {

constexpr int number_max = 1'000'000;
/// The lowest value stands for "nothing said".
constexpr int nothing = -number_max - 1;

}  // namespace

NumberBox::NumberBox(QWidget* parent) : QSpinBox(parent) {
    setRange(nothing, number_max);
    setButtonSymbols(NoButtons);  // too small for a finger; whoever shows it has larger ones
    forget();
}

std::optional<std::int64_t> NumberBox::said() {
    interpretText();
    if (value() == nothing) return std::nullopt;
    return value();
}

void NumberBox::stepBy(int steps) {
    if (value() == nothing)
        setValue(0);
    else if (value() + steps > nothing)
        QSpinBox::stepBy(steps);
}

QString NumberBox::textFromValue(int value) const {
    return value == nothing ? QString() : QSpinBox::textFromValue(value);
}

int NumberBox::valueFromText(const QString& text) const {
    return text.isEmpty() ? nothing : QSpinBox::valueFromText(text);
}

QValidator::State NumberBox::validate(QString& text, int& at) const {
    return text.isEmpty() ? QValidator::Acceptable : QSpinBox::validate(text, at);
}

}  // namespace brokerscope::gui
