brokerscope_library(sim/lesson/play
    SOURCES drills.cpp finder.cpp marks.cpp mentions.cpp notes.cpp outcome.cpp player.cpp
            practice.cpp progress.cpp progress_file.cpp screen.cpp search_index.cpp
            search_tokens.cpp solution.cpp state_tags.cpp steering.cpp subject.cpp tags.cpp
            details.cpp
    DEPENDS sim/lesson/challenge sim/lesson/model sim/actions sim/tell/scene sim/tell/report
            sim/playback sim/judge/view sim/scenario core/base
    LIBRARIES fmt::fmt)
