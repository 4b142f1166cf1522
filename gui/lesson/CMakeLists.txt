brokerscope_library(gui/lesson QT
    SOURCES answer_button.cpp glossary_page.cpp lesson_host.cpp lesson_keys.cpp lesson_outcome.cpp
            lesson_panel.cpp lesson_view.cpp setting_boxes.cpp teacher_window.cpp
    DEPENDS gui/widgets gui/engine sim/lessons/publish sim/lessons/play sim/lessons/model
            sim/session sim/picture/scene
    LIBRARIES Qt6::Widgets fmt::fmt)
