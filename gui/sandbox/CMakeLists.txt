brokerscope_library(gui/sandbox QT
    SOURCES sandbox_files.cpp sandbox_page.cpp share_dialog.cpp
    DEPENDS sim/screen/sandbox/controls sim/screen/sandbox/model sim/scenario gui/panels gui/page gui/canvas gui/widgets gui/engine
    LIBRARIES Qt6::Widgets)
