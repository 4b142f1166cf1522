#pragma once
// A script does to the window what a person does, and looks: for tests, pictures and guides.
// Its commands are in docs/guides/gui.md. Time passes by frames of a sixtieth of a second.

#include "gui/app/simulated_input.h"

#include <QImage>
#include <QPoint>
#include <QString>

#include <optional>

class QWidget;

namespace brokerscope::gui {

class MainWindow;

/// The window with its open menus and dialogs over it.
QImage pictureOf(QWidget& window, double scale = 1);

class Script {
public:
    explicit Script(MainWindow& window);

    /// Empty, or the first line that could not be done: `FILE:3: there is no node:broker-9`.
    QString run(const QString& text, const QString& file);
    /// One line. Empty, or why it could not be done.
    QString step(const QString& line);
    /// The window was told to end.
    bool ended() const { return ended_; }

private:
    struct Target {
        QWidget* widget = nullptr;
        QPoint at;
    };
    std::optional<Target> find(const QString& name);
    std::optional<Target> findRow(const QString& name);
    std::optional<Target> findTab(const QString& name);
    QString pointing(const QString& verb, const QString& rest);
    QString menu(const QString& target, const QString& act);
    QString choose(const QString& entry);
    QString drag(const QString& target, const QString& to);
    QString going(const QString& verb, const QString& rest);
    QString waiting(const QString& what);
    QString looking(const QString& verb, const QString& rest);
    bool onScreen(const QString& text);
    /// Handles what is there to be handled; waits for the worker.
    void settle();
    void frames(double seconds);

    MainWindow& window_;
    SimulatedInput input_;
    bool ended_ = false;
};

}  // namespace brokerscope::gui
