brokerscope_library(gui/sandbox QT
    SOURCES navigation.cpp sandbox_page.cpp
    DEPENDS sim/sandbox/screen sim/sandbox/model sim/scenario gui/canvas gui/widgets gui/engine
    LIBRARIES Qt6::Widgets)
