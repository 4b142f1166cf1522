# Whatever an ordinary scenario breaks without being allowed to is a false verdict: those that did
# once, the smallest of each kind, and some hundred that are drawn anew from their seeds.
brokerscope_test(verdicts
    SOURCES record_counts_test.cpp account_test.cpp accounted_test.cpp business_record_test.cpp
            effect_properties_test.cpp fault_effects_test.cpp incident_keys_test.cpp
            must_not_pass_test.cpp own_facts_test.cpp properties_test.cpp reported_test.cpp
            rule_pages_test.cpp verdicts_test.cpp
    DEPENDS sim/session sim/search/generate sim/run sim/tell/report sim/scenario core/base
    LABEL scenario)
add_dependencies(test_verdicts brokerscope)
add_test(NAME verdicts.random COMMAND brokerscope sweep --random --seeds 1..300)
set_tests_properties(verdicts.random PROPERTIES LABELS scenario TIMEOUT 300)
foreach(first 1 100001 200001)
    math(EXPR last "${first} + 9999")
    add_test(NAME verdicts.random.${first}
             COMMAND brokerscope sweep --random --seeds ${first}..${last})
    set_tests_properties(verdicts.random.${first} PROPERTIES LABELS sweep TIMEOUT 7200)
endforeach()
add_test(NAME verdicts.effects COMMAND test_verdicts --gtest_filter=EffectProperties.*)
set_tests_properties(verdicts.effects PROPERTIES LABELS sweep TIMEOUT 3600
    ENVIRONMENT "BROKERSCOPE_FIRST_SEED=1001;BROKERSCOPE_RUNS=1000")

# Each fix of the replication protocol: the harm without it, and none with it.
foreach(name kip101-hw-truncation kip101-divergence kip279-fast-failover kip320-zombie-replica
        join-isr-early hw-before-truncate)
    add_test(NAME replication_history.${name}
             COMMAND brokerscope sweep repl-${name} --all-variants --seeds 1..1000)
    set_tests_properties(replication_history.${name} PROPERTIES LABELS sweep TIMEOUT 600)
endforeach()

# The verdict on records, compared with an oracle that reads only the exported events.
foreach(name oracle oracle.long)
    add_test(NAME verdicts.${name} COMMAND ${python} -B -m pytest -q -rP -p no:cacheprovider
             ${CMAKE_CURRENT_SOURCE_DIR}/oracle/verdict_property_test.py)
    set_tests_properties(verdicts.${name} PROPERTIES
        LABELS scenario TIMEOUT 3600 ENVIRONMENT BROKERSCOPE_EXECUTABLE=$<TARGET_FILE:brokerscope>)
endforeach()
set_tests_properties(verdicts.oracle.long PROPERTIES LABELS sweep)
set_property(TEST verdicts.oracle.long APPEND PROPERTY ENVIRONMENT
    BROKERSCOPE_FIRST_SEED=100001 BROKERSCOPE_RUNS=5000)
