brokerscope_library(sim/screen/sandbox/controls
    SOURCES callout.cpp commands.cpp controls.cpp controls_page.cpp host.cpp node_menu.cpp
            staging.cpp state_words.cpp subject.cpp viewing.cpp words.cpp
    DEPENDS sim/screen/actions sim/screen/document sim/screen/page sim/screen/playback sim/screen/viewer
            sim/scenario sim/picture/stage sim/screen/sandbox/model sim/picture/scene core/base
    LIBRARIES fmt::fmt)
