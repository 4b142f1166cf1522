// Every text of the frame can be read: it is measured in the picture, whatever rule coloured it.

#include "sim/picture/scene/drawing/sketch.h"
#include "tests/gui/support/scripted_window.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QLabel>

#include <algorithm>
#include <map>

namespace brokerscope::tests {

namespace {

constexpr int scale = 2;  // strokes are at least a pixel wide then

/// What stands out most from the commonest colour of a place.
double contrast_in(const QImage& picture, QRect place) {
    constexpr int frame = 3;  // borders are no text
    place = QRect(place.topLeft() * scale, place.size() * scale);
    place = place.adjusted(frame * scale, frame, -frame * scale, -frame) & picture.rect();
    std::map<QRgb, int> colours;
    for (int y = place.top(); y <= place.bottom(); ++y) {
        const auto* line = reinterpret_cast<const QRgb*>(picture.constScanLine(y));
        for (int x = place.left(), from = x; x <= place.right(); ++x)
            if (x == place.right() || line[x + 1] != line[x]) {
                colours[line[x]] += x + 1 - from;
                from = x + 1;
            }
    }
    if (colours.empty()) return 21;
    const auto colour = [](QRgb rgb) {
        return sim::scene::Colour{static_cast<std::uint8_t>(qRed(rgb)),
                                  static_cast<std::uint8_t>(qGreen(rgb)),
                                  static_cast<std::uint8_t>(qBlue(rgb))};
    };
    const QRgb ground = std::ranges::max_element(colours, {}, [](const auto& entry) {
                            return entry.second;
                        })->first;
    double most = 1;
    for (const auto& [rgb, count] : colours)
        most = std::max(most, sim::scene::contrast(colour(rgb), colour(ground)));
    return most;
}

class Contrast : public testing::Test, protected ScriptedWindow {
protected:
    void every_text_stands_out(const std::string& where) {
        const QImage picture = gui::pictureOf(window, scale);
        int texts = 0;
        const auto look_at = [&](QWidget& widget, QRect place, const QString& text) {
            if (text.isEmpty() || !widget.isVisible() || !widget.isEnabled()) return;
            place.moveTopLeft(widget.mapTo(&window, place.topLeft()));
            if (!window.rect().contains(place)) return;  // scrolled away
            ++texts;
            EXPECT_GE(contrast_in(picture, place), 4.5) << where << ": " << qPrintable(text);
        };
        for (QLabel* label : window.findChildren<QLabel*>())
            look_at(*label, label->rect(), label->text());
        for (QAbstractButton* button : window.findChildren<QAbstractButton*>())
            look_at(*button, button->rect(), button->text());
        for (QAbstractItemView* view : window.findChildren<QAbstractItemView*>()) {
            const QAbstractItemModel& model = *view->model();
            for (int row = 0; row < std::min(model.rowCount(), 8); ++row)
                for (int column = 0; column < model.columnCount(); ++column) {
                    const QModelIndex index = model.index(row, column);
                    const QRect place = view->visualRect(index);
                    if (view->viewport()->rect().contains(place))
                        look_at(*view->viewport(), place, index.data().toString());
                }
        }
        EXPECT_GT(texts, 5) << where;
    }
};

TEST_F(Contrast, every_text_of_the_frame_can_be_read_in_each_theme) {
    const auto in_each_theme = [&](const std::string& what) {
        for (const std::string theme : {"light", "dark", "projector"}) {
            workspace.setTheme(theme);
            line(QStringLiteral("wait idle"));
            every_text_stands_out(theme + ", " + what);
        }
    };
    window.navigation().showStartPage();
    in_each_theme("doors");
    lines({"open dup-lost-response", "seek 20ms", "click node:broker-1", "key V", "key E"});
    in_each_theme("world");
    lines({"key V", "key E", "lesson once-or-twice", "key PgDown", "key PgDown"});
    in_each_theme("lesson");
}

}  // namespace
}  // namespace brokerscope::tests
