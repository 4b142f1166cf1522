brokerscope_test(sim/lessons
    SOURCES caption_test.cpp challenge_test.cpp chart_test.cpp lesson_test.cpp opening_test.cpp
            own_lessons_test.cpp player_test.cpp practice_test.cpp progress_test.cpp search_test.cpp
            labs_test.cpp tracks_test.cpp sight_test.cpp staging_test.cpp wording_test.cpp
    DEPENDS sim/picture/stage sim/lessons/model sim/lessons/challenge sim/lessons/play sim/lessons/publish sim/lessons/lint
            sim/picture/scene sim/session sim/judge/view sim/scenario)
# Every lesson of the library, against every rule; with few runs for what is impossible. `ctest -L sweep`
# takes as many seeds as `brokerscope lesson test` does.
add_test(NAME lesson.rules COMMAND brokerscope lesson test --explore 60 --seeds 4)
add_test(NAME lesson.rules.all COMMAND brokerscope lesson test)
set_tests_properties(lesson.rules.all PROPERTIES LABELS sweep TIMEOUT 7200)
set_tests_properties(lesson.rules PROPERTIES LABELS scenario TIMEOUT 1800)
