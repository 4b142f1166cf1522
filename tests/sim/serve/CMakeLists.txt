brokerscope_test(sim/serve
    SOURCES control_socket_test.cpp fetch_sessions_test.cpp odd_requests_test.cpp program_verdicts_test.cpp
            request_frames_test.cpp served_run_test.cpp server_test.cpp
    DEPENDS sim/run sim/screen/actions sim/session/inspect sim/tell/report sim/serve sim/session sim/scenario
            sim/world/guest core/env core/protocol core/record core/base
    LABEL story)

add_test(NAME serve.odd_requests COMMAND test_sim_serve --gtest_filter=OddRequests.*)
set_tests_properties(serve.odd_requests PROPERTIES
    ENVIRONMENT BROKERSCOPE_SEEDS=1-3000 LABELS sweep TIMEOUT 3600)
