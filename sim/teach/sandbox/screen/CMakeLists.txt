brokerscope_library(sim/teach/sandbox/screen
    SOURCES board_controls.cpp callout.cpp callout_text.cpp controls.cpp frame.cpp live_source.cpp pad.cpp
            panels.cpp screen.cpp screen_host.cpp screen_layout.cpp screen_motion.cpp state_words.cpp transport.cpp
            walkthrough.cpp words.cpp
    DEPENDS sim/tell/stage sim/teach/sandbox/model sim/tell/scene core/base
    LIBRARIES fmt::fmt)
