brokerscope_library(sim/teach/lesson/play
    SOURCES controller.cpp drills.cpp grading.cpp marks.cpp merged_answers.cpp outcome.cpp player.cpp
            practice.cpp progress.cpp progress_file.cpp question_marks.cpp screen.cpp search_index.cpp
            search_tokens.cpp setting_names.cpp solution.cpp staging.cpp steering.cpp subject.cpp
    DEPENDS sim/tell/stage sim/teach/lesson/challenge sim/teach/lesson/model sim/teach/actions
            sim/tell/scene sim/tell/report sim/teach/playback sim/judge/view sim/scenario core/base
            sim/platform
    LIBRARIES fmt::fmt)
