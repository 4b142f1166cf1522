#include "gui/panels/comparison.h"

#include "gui/widgets/style.h"
#include "sim/screen/actions/other_variant.h"

#include <QHeaderView>
#include <QTableView>
#include <algorithm>
#include <utility>

namespace brokerscope::gui {

Comparison::Comparison(Workspace& workspace, QWidget* parent) : PageView(workspace, parent) {
    refreshOn({&Workspace::moved});
    connect(&workspace_, &Workspace::opened, this, &Comparison::stop);
    connect(&workspace_, &Workspace::branchChanged, this, [this] {
        if (const auto again = again_) again();
    });
}

void Comparison::withVariant(const std::string& name, const std::string& variant) {
    if (!workspace_.isOpen()) return;
    workspace_.engine().open(
        {.name = name, .variant = variant, .edits = {}}, [this](Answer<RecordingPtr> answer) {
            if (!answer) {
                Q_EMIT workspace_.failed(answer.error());
                return;
            }
            make(
                [plain = *answer](const sim::Recording& first, const JobControl& control) {
                    if (first.edits().empty()) return plain;
                    return sim::with_actions_of(first, plain->scenario(), control.asker());
                },
                {}, workspace_.say("Your actions cannot be repeated in that variant."));
        });
}

void Comparison::withBranch(int branch) {
    const auto& branches = workspace_.branches();
    if (branch < 0 || branch >= static_cast<int>(branches.size())) return;
    const Branch& chosen = branches[static_cast<std::size_t>(branch)];
    again_ = nullptr;
    use(chosen.recording, toQt(chosen.name));
}

void Comparison::withRun(const RecordingPtr& second, const QString& title) {
    again_ = [this] { stop(); };
    use(second, title);
}

void Comparison::make(const Recipe& recipe, const QString& title, const QString& complaint) {
    if (!workspace_.isOpen()) return;
    const RecordingPtr base = workspace_.sharedRecording();
    workspace_.engine().post(
        [base, recipe](const JobControl& control) { return recipe(*base, control); },
        [this, base, recipe, title, complaint, is_update = comparing()](const RecordingPtr& made) {
            // Something else was opened, or the comparison was closed.
            if (workspace_.sharedRecording() != base || (is_update && !comparing())) return;
            if (made && made->complaint().empty()) {
                again_ = [this, recipe, title, complaint] { make(recipe, title, complaint); };
                return use(made, title);
            }
            stop();  // the two runs would no longer have the same actions
            Q_EMIT workspace_.failed(made ? toQt(made->complaint()) : complaint);
        });
}

void Comparison::stop() {
    again_ = nullptr;
    if (comparing()) use(nullptr, {});
}

void Comparison::use(RecordingPtr second, QString title) {
    second_.reset();
    if (second) second_.emplace(std::move(second));
    second_title_ = std::move(title);
    Q_EMIT changed();
    refresh();
}

QString Comparison::titleOf(const sim::Recording& run) const {
    return toQt(ui::variant_title(run.scenario(), run.scenario().variant, workspace_.speech()));
}

QString Comparison::firstTitle() const {
    if (!workspace_.isOpen()) return {};
    const int branch = workspace_.currentBranch();
    if (branch > 0) return toQt(workspace_.branches()[static_cast<std::size_t>(branch)].name);
    return titleOf(workspace_.recording());
}

QString Comparison::secondTitle() const {
    return second_title_.isEmpty() && second_ ? titleOf(*second()) : second_title_;
}

Position Comparison::position() {
    const Playback& first = *workspace_.playback();
    const bool has_ended = first.at_end() && !first.horizon() && !workspace_.actsElsewhere();
    return second_ ? second_->position(first, has_ended) : Position{};
}

ui::Block Comparison::describe() {
    if (!second_) return {};
    // Queued, because the widgets follow the description.
    QMetaObject::invokeMethod(this, &Comparison::described, Qt::QueuedConnection);
    return second_->page(*workspace_.playback(), position(),
                         {fromQt(firstTitle()), fromQt(secondTitle())}, workspace_.revealsAll(),
                         workspace_.speech());
}

void Comparison::perform(const ui::Action& action) {
    if (action.verb != ui::Verb::go_to_step) return PageView::perform(action);
    workspace_.playback()->seek(core::Instant{static_cast<std::int64_t>(action.number())});
}

int Comparison::neededHeight() const {
    constexpr int rows_max = 4;
    const auto* table = findChild<QTableView*>();
    const int line = fontMetrics().height() + grid;
    if (table == nullptr) return line + (2 * grid);
    return table->horizontalHeader()->sizeHint().height() + (3 * grid) +
           (std::min(table->model()->rowCount(), rows_max) * table->rowHeight(0));
}

}  // namespace brokerscope::gui
