brokerscope_library(gui/panels QT
    SOURCES acting.cpp bytes_panel.cpp commands.cpp comparison.cpp dialogs.cpp differences_panel.cpp
            drag_bin.cpp events_panel.cpp find_dialog.cpp follow_panel.cpp inspector_panel.cpp
            problems_panel.cpp problems_view.cpp
            promises_page.cpp search_panel.cpp serve_bar.cpp story_html.cpp timeline_panel.cpp
            top_bar.cpp tracks_panel.cpp verdict_panel.cpp world_panel.cpp
    DEPENDS gui/widgets gui/models gui/canvas gui/engine sim/session/inspect sim/teach/actions
            sim/session sim/tell/scene sim/tell/stage sim/experiment/explain sim/judge/guarantee sim/judge/view
            sim/teach/playback sim/teach/problems sim/scenario sim/teach/viewer sim/teach/search sim/platform
    LIBRARIES Qt6::Widgets fmt::fmt)
