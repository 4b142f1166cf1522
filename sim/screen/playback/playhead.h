#pragma once
// The cursor on a recording, and how it moves: steps, seeks, causes, and play at a humane pace.
//
// A position is what has been applied (entries of the trace) and a virtual instant not before the
// last of them: messages fly between two events. It never passes the horizon. The pure heart is
// `advance(real seconds)`; the host calls it for every frame while `is_moving()`.
// A still is a function of position and speed only, however the cursor got there. So is a frame of
// a run that plays (sim/picture/scene/motion.h).
//
// On an open recording, it has no end. A subclass lets the run go on as far as the cursor needs.

#include "sim/judge/view/history/history_writer.h"
#include "sim/judge/view/view_timeline.h"
#include "sim/picture/scene/charts/load_chart.h"
#include "sim/picture/scene/moment.h"
#include "sim/picture/scene/motion.h"
#include "sim/picture/scene/ownership.h"
#include "sim/screen/playback/story_clock.h"
#include "sim/session/recording.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace brokerscope::sim {

/// Behind which event, and when. `event` is `no_event` before the first.
struct Position {
    trace::EventId event = trace::no_event;
    core::Instant time;
    friend bool operator==(const Position&, const Position&) = default;
};

class Playhead {
public:
    static constexpr double hop_seconds_default = 1.2;
    static constexpr double hop_seconds_min = 0.15;
    static constexpr double hop_seconds_max = 10;

    /// Stands at the story's beginning (virtual time 0, the cluster is up), paused.
    explicit Playhead(std::shared_ptr<const Recording> recording);
    virtual ~Playhead() = default;
    Playhead(const Playhead&) = delete;
    Playhead& operator=(const Playhead&) = delete;

    const Recording& recording() const { return *recording_; }
    const std::shared_ptr<const Recording>& shared() const { return recording_; }
    /// Shared with everything in the host's thread: an event that it returns is valid until the
    /// next call of anybody.
    TraceReader& reader() { return reader_; }

    // Where the cursor stands.
    Position position() const { return {event_, time_}; }
    /// After everything up to and including `time`. The cursor stays where it is.
    Position position_at(core::Instant time);
    /// The latest visible event up to the cursor; null if there is none.
    const trace::Event* last_visible();
    core::Instant time() const { return time_; }
    /// Entries of the trace that have been applied: places below it are the past.
    std::size_t place() const { return place_; }
    /// The first place of the story; what lies below is the boot.
    std::size_t first_place() const { return first_place_; }
    /// The cluster here; valid until the cursor moves.
    const ClusterView& view() const { return timeline_.view(); }
    const History& history() { return history_.up_to(event_); }
    /// What pictures are a function of; valid until the cursor moves.
    scene::Moment moment();
    /// The last events up to the cursor that have a place in the picture of space and time.
    /// With a `partition`, such as `orders/0`, only those among its nodes.
    std::vector<trace::Event> story(std::string_view partition = {});
    /// What arrived and was processed, of the whole run; made when it is first asked for.
    scene::LoadRun load();
    /// Who consumed which partition when, in the whole run; computed on first use.
    const scene::Ownership& ownership();
    bool at_start() const { return place_ <= first_place_ && time_ <= start_; }
    /// At the horizon, or at the trace's end.
    bool at_end() const;
    core::Instant start() const { return start_; }
    /// The furthest instant at which the cursor has been: what a timeline may show.
    core::Instant furthest() const;

    // Moving. True if the cursor moved. Each pauses.
    /// To behind the next or the last visible event (sim/picture/scene/visible.h).
    bool step_forward();
    bool step_back();
    /// To the next or the previous visible event that `fits`.
    bool step_to(const std::function<bool(const trace::Event&)>& fits, bool forward);
    /// Behind all that happened up to and including `time`.
    bool seek(core::Instant time);
    /// Behind the last entry with an id not above `event`.
    bool seek(trace::EventId event);
    bool seek(const Position& position);
    /// Behind the first `place` entries of the trace.
    bool seek_place(std::size_t place);
    bool to_start();
    bool to_end();
    /// Behind the event from which the one at the cursor came; to the first that came from it.
    bool to_cause();
    bool to_effect();

    // Playing.
    void play();
    void pause();
    void toggle();
    bool playing() const { return playing_; }
    bool has_played() const { return has_played_; }
    /// Plays to `stop`, which becomes the horizon, at `pace` times the ordinary speed, and pauses
    /// there with `on_reached_stop`.
    void play_to(const Position& stop, double pace = 1);
    /// At the default speed, Play then reaches the first of these times within 25 s and the end
    /// within a minute, and slows down around them. The most important come first. Until this is
    /// called, Play skips only quiet time.
    void set_landmarks(std::vector<core::Instant> times);
    /// What one hop (the scenario's usual link latency) takes on the screen, in seconds.
    double hop_seconds() const { return hop_seconds_; }
    void set_hop_seconds(double seconds);
    /// 1 by default.
    double speed() const { return hop_seconds_default / hop_seconds_; }
    void slower() { set_hop_seconds(hop_seconds_ * 2); }
    void faster() { set_hop_seconds(hop_seconds_ / 2); }
    void default_speed() { set_hop_seconds(hop_seconds_default); }
    /// The whole story in four seconds, whatever happens.
    void set_express(bool express);
    bool express() const { return express_; }
    /// A uniform clock: at speed 1, a second of the run takes a second. `play_to` ignores it.
    void set_real_time(bool is_real);
    bool real_time() const { return is_real_time_ && !to_stop_; }
    /// The cursor goes from one visible event to the next at the same pace; nothing glides.
    void set_reduced_motion(bool reduced);
    bool reduces_motion() const { return reduced_motion_; }
    /// Passing quiet time, or routine traffic faster than it can be followed.
    bool skipping() const { return pace() == StoryClock::Pace::skipping; }
    /// Near a landmark, a fault, or the first notable event of its kind in this run.
    bool in_slow_motion() const;
    /// Virtual seconds that pass in a second on the screen, as things are now.
    double rate() const;
    /// The virtual length of a hop.
    core::Duration hop() const { return hop_; }
    /// Moves on by so much time of the screen. Pure but for the cursor.
    void advance(double seconds);

    // Motion.
    using Painter = std::function<scene::DrawList(const scene::Moment&)>;
    /// The picture that `painter` draws, with everything that is on its way where it is now. The
    /// painter is kept until the next call, so it must own what it uses. See `Motion::frame`.
    scene::DrawList frame(Painter painter, std::uint64_t setup);
    /// It plays, or its picture has not come to rest yet.
    bool is_moving() const { return playing_ || motion_.has_begun(); }
    void come_to_rest() { motion_.cut(); }
    /// Like `seek`, for the second run of a comparison: it moves whenever `leader` does.
    void follow(const Playhead& leader, const Position& position);

    /// Plays like `earlier`, and continues its motion: that was on another run with the same past.
    void take_over(Playhead& earlier);

    // What may be seen. Nothing behind the horizon is ever applied.
    void set_horizon(const Position& horizon);
    void clear_horizon();
    std::optional<Position> horizon() const { return horizon_; }

protected:
    virtual void on_moved() {}
    virtual void on_playing_changed(bool /*playing*/) {}
    virtual void on_speed_changed() {}
    /// The stop of `play_to`.
    virtual void on_reached_stop() {}
    /// The cursor is about to go there in an open recording.
    virtual void on_reaching(core::Instant /*time*/) {}
    /// Like `seek`, but it goes on playing, and what is on its way stays so.
    void move_to(core::Instant time) { put(place_after(time), time); }

private:
    static constexpr int slow_motion = 6;

    void put(std::size_t place, core::Instant time);
    bool jump(std::size_t place, core::Instant time);
    core::Instant time_limit() const;
    void find_visible();
    void add_activity(const trace::Event& event);
    core::Duration virtually(double seconds) const;
    StoryClock plan(core::Instant from, double pace,
                    std::vector<StoryClock::Section> sections) const;
    void plan_story();
    const StoryClock* running_clock() const;
    StoryClock::Pace pace() const;
    std::size_t place_after(core::Instant time);
    void take_beats(core::Instant until, double seconds);
    void take_beat();
    void play_open(double seconds);
    int slowdown();

    std::shared_ptr<const Recording> recording_;
    TraceReader reader_;
    TraceReader timeline_reader_;
    ViewTimeline timeline_;
    StoredHistory history_;
    std::vector<std::uint32_t> visible_;         // places of what a person steps to, ascending
    std::vector<core::Instant> first_notables_;  // of the first event of each notable kind
    std::vector<core::Instant> faults_;
    std::vector<StoryClock::Activity> activities_;
    std::size_t place_ = 0;
    std::size_t first_place_ = 0;
    std::size_t place_limit_ = 0;  // by the horizon
    trace::EventId event_ = trace::no_event;
    core::Instant time_;
    core::Instant clock_;  // beyond time_ only where motion is reduced
    core::Instant start_;
    core::Instant furthest_;
    std::optional<Position> horizon_;
    bool to_stop_ = false;
    std::optional<std::vector<core::Instant>> landmarks_;
    std::optional<StoryClock> story_clock_;  // planned when it is first needed
    std::optional<StoryClock> stop_clock_;   // of `play_to`
    core::Duration hop_;
    double hop_seconds_ = hop_seconds_default;
    bool playing_ = false;
    bool has_played_ = false;
    bool express_ = false;
    bool is_real_time_ = false;
    bool reduced_motion_ = false;
    int slowdown_ = 1;  // in an open recording; it changes only on a beat
    scene::Motion motion_;
    Painter painter_;
    std::optional<std::vector<scene::LoadPoint>> load_;
    std::optional<scene::Ownership> ownership_;
    std::vector<trace::Event> lately_;
    core::Instant lately_from_;
    std::size_t lately_place_ = SIZE_MAX;
};

}  // namespace brokerscope::sim
