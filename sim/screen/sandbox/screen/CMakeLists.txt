brokerscope_library(sim/screen/sandbox/screen
    SOURCES callout.cpp callout_text.cpp controls.cpp frame.cpp pad.cpp
            panels.cpp screen.cpp screen_host.cpp screen_layout.cpp screen_menu.cpp screen_records.cpp
            state_words.cpp staging.cpp words.cpp
    DEPENDS sim/screen/actions sim/screen/document sim/screen/page sim/screen/playback sim/screen/viewer
            sim/scenario
            sim/picture/stage sim/screen/sandbox/model sim/picture/scene core/base
    LIBRARIES fmt::fmt)
