#pragma once
// Turns still pictures into motion. A message needs no help: each still has it where the events put
// it, on its trail. The rest only changes places, as when a log scrolls. For that, Motion is given
// the still of a beat twenty times in a second of the screen. Each sprite then takes one step
// toward its place in that still, and the frames between two beats show it on its way.
//
// Whoever plays a run stops its clock exactly on each beat. So a frame depends on the moment that
// it shows, and not on the frame rate, or on where playing began once that is two seconds ago.

#include "sim/picture/scene/drawing/draw_list.h"

#include <cstdint>
#include <functional>
#include <map>
#include <vector>

namespace brokerscope::sim::scene {

class Motion {
public:
    static constexpr double beat_seconds = 0.05;
    /// Only a message moves faster than this many lengths of the picture's longer side in a second.
    static constexpr double speed_max = 1;

    /// `still` with every sprite where it is now. Its entities keep the places where they come to
    /// rest. Another `setup` than in the last frame, or another size or ground, is a cut.
    DrawList frame(DrawList still, std::uint64_t setup);
    /// The next frame is the still itself.
    void cut();
    /// False: frames are stills until the next beat.
    bool has_begun() const { return has_begun_; }

    /// Call before the run plays on by `seconds`. False: nobody has asked for a frame lately, so
    /// beats would be wasted.
    bool is_watched_for(double seconds);
    void pass(double seconds) { since_beat_ += seconds; }
    void beat(DrawList still);
    /// The run stands still, and everything comes to rest. That ends with a cut.
    void rest(double seconds, const std::function<DrawList()>& still);
    /// For a second run next to the one that plays: takes a beat whenever `leader` has taken one.
    void follow(const Motion& leader, const std::function<DrawList()>& still);

private:
    struct Pose {
        Rect rect;
        double opacity = 1;
        double old_opacity = 0;  ///< of the look that it had before
        friend bool operator==(const Pose&, const Pose&) = default;
    };
    /// The items of a sprite, drawn for the place `rect`.
    struct Look {
        Rect rect;
        std::vector<Item> items = {};
    };
    struct Track {
        Sprite sprite;
        Pose from, to;  ///< on the last beat, and on the next
        Look look = {}, old_look = {};
        double step = 0;  ///< from `from` to `to`
        int absent = 0;   ///< beats since it was in a still
        std::size_t order = 0;
    };
    using Tracks = std::map<std::uint64_t, Track>;

    Pose pose_of(const Track& track) const;
    const Track* origin_of(const Sprite& sprite) const;
    Track start(const Sprite& sprite, std::vector<std::uint64_t>& replaced) const;
    static void step(Track& track, double step_max);
    static bool is_at_rest(const Track& track);
    const Track* landing_of(const Sprite& sprite, const DrawList& still) const;
    void add_token(std::vector<Item>& items, const Track& track) const;

    Tracks tracks_;
    bool has_begun_ = false;
    double since_beat_ = 0;
    std::uint64_t beats_ = 0;
    double unseen_ = 1e9;  // seconds since the last frame
    std::uint64_t setup_ = 0;
    Size size_;
    Colour ground_;
};

}  // namespace brokerscope::sim::scene
