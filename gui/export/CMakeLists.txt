brokerscope_library(gui/export QT
    SOURCES export_dialog.cpp film.cpp film_dialog.cpp
    DEPENDS gui/panels gui/widgets gui/canvas gui/engine sim/picture/export sim/picture/scene sim/scenario
    LIBRARIES Qt6::Widgets fmt::fmt)
