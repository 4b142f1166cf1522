#pragma once
// The hub of the window: what is open, where the cursor stands, what is selected, how it looks.
// Panels observe it and ask it; they do not know each other.

#include "gui/engine/engine.h"
#include "gui/engine/playback.h"
#include "gui/engine/save_file.h"
#include "gui/engine/settings.h"
#include "sim/picture/scene/moment.h"
#include "sim/screen/document/branches.h"
#include "sim/screen/viewer/viewer.h"

#include <QObject>

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::ui {
struct Action;
struct Inspection;
}  // namespace brokerscope::sim::ui

namespace brokerscope::gui {

using sim::Branch;
using EntityIds = std::set<std::string, std::less<>>;

class Workspace : public QObject {
    Q_OBJECT

public:
    explicit Workspace(QObject* parent = nullptr);
    ~Workspace() override;

    Engine& engine() { return engine_; }
    Settings& settings() { return settings_; }
    sim::Viewer& viewer() { return viewer_; }

    // What is open.
    /// A scenario's id or path; `opened` or `failed` follows. What was open stays until then.
    void open(const std::string& name, const std::string& variant = {},
              std::vector<scenario::Fault> edits = {});
    /// A run that somebody made (a lesson's): as `open`, at once.
    void open(RecordingPtr recording, const std::string& name = {});
    /// The same run, known for longer: the cursor, the selection and who is followed stay.
    /// Pre: what is open has no other branches.
    void extend(RecordingPtr longer);
    bool isOpen() const { return playback_ != nullptr; }
    /// Null if nothing is open. Another object after `opened` and `branchChanged`.
    Playback* playback() { return playback_.get(); }
    const Playback* playback() const { return playback_.get(); }
    /// Pre: something is open.
    const sim::Recording& recording() const { return playback_->recording(); }
    RecordingPtr sharedRecording() const { return playback_ ? playback_->shared() : nullptr; }

    // Acting: branches.
    const std::vector<Branch>& branches() const { return branches_.all(); }
    int currentBranch() const { return branches_.index(); }
    /// Does `action` behind everything up to the cursor's instant; `acted` or `failed` follows.
    /// `name` empty: the next "what-if N".
    void act(scenario::Action action, scenario::End end = {}, const std::string& name = {});
    /// Who does acts in place of that: the cluster that is shown still goes on. Null: nobody.
    using Actor = std::function<void(scenario::Action, scenario::End)>;
    void setActor(Actor actor) {
        actor_ = std::move(actor);
        viewer_.set_live(actor_ != nullptr);
    }
    bool actsElsewhere() const { return actor_ != nullptr; }
    /// A branch of the current one at the cursor, made by somebody else.
    void addBranch(RecordingPtr recording, const std::string& name, const std::string& act = {});
    /// See `sim::Branches::add_rewrite`.
    void addRewrite(RecordingPtr recording, sim::RunDocument document, const std::string& name);
    /// Of the current branch. Pre: something is open.
    std::shared_ptr<const sim::RunDocument> document() const {
        return branches_.current().document;
    }
    void setDocument(sim::RunDocument document) { branches_.set_document(std::move(document)); }
    /// The cursor keeps its time.
    void goToBranch(int index);
    bool canUndo() const { return branches_.can_undo(); }
    bool canRedo() const { return branches_.can_redo(); }
    void undo();
    void redo();

    // Selection. Ids are those of sim/picture/scene/drawing/draw_list.h; empty: none.
    const std::string& selected() const;
    void select(const std::string& entity);
    /// What a lesson points at.
    void setFocus(EntityIds focus, EntityIds kept = {});
    const EntityIds& focus() const { return focus_; }
    /// A record by name: `shop/3`; empty: none. What belongs to it at the cursor is lit.
    const std::string& followed() const;
    void follow(const std::string& record);
    /// The record in the log at the cursor that an entity `record:…` is; empty for others.
    std::string recordOf(std::string_view entity) const;
    const EntityIds& lit() const;
    ui::Inspection& inspection() { return *inspection_; }
    /// See `ui::Inspection::perform`.
    void perform(const ui::Action& action);

    /// Says that `file` was saved, or why not.
    bool tellSaved(const QString& file, const SaveResult& saved);

    // What may be seen.
    /// Outside lessons, or when a lesson says so: verdicts and ends may be shown.
    bool revealsAll() const { return reveals_all_; }
    void setRevealsAll(bool reveals);

    // How it looks.
    /// One of `sim::languages()`.
    const std::string& language() const { return language_; }
    /// A choice holds for the next start, too; what is `for_now` does not.
    enum class Keeps : bool { for_now, for_good };
    void setLanguage(const std::string& language, Keeps keeps = Keeps::for_good);
    sim::Speech speech() const { return sim::Speech(language_); }
    template <class... Values>
    QString say(sim::PatternFor<Values...> pattern, const Values&... values) const {
        return toQt(sim::Speech(language_)(pattern, values...));
    }
    const sim::scene::Theme& theme() const { return *theme_; }
    /// `light`, `dark`, `projector`.
    void setTheme(const std::string& name, Keeps keeps = Keeps::for_good);
    bool presenter() const { return presenter_; }
    void setPresenter(bool presenter);
    bool reducedMotion() const { return reduced_motion_; }
    void setReducedMotion(bool reduced);
    /// For a picture of this size: theme, language, selection, focus, lit. Valid until the next
    /// change of any.
    sim::scene::Look look(sim::scene::Size size) const;

    /// No timer plays: scripts call `playback()->advance`.
    void setManualTime(bool manual);

Q_SIGNALS:
    void opened();
    /// What is open is about to be replaced.
    void closing();
    /// The cursor, on whichever branch.
    void moved();
    void playingChanged(bool playing);
    void speedChanged();
    void branchesChanged();
    /// Another branch is the current one.
    void branchChanged(int index);
    /// An act has made branch `index`, which is now the current one.
    void acted(int index);
    void selectionChanged();
    void followedChanged();
    void focusChanged();
    void languageChanged();
    void themeChanged();
    void presenterChanged();
    void revealsChanged();
    void progressed(quint64 job, double part, const QString& text);
    /// Sentences for the user.
    void told(const QString& message);
    void failed(const QString& message);
    /// A picture may be another now: the cursor, the selection, the look, the branch.
    void pictureChanged();

private:
    void use(RecordingPtr recording, std::optional<core::Instant> time);
    void start(RecordingPtr recording, const std::string& name);
    void enterBranch(core::Instant time);

    Settings settings_;
    std::unique_ptr<Playback> playback_;
    sim::Branches branches_;
    sim::Viewer viewer_;
    Actor actor_;
    std::unique_ptr<ui::Inspection> inspection_;
    EntityIds focus_;
    EntityIds kept_;  // in sight for the lesson's sake
    bool reveals_all_ = true;
    std::string language_ = "en";
    const sim::scene::Theme* theme_;
    bool presenter_ = false;
    bool reduced_motion_ = false;
    bool manual_time_ = false;
    JobId opening_ = 0;
    Engine engine_;  // the last: its thread ends before anything that answers would use
};

}  // namespace brokerscope::gui
