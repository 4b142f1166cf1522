brokerscope_test(sim/screen/sandbox
    SOURCES causes_test.cpp everything_test.cpp exposure_test.cpp picture_test.cpp random_actions_test.cpp sandbox_test.cpp
            saved_test.cpp score_test.cpp
    DEPENDS sim/screen/sandbox/controls sim/screen/sandbox/model sim/run sim/scenario
    LIBRARIES fmt::fmt)

add_test(NAME sandbox.twenty_thousand_actions
    COMMAND test_sim_screen_sandbox --gtest_also_run_disabled_tests --gtest_filter=*twenty_thousand*)
set_tests_properties(sandbox.twenty_thousand_actions PROPERTIES LABELS sweep TIMEOUT 3600)
add_test(NAME sandbox.score COMMAND test_sim_screen_sandbox --gtest_filter=SandboxScore.*)
set_tests_properties(sandbox.score PROPERTIES LABELS sweep TIMEOUT 3600
    ENVIRONMENT "BROKERSCOPE_FIRST_SEED=1001;BROKERSCOPE_RUNS=1000")
