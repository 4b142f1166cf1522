brokerscope_library(gui/editor QT
    SOURCES edit_panel.cpp editing.cpp scenario_editor.cpp
    DEPENDS gui/engine gui/widgets gui/page sim/scenario sim/session sim/screen/document sim/screen/results sim/picture/scene
    LIBRARIES Qt6::Widgets)
