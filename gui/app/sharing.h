#pragma once
// What the window shows, in forms that can be passed on.

#include "gui/app/window_panels.h"

#include <functional>
#include <string>

namespace brokerscope::gui {

/// The part of a link to the web app that starts with `#`.
QString linkFragment(const WindowPanels& panels);

/// Returns a function that makes the web page of the lesson or the run, on any thread.
std::function<std::string()> pageMaker(const WindowPanels& panels);

}  // namespace brokerscope::gui
