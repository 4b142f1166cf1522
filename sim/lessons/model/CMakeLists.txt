# What `lesson new` writes is embedded; touching it configures anew.
file(READ lesson_pattern.yaml.in LESSON_PATTERN)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS lesson_pattern.yaml.in)
configure_file(lesson_pattern.cpp.in ${CMAKE_CURRENT_BINARY_DIR}/lesson_pattern.cpp @ONLY)

brokerscope_library(sim/lessons/model
    SOURCES lab.cpp tracks.cpp
            caption.cpp challenge_words.cpp figure_value.cpp find_stop.cpp glossary.cpp lesson.cpp
            load.cpp new_lesson.cpp opening.cpp own_lessons.cpp prepared_lesson.cpp read_lesson.cpp
            search_words.cpp stop_here.cpp values_at.cpp written_text.cpp
            ${CMAKE_CURRENT_BINARY_DIR}/lesson_pattern.cpp
    DEPENDS sim/session sim/run sim/picture/scene sim/tell/report sim/judge/metrics sim/judge/check
            sim/judge/view sim/events sim/scenario core/base
    LIBRARIES fmt::fmt)
