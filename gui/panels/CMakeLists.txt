brokerscope_library(gui/panels QT
    SOURCES acting.cpp bytes_panel.cpp commands.cpp comparison.cpp dialogs.cpp
            drag_bin.cpp inspection_panel.h serve_bar.cpp
            timeline_panel.cpp top_bar.cpp world_panel.cpp results/problems_panel.cpp
            results/search_panel.cpp
            results/details_panel.cpp
    DEPENDS gui/widgets gui/page gui/canvas gui/engine sim/session/inspect sim/screen/actions
            sim/session sim/picture/scene sim/picture/stage sim/screen/results sim/screen/course sim/screen/inspector
            sim/screen/playback sim/screen/problems sim/scenario sim/screen/viewer sim/screen/search sim/platform
    LIBRARIES Qt6::Widgets fmt::fmt)
