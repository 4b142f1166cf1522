qt_add_resources(fonts_resource fonts.qrc)
brokerscope_library(gui/canvas QT
    SOURCES accessible_canvas.cpp canvas.cpp fonts.cpp painter.cpp ${fonts_resource}
    DEPENDS gui/engine sim/picture/scene
    LIBRARIES Qt6::Widgets)
