#pragma once
// Items from left to right, in as many lines as they need. Those of a line stand on its bottom.

#include <QLayout>

#include <algorithm>

namespace brokerscope::gui {

class FlowLayout : public QLayout {
public:
    explicit FlowLayout(QSize gaps) : gaps_(gaps) {}
    ~FlowLayout() override { qDeleteAll(items_); }

    void addItem(QLayoutItem* item) override { items_ << item; }
    int count() const override { return static_cast<int>(items_.size()); }
    QLayoutItem* itemAt(int index) const override { return items_.value(index); }
    QLayoutItem* takeAt(int index) override {
        return index < count() ? items_.takeAt(index) : nullptr;
    }
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override { return flow({0, 0, width, 0}, false); }
    QSize sizeHint() const override { return {0, heightForWidth(geometry().width())}; }
    QSize minimumSize() const override { return {0, 0}; }
    void setGeometry(const QRect& rect) override {
        QLayout::setGeometry(rect);
        flow(rect, true);
    }

private:
    /// Returns the height.
    int flow(QRect area, bool moves) const {
        area -= contentsMargins();
        int bottom = area.y() - gaps_.height();
        for (qsizetype first = 0, end = 0; first < items_.size(); first = end) {
            int height = 0;
            for (int right = 0; end < items_.size(); ++end, right += gaps_.width()) {
                const QSize size = items_[end]->sizeHint();
                right += size.width();
                if (right > area.width() && end > first) break;
                height = std::max(height, size.height());
            }
            bottom += gaps_.height() + height;
            for (int x = area.x(); moves && first < end; ++first) {
                const QSize size = items_[first]->sizeHint().boundedTo({area.width(), height});
                items_[first]->setGeometry({{x, bottom - size.height()}, size});
                x += size.width() + gaps_.width();
            }
        }
        return std::max(bottom - area.y(), 0);
    }

    QList<QLayoutItem*> items_;
    QSize gaps_;
};

}  // namespace brokerscope::gui
