brokerscope_test(sim/search/sweep
    SOURCES crew_test.cpp ordinary_scenario_test.cpp random_runs_test.cpp seeds_test.cpp
            shrink_test.cpp tally_test.cpp
    DEPENDS sim/search/sweep sim/run sim/scenario)
add_test(NAME search.random_runs.many COMMAND test_sim_search_sweep --gtest_filter=RandomRuns.*)
set_tests_properties(search.random_runs.many PROPERTIES
    ENVIRONMENT BROKERSCOPE_THOROUGH=1 LABELS sweep TIMEOUT 3600)
add_test(NAME search.one_broker_at_a_time
         COMMAND brokerscope sweep --seeds 1..1000
                 ${PROJECT_SOURCE_DIR}/docs/examples/one-broker-at-a-time.yaml)
set_tests_properties(search.one_broker_at_a_time PROPERTIES LABELS sweep TIMEOUT 1800)
