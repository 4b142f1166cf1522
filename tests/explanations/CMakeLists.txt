# Properties of the explanations of random runs: 12 always, 400 with `ctest -L sweep`.
brokerscope_test(explanations
    SOURCES cases_test.cpp kafka_view_test.cpp large_incidents_test.cpp plain_answers_test.cpp
            properties_test.cpp remedies_test.cpp
    DEPENDS sim/explain sim/search/generate sim/session
    LIBRARIES fmt::fmt)
add_dependencies(test_explanations brokerscope)
foreach(first 10000 20000 30000 40000)
    add_test(NAME explanations.${first} COMMAND test_explanations --gtest_filter=*random*)
    set_tests_properties(explanations.${first} PROPERTIES LABELS sweep TIMEOUT 7200
        ENVIRONMENT "BROKERSCOPE_FIRST_SEED=${first};BROKERSCOPE_RUNS=100")
endforeach()
