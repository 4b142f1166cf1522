brokerscope_test(sim/picture/stage
    SOURCES any_size_test.cpp client_code_test.cpp disk_signs_test.cpp harm_test.cpp layers_test.cpp score_test.cpp slots_test.cpp
            stage_test.cpp
    DEPENDS sim/picture/stage sim/picture/scene sim/picture/export sim/session sim/judge/view sim/scenario sim/judge/trace)
add_test(NAME stage.score COMMAND test_sim_picture_stage --gtest_filter=StageScore.equals*)
set_tests_properties(stage.score PROPERTIES LABELS sweep TIMEOUT 3600
    ENVIRONMENT "BROKERSCOPE_FIRST_SEED=1001;BROKERSCOPE_RUNS=1000")
