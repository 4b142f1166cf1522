#include "gui/widgets/icons.h"

#include <QIconEngine>
#include <QPainter>
#include <QPainterPath>
#include <QPixmap>

#include <initializer_list>

namespace brokerscope::gui {

namespace {

// Signs are drawn on a square of 16 by 16.
struct Brushes {
    QPainter& painter;
    QColor colour;

    void stroke(std::initializer_list<QPointF> points, qreal width = 1.6) const {
        painter.setPen(QPen(colour, width, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        painter.setBrush(Qt::NoBrush);
        painter.drawPolyline(QPolygonF(points));
    }
};

void draw(Sign sign, const Brushes& b) {
    switch (sign) {
        case Sign::home:
            b.stroke({{2, 8}, {8, 2.5}, {14, 8}});
            b.stroke({{4, 7}, {4, 13.5}, {12, 13.5}, {12, 7}});
            break;
        case Sign::close:
            b.stroke({{4, 4}, {12, 12}});
            b.stroke({{12, 4}, {4, 12}});
            break;
        case Sign::search:
            b.painter.setPen(QPen(b.colour, 1.6, Qt::SolidLine, Qt::RoundCap));
            b.painter.setBrush(Qt::NoBrush);
            b.painter.drawEllipse(QPointF(7, 7), 4.5, 4.5);
            b.stroke({{10.5, 10.5}, {14, 14}});
            break;
        case Sign::menu:
            b.stroke({{2.5, 4}, {13.5, 4}});
            b.stroke({{2.5, 8}, {13.5, 8}});
            b.stroke({{2.5, 12}, {13.5, 12}});
            break;
    }
}

class SignEngine : public QIconEngine {
public:
    SignEngine(Sign sign, QColor colour) : sign_(sign), colour_(colour) {}

    void paint(QPainter* painter, const QRect& rect, QIcon::Mode mode, QIcon::State) override {
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        const qreal side = std::min(rect.width(), rect.height());
        painter->translate(rect.x() + (rect.width() - side) / 2,
                           rect.y() + (rect.height() - side) / 2);
        painter->scale(side / 16, side / 16);
        QColor colour = colour_;
        if (mode == QIcon::Disabled) colour.setAlphaF(0.35F);
        draw(sign_, {*painter, colour});
        painter->restore();
    }
    QPixmap pixmap(const QSize& size, QIcon::Mode mode, QIcon::State state) override {
        QPixmap picture(size);
        picture.fill(Qt::transparent);
        QPainter painter(&picture);
        paint(&painter, QRect(QPoint(), size), mode, state);
        return picture;
    }
    QIconEngine* clone() const override { return new SignEngine(*this); }

private:
    Sign sign_;
    QColor colour_;
};

}  // namespace

QIcon icon(Sign sign, QColor colour) { return QIcon(new SignEngine(sign, colour)); }

}  // namespace brokerscope::gui
