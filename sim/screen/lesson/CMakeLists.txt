brokerscope_library(sim/screen/lesson
    SOURCES chapters.cpp lesson_input.cpp lesson_keys.cpp step_page.cpp teacher_page.cpp
    DEPENDS core/base sim/scenario sim/screen/page sim/lessons/model sim/lessons/play sim/lessons/publish
            sim/picture/stage
    LIBRARIES fmt::fmt)
