brokerscope_library(gui/sandbox QT
    SOURCES sandbox_files.cpp sandbox_page.cpp share_dialog.cpp
    DEPENDS sim/screen/sandbox/screen sim/screen/sandbox/model sim/scenario gui/canvas gui/widgets gui/engine
    LIBRARIES Qt6::Widgets)
