#pragma once
// Where the number that a question asks for is typed: empty until something was said, so that a key
// too many is no answer.

#include <QSpinBox>

#include <cstdint>
#include <optional>

namespace brokerscope::gui {

class NumberBox : public QSpinBox {
    Q_OBJECT
public:
    explicit NumberBox(QWidget* parent = nullptr);

    /// What stands in the box; nothing while it is empty.
    std::optional<std::int64_t> said();
    void forget() { setValue(minimum()); }
    void stepBy(int steps) override;

protected:
    QString textFromValue(int value) const override;
    int valueFromText(const QString& text) const override;
    QValidator::State validate(QString& text, int& at) const override;
};

}  // namespace brokerscope::gui
