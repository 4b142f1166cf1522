#pragma once
// What the scripts of earlier releases do with controls that the window no longer has. Each returns
// false if it is about something else.

#include <QString>

namespace brokerscope::gui {

class MainWindow;

bool clickRetired(MainWindow& window, const QString& target);
/// `menu TARGET setting:shop.acks=1`
bool compareWithPreset(MainWindow& window, const QString& target, const QString& entry);

}  // namespace brokerscope::gui
