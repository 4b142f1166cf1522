#include "gui/panels/comparison.h"

#include "gui/engine/text.h"
#include "sim/picture/scene/parting.h"
#include "sim/screen/actions/other_variant.h"

#include <algorithm>
#include <utility>

namespace brokerscope::gui {

Comparison::Comparison(Workspace& workspace, QObject* parent)
    : QObject(parent), workspace_(workspace) {
    for (const auto signal : {&Workspace::opened, &Workspace::closed})
        connect(&workspace_, signal, this, &Comparison::stop);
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
    camera_.reset();
    compared_.reset();
    second_ = std::move(second);
    second_title_ = std::move(title);
    if (second_)
        camera_ = std::make_unique<sim::scene::Camera>(second_->scenario(), second_->store(),
                                                       second_->index(), second_->flights(),
                                                       second_->harms());
    Q_EMIT changed();
}

QString Comparison::titleOf(const sim::Recording& recording) const {
    const scenario::Scenario& scenario = recording.scenario();
    if (scenario.variant.empty()) return workspace_.say("Base scenario");
    for (const scenario::VariantInfo& variant : scenario.variants)
        if (variant.name == scenario.variant) {
            const std::string& title = variant.title.in(workspace_.language());
            return toQt(title.empty() ? variant.name : title);
        }
    return toQt(scenario.variant);
}

QString Comparison::firstTitle() const {
    if (!workspace_.isOpen()) return {};
    const int branch = workspace_.currentBranch();
    if (branch > 0) return toQt(workspace_.branches()[static_cast<std::size_t>(branch)].name);
    return titleOf(workspace_.recording());
}

QString Comparison::secondTitle() const {
    return second_title_.isEmpty() && second_ ? titleOf(*second_) : second_title_;
}

Position Comparison::position() {
    const Playback& first = *workspace_.playback();
    const bool has_ended = first.atEnd() && !first.horizon() && !workspace_.actsElsewhere();
    const core::Instant time = has_ended ? second_->end() : std::min(first.time(), second_->end());
    sim::TraceReader& reader = camera_->reader();
    const std::size_t behind = reader.lower_bound(time + core::nanoseconds(1));
    return {behind == 0 ? trace::no_event : reader.at(behind - 1).id, time};
}

std::vector<sim::RecordDifference> Comparison::differences() {
    if (!comparing() || !workspace_.isOpen()) return {};
    const auto listed = [](const sim::Recording& run) {
        return sim::RunRecords{run.records(), run.report().account, run.names()};
    };
    // Before the first event, `no_event` would mean the end. At the end, it should.
    const auto moment = [](const sim::Recording& run, Position at) {
        return at.time >= run.end()          ? trace::no_event
               : at.event == trace::no_event ? trace::EventId{0}
                                             : at.event;
    };
    const sim::Recording& first = workspace_.recording();
    return sim::differences_between(listed(first), moment(first, workspace_.playback()->position()),
                                    listed(*second_), moment(*second_, position()),
                                    workspace_.language());
}

std::optional<core::Instant> Comparison::firstDifference() {
    if (!comparing() || !workspace_.isOpen()) return std::nullopt;
    if (compared_ != workspace_.sharedRecording()) {
        compared_ = workspace_.sharedRecording();
        sim::TraceReader first(compared_->store());
        sim::TraceReader second(second_->store());
        parting_ = sim::scene::parting_of(first, second);
    }
    if (parting_ && *parting_ > workspace_.playback()->furthest() && !workspace_.revealsAll())
        return std::nullopt;
    return parting_;
}

}  // namespace brokerscope::gui
