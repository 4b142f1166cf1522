#pragma once
// A recording on the transport bar: the marks on its timeline, and what a press there does.

#include <map>
#include <set>
#include "sim/picture/stage/transport.h"
#include "sim/screen/playback/playhead.h"

namespace brokerscope::sim {

/// How much of a run the timeline shows beyond what has been played.
enum class Future : std::uint8_t {
    hidden,
    faults,  ///< for a challenge, which also omits an idle second half until the cursor is there
    shown
};

class RunMarks {
public:
    RunMarks(const Recording& recording, std::string_view language);
    /// Adds what that recording has gained since, if it is open.
    void read_on(const Recording& recording);

    /// `playhead` is on that recording. An earlier one has played it up to `seen`.
    scene::TimelineState timeline(const Playhead& playhead, Future future,
                                  core::Instant seen = {}) const;

private:
    void add_fault(const trace::Event& event, scene::MarkKind kind, const Recording& recording);

    std::string language_;
    std::map<trace::EventId, std::size_t> bars_;  // by firing: the place in `entries_`
    std::set<std::int32_t> with_handles_;
    /// Of the latest mark of a fault. Faults that strike together share it.
    std::size_t last_fault_ = 0;
    std::string last_action_, last_targets_;
    std::vector<scene::TimelineMark> entries_;
    std::vector<scene::TimelineMark> harms_;
    std::vector<scene::TimelineMark> minor_;  // findings that would only crowd the harms
    std::size_t place_ = 0;                   // the next to read
    core::Instant end_;                       // before the audit
    core::Instant last_activity_;
    bool is_open_ended_;
};

/// Whether its main phase lasts for its whole duration, so that the user can go on acting.
bool is_open_ended(const scenario::Scenario& story);

/// Whether it is more than the routine of an idle cluster.
bool is_activity(const trace::Event& event);

stage::Transport transport_of(const Playhead& playhead, scene::TimelineState timeline);
/// Steps, seeks or changes the speed. False: `entity` is none of those controls.
bool press_transport(Playhead& playhead, const scene::TimelineState& timeline,
                     std::string_view entity, double across);

}  // namespace brokerscope::sim
