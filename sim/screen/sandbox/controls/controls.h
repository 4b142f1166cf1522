#pragma once
// What a user does in the sandbox, and what it says, without any toolkit. It draws nothing: the
// viewer has its stage and its transport bar, and the rest are pages. A host shows those four,
// passes on presses and time, and serves a few requests.

#include "sim/screen/document/settings_page.h"
#include "sim/screen/playback/marks.h"
#include "sim/screen/playback/time_axis.h"
#include "sim/screen/sandbox/controls/view_state.h"
#include "sim/screen/sandbox/model/break_it.h"
#include "sim/screen/sandbox/model/sandbox.h"
#include "sim/screen/viewer/viewer.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace brokerscope::sim::sandbox {

class Controls {
public:
    explicit Controls(Script script = {});

    const Sandbox& sandbox() const { return sandbox_; }
    const ViewState& state() const { return state_; }

    /// Without a height, it is one column for a phone, as tall as it needs to be. With
    /// `is_animated`, everything that is on its way is where it is now. The theme outlives this.
    scene::DrawList picture(const scene::Look& look, bool is_animated = false) const;
    stage::Transport transport(std::string_view language) const;
    /// What there is to say about the latest `picture`.
    ui::Block callout(std::string_view language) const;
    ui::Block page(std::string_view language) const;
    /// Why the latest press did nothing, as the stage says it; empty if it did something.
    std::string refusal(std::string_view language) const;

    void come_to_rest() { sandbox_.run().come_to_rest(); }
    /// `seconds` of real time have passed. False if the picture is still the same.
    bool advance(double seconds);
    /// `entity` is an ID in a picture, the value of a page's action, or a control that only keys
    /// have: `button:redo`, `button:slower`, `button:faster`, `button:start`, `button:live`,
    /// `button:real-time`, `button:cancel`. `across` is where in the entity, from 0 to 1. The
    /// end of a fault is held at that point of the axis, until `button:drop` or `button:cancel`.
    Request press(std::string_view entity, double across = 0.5);
    void seek(core::Instant time);
    Status status() const;
    Menu menu(std::string_view language) const;
    /// See `Sandbox::take_replaced`. Call it after every press, search and `open`.
    std::optional<SavedSandbox> take_replaced() { return sandbox_.take_replaced(); }
    std::optional<Focus> focus() const;
    /// What the host should work on now, in place of any earlier inquiry. Call it after every
    /// press and frame, and pass what `answer_to` returns to `show_answer`.
    std::optional<Inquiry> take_inquiry(std::string_view language);
    void show_answer(const Inquiry& inquiry, Diagnosis answer);

    /// Every setting, as a page. A change holds from the start of the run.
    ui::Block settings_page(std::string_view language) const;
    /// False if `action` is not for that page.
    bool edit_settings(const ui::Action& action, std::string_view language);

    /// Shows another script at `now`, with the clock stopped.
    void open(Script script, core::Instant now, core::Instant live);
    /// The topic, the zoom and the callout's record, for a link, and the other way around.
    std::string shown() const;
    void show_again(std::string_view shown);
    void set_preferences(Preferences preferences);
    void set_key(std::string key) { state_.key = std::move(key); }
    void set_value(std::string value) { state_.value = std::move(value); }
    void show_search(std::uint64_t done);
    void end_search(BreakResult result);

private:
    /// A replay starts this long before the fault that matters.
    static constexpr core::Duration lead_in = core::seconds(3);

    scene::TimelineState timeline(std::string_view language) const;
    std::optional<Tool> tool() const { return viewer_.staging().tool; }
    Request press_node(const std::string& node);
    Request press_menu(std::string_view entry, ShownNode& shown);
    Request press_button(std::string_view id);
    void move_in_time(std::string_view id);
    void perform(const Command& command);
    void drop_fault_end();
    /// These two return false if `id` is no such control.
    bool press_answer(std::string_view id);
    bool change_view(std::string_view id);
    void zoom_to(int partition);
    void show_score(Score score);
    /// With its latest harm, if it has any.
    void show_card(std::string_view name);
    /// `turn_to` also brings its topic and partition to the board.
    void show(ShownRecord record);
    void turn_to(const ShownRecord& record);
    ShownRecord about(const Harm& harm) const;
    ShownRecord about_cause_of(const Harm& harm) const;
    void try_fix();
    void follow_baseline();
    /// The run is another one now, or it has gone back.
    void forget_subject();
    void notice_harm();
    const Harm* shown_harm() const;

    Sandbox sandbox_;
    ViewState state_;
    mutable Viewer viewer_;
    mutable TimeAxis axis_;
    mutable std::optional<RunMarks> marks_;  // of that recording, in that language
    mutable std::weak_ptr<const Recording> marked_;
    mutable std::string marked_language_;
    mutable bool has_bars_ = false;  // the stage had no room for records
    ui::SettingsState settings_;
    /// During a retrial, the run without the fix. It keeps pace, so that the comparison is fair.
    std::shared_ptr<Playthrough> baseline_;
    core::Instant known_until_;  // harm up to here gets no callout
    /// Later harm that has had its turn. The account can find harm after the moment that it dates
    /// it to, so the time alone does not say that.
    std::set<std::pair<scenario::RecordName, Harm::Kind>> noticed_;
    double notice_age_ = 0;
};

}  // namespace brokerscope::sim::sandbox
