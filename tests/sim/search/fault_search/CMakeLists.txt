brokerscope_test(sim/search/fault_search
    SOURCES command_test.cpp coverage_test.cpp drawn_time_test.cpp fault_search_test.cpp
            model_limits_test.cpp narrow_windows_test.cpp scorecard_test.cpp
    DEPENDS sim/search/fault_search sim/search/sweep sim/run sim/scenario)
add_dependencies(test_sim_search_fault_search brokerscope)

foreach(models one-broker one-rack network clients operations errors one-rack,network,clients,operations,errors)
    string(REPLACE "," "+" name ${models})
    add_test(NAME fault_search.safe_configuration.${name}
             COMMAND brokerscope sweep --faults ${models} --seeds 1..10000
                     ${PROJECT_SOURCE_DIR}/docs/examples/safe-shop.yaml)
    set_tests_properties(fault_search.safe_configuration.${name} PROPERTIES LABELS sweep TIMEOUT 3600)
endforeach()

file(GLOB anomalies ${CMAKE_CURRENT_SOURCE_DIR}/anomalies/*.yaml)
foreach(file IN LISTS anomalies)
    get_filename_component(name ${file} NAME_WE)
    add_test(NAME fault_search.fixed_anomaly.${name}
             COMMAND brokerscope sweep ${file} --variant fixed --faults one-broker,network,clients,operations,errors)
    set_tests_properties(fault_search.fixed_anomaly.${name} PROPERTIES LABELS sweep TIMEOUT 600)
endforeach()
