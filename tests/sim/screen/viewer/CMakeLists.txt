brokerscope_test(sim/screen/viewer
    SOURCES continuation_test.cpp first_screen_test.cpp motion_test.cpp pace_test.cpp rebalance_test.cpp records_test.cpp
            search_test.cpp
    DEPENDS sim/screen/viewer sim/screen/search sim/screen/document sim/lessons/play sim/screen/problems
            sim/search/generate
            sim/screen/sandbox/model sim/screen/sandbox/controls sim/screen/playback sim/session sim/scenario
    LIBRARIES fmt::fmt)

add_test(NAME viewer.whole_library
    COMMAND test_sim_screen_viewer --gtest_also_run_disabled_tests --gtest_filter=*DISABLED*)
set_tests_properties(viewer.whole_library PROPERTIES LABELS sweep TIMEOUT 3600)
