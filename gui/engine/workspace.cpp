#include "gui/engine/workspace.h"

#include "gui/engine/system_motion.h"
#include "sim/screen/inspector/inspection.h"

#include <QLocale>

#include <algorithm>
#include <utility>

namespace brokerscope::gui {

namespace scene = sim::scene;

namespace {

const QString language_key = QStringLiteral("language");
const QString theme_key = QStringLiteral("theme");
const QString motion_key = QStringLiteral("reduced_motion");
const QString speed_key = QStringLiteral("hop_seconds");

double keptSpeed(const Settings& settings) {
    const double seconds = settings.value(speed_key).toDouble();
    return seconds > 0 ? seconds : Playback::hop_seconds_default;
}

}  // namespace

Workspace::Workspace(QObject* parent)
    : QObject(parent),
      inspection_(std::make_unique<ui::Inspection>()),
      theme_(&scene::light_theme()) {
    language_ = sim::language_for(fromQt(settings_.text(language_key, QLocale::system().name())));
    theme_ = &scene::theme_named(fromQt(settings_.text(theme_key, QStringLiteral("light"))));
    reduced_motion_ = settings_.value(motion_key, systemReducesMotion()).toBool();
    connect(&engine_, &Engine::progressed, this, &Workspace::progressed);
}

Workspace::~Workspace() = default;

void Workspace::open(const std::string& name, const std::string& variant,
                     std::vector<scenario::Fault> edits) {
    engine_.cancel(opening_);
    opening_ = engine_.open({name, variant, std::move(edits)}, [this](Answer<RecordingPtr> made) {
        opening_ = 0;
        if (made)
            start(std::move(*made), {});
        else
            Q_EMIT failed(made.error());
    });
}

void Workspace::open(RecordingPtr recording, const std::string& name) {
    engine_.cancel(std::exchange(opening_, 0));
    start(std::move(recording), name);
}

void Workspace::start(RecordingPtr recording, const std::string& name) {
    if (isOpen()) Q_EMIT closing();
    branches_ = sim::Branches(recording, name.empty() ? recording->scenario().id : name);
    viewer_.reset();
    inspection_->reset();
    focus_.clear();
    kept_.clear();
    use(std::move(recording), std::nullopt);
    Q_EMIT opened();
    Q_EMIT branchesChanged();
    Q_EMIT selectionChanged();
    Q_EMIT followedChanged();
    Q_EMIT focusChanged();
    Q_EMIT moved();
    Q_EMIT pictureChanged();
}

void Workspace::extend(RecordingPtr longer) {
    branches_.extend(longer);
    use(std::move(longer), playback_->time());
    Q_EMIT branchChanged(currentBranch());
    Q_EMIT moved();
    Q_EMIT pictureChanged();
}

void Workspace::use(RecordingPtr recording, std::optional<core::Instant> time) {
    auto next = std::make_unique<Playback>(std::move(recording));
    next->set_hop_seconds(playback_ ? playback_->hop_seconds() : keptSpeed(settings_));
    next->set_real_time(playback_ && playback_->real_time());
    next->set_reduced_motion(reduced_motion_);
    next->setTimer(!manual_time_);
    if (time) next->seek(*time);
    if (playback_) {
        playback_->disconnect(this);
        playback_->pause();
        // Somebody may still be in a call of it.
        playback_.release()->deleteLater();
    }
    playback_ = std::move(next);
    connect(playback_.get(), &Playback::moved, this, [this] {
        inspection_->followed.move_to(*playback_);
        Q_EMIT moved();
        Q_EMIT pictureChanged();
    });
    connect(playback_.get(), &Playback::settling, this, &Workspace::pictureChanged);
    connect(playback_.get(), &Playback::playingChanged, this, &Workspace::playingChanged);
    connect(playback_.get(), &Playback::speedChanged, this, [this] {
        const double seconds = playback_->hop_seconds();
        if (keptSpeed(settings_) != seconds) settings_.setValue(speed_key, seconds);
        Q_EMIT speedChanged();
        Q_EMIT pictureChanged();
    });
    inspection_->followed.move_to(*playback_);
}

void Workspace::act(scenario::Action action, scenario::End end, const std::string& name) {
    if (!isOpen()) return;
    if (actor_) return actor_(std::move(action), std::move(end));
    playback_->pause();
    const std::string word(scenario::name_of(action));
    engine_.act(playback_->shared(), playback_->time(), std::move(action), std::move(end),
                [this, base = playback_->shared(), name, word](Answer<RecordingPtr> made) {
                    if (!made) {
                        Q_EMIT failed(made.error());
                        return;
                    }
                    // Something else may have been opened meanwhile.
                    if (sharedRecording() != base) return;
                    const QString notice = toQt((*made)->notice());
                    addBranch(std::move(*made), name, word);
                    Q_EMIT acted(currentBranch());
                    if (!notice.isEmpty()) Q_EMIT failed(notice);
                });
}

void Workspace::addBranch(RecordingPtr recording, const std::string& name, const std::string& act) {
    if (!isOpen()) return;
    const core::Instant from = playback_->time();
    core::Instant to = from;
    // The act is done one nanosecond behind the cursor: what it did is seen at once. If the
    // scenario had to grow for it, it is among its faults.
    for (const auto* acts : {&recording->edits(), &recording->scenario().faults}) {
        if (acts->empty()) continue;
        const auto* at = std::get_if<scenario::AtInstant>(&acts->back().trigger);
        if (at != nullptr && at->at >= from && at->at <= from + core::nanoseconds(1)) to = at->at;
    }
    branches_.add(std::move(recording), from, name, act);
    enterBranch(to);
}

void Workspace::addRewrite(RecordingPtr recording, sim::RunDocument document,
                           const std::string& name) {
    branches_.add_rewrite(std::move(recording), std::move(document), name);
    enterBranch(playback_->time());
}

void Workspace::enterBranch(core::Instant time) {
    use(branches_.current().recording, time);
    Q_EMIT branchesChanged();
    Q_EMIT branchChanged(currentBranch());
    Q_EMIT moved();
    Q_EMIT pictureChanged();
}

void Workspace::goToBranch(int index) {
    if (branches_.go_to(index)) enterBranch(playback_->time());
}

void Workspace::undo() {
    if (branches_.undo()) enterBranch(playback_->time());
}

void Workspace::redo() {
    if (branches_.redo()) enterBranch(playback_->time());
}

const std::string& Workspace::selected() const { return inspection_->inspector.selected(); }
const std::string& Workspace::followed() const { return inspection_->followed.name(); }
const EntityIds& Workspace::lit() const { return inspection_->followed.lit(); }

void Workspace::select(const std::string& entity) { perform({ui::Verb::select, entity}); }

void Workspace::perform(const ui::Action& action) {
    if (!isOpen()) return;
    const std::string was_selected = selected();
    const std::string was_followed = followed();
    inspection_->perform(action, *playback_);
    const bool selects = selected() != was_selected;
    const bool follows = followed() != was_followed;
    if (selects) Q_EMIT selectionChanged();
    if (follows) Q_EMIT followedChanged();
    if (selects || follows) Q_EMIT pictureChanged();
}

bool Workspace::tellSaved(const QString& file, const SaveResult& saved) {
    Q_EMIT told(saved ? say("Saved: {}", file) : saved.error());
    return saved.has_value();
}

void Workspace::setFocus(EntityIds focus, EntityIds kept) {
    if (focus_ == focus && kept_ == kept) return;
    focus_ = std::move(focus);
    kept_ = std::move(kept);
    Q_EMIT focusChanged();
    Q_EMIT pictureChanged();
}

void Workspace::follow(const std::string& record) { perform({ui::Verb::follow, record}); }

std::string Workspace::recordOf(std::string_view entity) const {
    return isOpen() ? ui::record_of(*playback_, entity) : std::string();
}

void Workspace::setRevealsAll(bool reveals) {
    if (reveals_all_ == reveals) return;
    reveals_all_ = reveals;
    Q_EMIT revealsChanged();
    Q_EMIT pictureChanged();
}

void Workspace::setLanguage(const std::string& language, Keeps keeps) {
    const std::string to(sim::language_for(language));
    if (language_ == to) return;
    language_ = to;
    if (keeps == Keeps::for_good) settings_.setValue(language_key, toQt(to));
    Q_EMIT languageChanged();
    Q_EMIT pictureChanged();
}

void Workspace::setTheme(const std::string& name, Keeps keeps) {
    const scene::Theme& to = scene::theme_named(name);
    if (theme_ == &to) return;
    theme_ = &to;
    if (keeps == Keeps::for_good) settings_.setValue(theme_key, toQt(to.name));
    Q_EMIT themeChanged();
    Q_EMIT pictureChanged();
}

void Workspace::setPresenter(bool presenter) {
    if (presenter_ == presenter) return;
    presenter_ = presenter;
    Q_EMIT presenterChanged();
    Q_EMIT pictureChanged();
}

void Workspace::setReducedMotion(bool reduced) {
    reduced_motion_ = reduced;
    settings_.setValue(motion_key, reduced);
    if (playback_) playback_->set_reduced_motion(reduced);
}

scene::Look Workspace::look(scene::Size size) const {
    scene::Look look{*theme_, language_, size, {}, focus_, lit(), kept_};
    if (!selected().empty()) look.selected.insert(selected());
    return look;
}

void Workspace::setManualTime(bool manual) {
    manual_time_ = manual;
    if (playback_) playback_->setTimer(!manual);
}

}  // namespace brokerscope::gui
