brokerscope_library(gui/lesson QT
    SOURCES lesson_host.cpp lesson_panel.cpp lesson_view.cpp teacher_window.cpp
    DEPENDS gui/widgets gui/engine gui/page sim/lessons/publish sim/lessons/play sim/lessons/model
            sim/session sim/picture/scene sim/screen/course sim/screen/lesson
    LIBRARIES Qt6::Widgets fmt::fmt)
