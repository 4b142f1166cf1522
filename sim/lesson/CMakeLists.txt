# What `lesson new` writes is embedded; touching it configures anew.
file(READ lesson_pattern.yaml.in LESSON_PATTERN)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS lesson_pattern.yaml.in)
configure_file(lesson_pattern.cpp.in ${CMAKE_CURRENT_BINARY_DIR}/lesson_pattern.cpp @ONLY)

brokerscope_library(sim/lesson COLD
    SOURCES
        caption.cpp
        challenge.cpp
        challenge_words.cpp
        exploration.cpp
        drills.cpp
        figure_value.cpp
        finder.cpp
        find_stop.cpp
        glossary.cpp
        handout.cpp
        html_page.cpp
        lesson.cpp
        load.cpp
        marks.cpp
        new_lesson.cpp
        outline.cpp
        own_lessons.cpp
        page.cpp
        placements.cpp
        player.cpp
        practice.cpp
        prepared_lesson.cpp
        progress.cpp
        read_lesson.cpp
        rules.cpp
        screen.cpp
        sight.cpp
        site.cpp
        stage_picture.cpp
        stop_here.cpp
        subject.cpp
        values_at.cpp
        wording.cpp
        written_text.cpp
        ${CMAKE_CURRENT_BINARY_DIR}/lesson_pattern.cpp
    DEPENDS sim/run sim/actions sim/judge/metrics sim/tell/report sim/tell/export sim/tell/scene
            sim/search sim/session sim/events sim/judge/trace sim/judge/view sim/judge/check
            sim/scenario core/base
    LIBRARIES fmt::fmt)
