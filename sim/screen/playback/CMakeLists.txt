brokerscope_library(sim/screen/playback
    SOURCES marks.cpp playhead.cpp playhead_motion.cpp playhead_open.cpp playhead_pace.cpp run_tracks.cpp story_clock.cpp time_axis.cpp
            views.cpp
    DEPENDS sim/session sim/picture/scene sim/judge/view sim/scenario sim/picture/stage
    LIBRARIES fmt::fmt)
