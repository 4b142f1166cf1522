#pragma once
// What the window takes: its first screen, a frame, a jump to any place, a step. For each the
// median, the value that one in twenty exceeds, and the longest.

namespace brokerscope::gui {

class MainWindow;

/// Plays `frames` frames of what is open, jumps and steps about in it, and prints what each took.
/// Without anything open it prints what the window took so far: its first screen.
/// Prints how long it takes from now until a run has been opened and painted.
void benchFirstPicture(MainWindow& window);

void bench(MainWindow& window, int frames);

}  // namespace brokerscope::gui
