#include "gui/panels/comparison.h"

#include "gui/engine/text.h"
#include "sim/actions/other_settings.h"
#include "sim/tell/scene/parting.h"

#include <utility>

namespace brokerscope::gui {

Comparison::Comparison(Workspace& workspace, QObject* parent)
    : QObject(parent), workspace_(workspace) {
    for (const auto signal : {&Workspace::opened, &Workspace::closed})
        connect(&workspace_, signal, this, &Comparison::stop);
}

void Comparison::withVariant(const std::string& name, const std::string& variant) {
    if (!workspace_.isOpen()) return;
    workspace_.engine().open({.name = name, .variant = variant, .edits = {}},
                             [this](Answer<RecordingPtr> answer) {
                                 if (!answer) {
                                     Q_EMIT workspace_.failed(answer.error());
                                     return;
                                 }
                                 use(*answer, {});
                             });
}

void Comparison::withBranch(int branch) {
    const auto& branches = workspace_.branches();
    if (branch < 0 || branch >= static_cast<int>(branches.size())) return;
    const Branch& chosen = branches[static_cast<std::size_t>(branch)];
    use(chosen.recording, toQt(chosen.name));
}

void Comparison::withSettings(const std::vector<std::string>& sets, const QString& title) {
    if (!workspace_.isOpen()) return;
    workspace_.engine().post(
        [base = workspace_.sharedRecording(), sets](const JobControl& control) {
            return sim::with_settings(*base, sets, control.asker());
        },
        [this, title, base = workspace_.sharedRecording()](const RecordingPtr& made) {
            if (workspace_.sharedRecording() != base) return;  // something else was opened
            if (made && made->complaint().empty()) return use(made, title);
            Q_EMIT workspace_.failed(
                made ? toQt(made->complaint())
                     : workspace_.say(
                           {"This setting is not valid for this scenario.", "这里不能这样设置。"}));
        });
}

void Comparison::stop() {
    if (comparing()) use(nullptr, {});
}

void Comparison::use(RecordingPtr second, QString title) {
    camera_.reset();
    compared_.reset();
    second_ = std::move(second);
    second_title_ = std::move(title);
    if (second_)
        camera_ = std::make_unique<sim::scene::Camera>(second_->scenario(), second_->store(),
                                                       second_->index(), second_->flights());
    Q_EMIT changed();
}

QString Comparison::titleOf(const sim::Recording& recording) const {
    const scenario::Scenario& scenario = recording.scenario();
    if (scenario.variant.empty()) return workspace_.say({"Base scenario", "原场景"});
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
    const core::Instant time = workspace_.playback()->time();
    sim::TraceReader& reader = camera_->reader();
    const std::size_t behind = reader.lower_bound(time + core::nanoseconds(1));
    return {behind == 0 ? trace::no_event : reader.at(behind - 1).id, time};
}

std::vector<sim::Difference> Comparison::differences() {
    if (!comparing() || !workspace_.isOpen()) return {};
    Playback& playback = *workspace_.playback();
    return sim::differences_of(sim::fates_of(playback.view(), workspace_.recording().index()),
                               sim::fates_of(camera_->at(playback.time()).view, second_->index()));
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
