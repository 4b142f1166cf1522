brokerscope_test(sim/teach/viewer
    SOURCES continuation_test.cpp motion_test.cpp pace_test.cpp rebalance_test.cpp records_test.cpp
            search_test.cpp
    DEPENDS sim/teach/viewer sim/teach/search sim/teach/document sim/teach/lesson/play
            sim/teach/sandbox/model sim/teach/sandbox/screen sim/teach/playback sim/session sim/scenario
    LIBRARIES fmt::fmt)

add_test(NAME viewer.whole_library
    COMMAND test_sim_teach_viewer --gtest_also_run_disabled_tests --gtest_filter=*DISABLED*)
set_tests_properties(viewer.whole_library PROPERTIES LABELS sweep TIMEOUT 3600)
