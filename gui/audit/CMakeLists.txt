brokerscope_library(gui/audit QT
    SOURCES audit_page.cpp
    DEPENDS gui/engine gui/page sim/screen/audit sim/platform sim/scenario/config_files
    LIBRARIES Qt6::Widgets)
