#pragma once
// The notes of a lesson's stop, below the pictures: one strip, or one for each run of a comparison.

#include "gui/canvas/canvas.h"
#include "gui/engine/workspace.h"
#include "sim/tell/scene/stop_notes.h"

#include <QWidget>

#include <optional>

namespace brokerscope::gui {

class NotesStrip : public QWidget {
    Q_OBJECT

public:
    /// The callouts point at nodes of `first` and `second`, which outlive the strip.
    NotesStrip(Workspace& workspace, Canvas& first, Canvas& second, QWidget* parent);

    /// Without `second`, `first` takes the whole width.
    void showNotes(const sim::scene::StopNotes& first,
                   const std::optional<sim::scene::StopNotes>& second);
    void hideNotes();
    bool isEmpty() const;
    bool isBrief() const { return first_notes_.is_brief; }
    /// The reference stays valid when the notes change.
    const sim::scene::RecordKeys& keys(bool second) const {
        return second ? second_notes_.keys : first_notes_.keys;
    }
    Canvas& canvas(bool second) { return second ? *second_ : *first_; }

Q_SIGNALS:
    void changed();

private:
    Canvas* first_;
    Canvas* second_;
    sim::scene::StopNotes first_notes_;
    sim::scene::StopNotes second_notes_;
};

}  // namespace brokerscope::gui
