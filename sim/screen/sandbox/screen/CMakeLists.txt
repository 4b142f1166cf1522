brokerscope_library(sim/screen/sandbox/screen
    SOURCES board_controls.cpp callout.cpp callout_text.cpp controls.cpp frame.cpp live_source.cpp pad.cpp
            panels.cpp screen.cpp screen_host.cpp screen_layout.cpp screen_menu.cpp screen_motion.cpp screen_records.cpp
            state_words.cpp transport.cpp words.cpp
    DEPENDS sim/screen/actions sim/screen/document sim/screen/page sim/scenario
            sim/picture/stage sim/screen/sandbox/model sim/picture/scene core/base
    LIBRARIES fmt::fmt)
