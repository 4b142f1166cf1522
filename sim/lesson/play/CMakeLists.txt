brokerscope_library(sim/lesson/play
    SOURCES drills.cpp finder.cpp marks.cpp player.cpp practice.cpp progress.cpp
            progress_file.cpp screen.cpp search_index.cpp search_tokens.cpp solution.cpp subject.cpp
    DEPENDS sim/lesson/challenge sim/lesson/model sim/actions sim/tell/scene sim/tell/report
            core/base
    LIBRARIES fmt::fmt)
