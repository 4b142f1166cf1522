#include "gui/panels/notes_strip.h"

#include <QHBoxLayout>

namespace brokerscope::gui {

NotesStrip::NotesStrip(Workspace& workspace, Canvas& first, Canvas& second, QWidget* parent)
    : QWidget(parent),
      first_(new Canvas(QStringLiteral("notes"), this)),
      second_(new Canvas(QStringLiteral("notesBeside"), this)) {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(1);
    const auto add = [&](Canvas* strip, const sim::scene::StopNotes& notes, Canvas& above) {
        row->addWidget(strip, 1);
        strip->setFocusPolicy(Qt::NoFocus);
        strip->setSource([&workspace, &notes, &above](sim::scene::Size size) {
            return sim::scene::stop_notes(notes, workspace.look(size),
                                          above.isVisible() ? &above.list() : nullptr);
        });
        connect(&workspace, &Workspace::pictureChanged, strip, &Canvas::refresh);
        connect(this, &NotesStrip::changed, strip, &Canvas::refresh);
    };
    add(first_, first_notes_, first);
    add(second_, second_notes_, second);
    hide();
}

void NotesStrip::showNotes(const sim::scene::StopNotes& first,
                           const std::optional<sim::scene::StopNotes>& second) {
    first_notes_ = first;
    second_notes_ = second.value_or(sim::scene::StopNotes{});
    second_->setVisible(second.has_value());
    show();
    Q_EMIT changed();
}

void NotesStrip::hideNotes() {
    first_notes_ = second_notes_ = {};
    hide();
    Q_EMIT changed();
}

bool NotesStrip::isEmpty() const {
    return first_notes_.happenings.empty() && first_notes_.tags.empty();
}

}  // namespace brokerscope::gui
