# Explanations of random runs with harm: 20 always, 1,000 with `ctest -L sweep`.
brokerscope_test(explanations
    SOURCES explanations_test.cpp subject.cpp
    DEPENDS sim/run
            sim/experiment/sweep sim/session sim/experiment/explain sim/experiment/rerun sim/judge/trace sim/scenario
    LIBRARIES fmt::fmt)
foreach(first 10000 20000 30000 40000)
    add_test(NAME explanations.${first} COMMAND test_explanations)
    set_tests_properties(explanations.${first} PROPERTIES LABELS sweep TIMEOUT 7200
        ENVIRONMENT "BROKERSCOPE_FIRST_SEED=${first};BROKERSCOPE_RUNS=250")
endforeach()
