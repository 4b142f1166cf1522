#include "gui/panels/bytes_panel.h"

namespace brokerscope::gui {

BytesPanel::BytesPanel(Workspace& workspace, QWidget* parent) : PageView(workspace, parent) {
    refreshOn({&Workspace::moved, &Workspace::selectionChanged});
    connect(&workspace_, &Workspace::playingChanged, this, &BytesPanel::refresh);
}

ui::Block BytesPanel::describe() {
    findCopies();
    const sim::Speech say = workspace_.speech();
    if (!copies_.empty()) return {.parts = {ui::bytes_article(copies_, say)}};
    ui::Block page;
    page.add_text(say(!asked_     ? msg("Click a record in a log to see the bytes of its batch.")
                      : job_ != 0 ? msg("Reading the batch…")
                                  : msg("Trace files do not store batch bytes, and rerunning the "
                                        "scenario did not produce this batch.")),
                  ui::Tone::quiet);
    return page;
}

void BytesPanel::findCopies() {
    const Playback& run = *workspace_.playback();
    const std::optional<Asked> now =
        ui::batch_of(run, workspace_.selected()).transform([&](const sim::BatchPlace& batch) {
            return Asked{run.shared(), batch, run.position().event};
        });
    if (now == asked_ || (now && run.playing())) return;
    workspace_.engine().cancel(std::exchange(job_, 0));
    // The copies of a moment ago stay on the page until more is known.
    if (!now || !asked_ || now->batch != asked_->batch || now->recording != asked_->recording ||
        now->until < asked_->until)
        copies_.clear();
    asked_ = now;
    if (!now) return;
    job_ = workspace_.engine().post(
        [asked = *now](const JobControl& control) {
            return sim::copies_of(*asked.recording, asked.batch, asked.until, control.asker());
        },
        [this](std::vector<sim::BatchCopy> copies) {
            job_ = 0;
            copies_ = std::move(copies);
            refresh();
        });
}

}  // namespace brokerscope::gui
