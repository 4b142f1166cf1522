#pragma once
// The screen of the sandbox whose cluster the user builds.

#include "sim/teach/sandbox/model/break_it.h"
#include "sim/teach/sandbox/model/sandbox.h"
#include "sim/teach/sandbox/screen/view_state.h"
#include "sim/tell/scene/draw_list.h"
#include "sim/tell/scene/theme.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::sandbox {

class Screen final : public HostedScreen {
public:
    explicit Screen(Script script = {});

    const Sandbox& sandbox() const { return sandbox_; }
    const ViewState& state() const { return state_; }

    scene::DrawList draw(const scene::Theme& theme, std::string_view language,
                         scene::Size size) const override;
    scene::DrawList draw_upright(const scene::Theme& theme, std::string_view language,
                                 double width) const override;
    bool advance(double seconds) override;
    Status status() const override;
    Menu menu(std::string_view language) const override;
    std::string scenario_text() const override;
    std::string saved_text() const override;
    std::optional<Focus> focus() const override;
    void show_story(const RecordStory& story, std::string_view language) override;

    /// Shows another script at `now`, with the clock stopped.
    void open(Script script, core::Instant now, core::Instant live);
    void set_preferences(Preferences preferences) override { state_.preferences = preferences; }
    void set_key(std::string key) { state_.key = std::move(key); }
    void set_value(std::string value) { state_.value = std::move(value); }
    void show_search(std::uint64_t done);
    void end_search(BreakResult result);

private:
    Request on_press(std::string_view entity, double across) override;
    Request press_node(const std::string& node);
    Request press_button(std::string_view id);
    void move_in_time(std::string_view id);
    void perform(const Command& command);
    Request start_walkthrough();
    /// These two return false if `id` is no such control.
    bool turn_page(std::string_view id);
    bool change_view(std::string_view id);
    void zoom_to(int partition);
    void show_score(Score score);
    void show_record(std::size_t place);
    void show(std::size_t harm);
    const Harm* harm_to_remedy() const;
    void test_remedy();
    bool is_testing() const { return remedy_test_ && !remedy_test_->is_done(); }
    void try_remedy();
    void follow_baseline();
    void seek(core::Instant time);
    /// The run is another one now, so places in its ledger mean something else.
    void forget_subject();
    void notice_harm();
    const Harm* shown_harm() const;

    Sandbox sandbox_;
    ViewState state_;
    /// During a retrial, the run without the remedy. It keeps pace, so that the comparison is fair.
    std::unique_ptr<Playthrough> baseline_;
    std::optional<RemedyTest> remedy_test_;
    core::Instant noticed_;  // harm up to here has had its callout
    double notice_age_ = 0;
};

}  // namespace brokerscope::sim::sandbox
