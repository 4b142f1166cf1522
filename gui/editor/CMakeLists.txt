brokerscope_library(gui/editor QT
    SOURCES edit_panel.cpp editing.cpp scenario_editor.cpp settings_panel.cpp
    DEPENDS gui/engine gui/widgets sim/scenario sim/session sim/teach/document sim/tell/scene
    LIBRARIES Qt6::Widgets)
