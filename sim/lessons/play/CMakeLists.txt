brokerscope_library(sim/lessons/play
    SOURCES controller.cpp drills.cpp grading.cpp marks.cpp merged_answers.cpp outcome.cpp player.cpp
            practice.cpp progress.cpp progress_file.cpp question_marks.cpp screen.cpp search_index.cpp
            search_tokens.cpp setting_names.cpp solution.cpp staging.cpp steering.cpp subject.cpp
    DEPENDS sim/picture/stage sim/lessons/challenge sim/lessons/model sim/screen/actions
            sim/picture/scene sim/tell/report sim/screen/playback sim/judge/view sim/scenario core/base
            sim/platform
    LIBRARIES fmt::fmt utf8proc)
