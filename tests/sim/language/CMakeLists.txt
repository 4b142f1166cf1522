brokerscope_test(sim/language SOURCES catalog_test.cpp DEPENDS sim/language)

add_test(NAME catalog.is_current COMMAND ${PROJECT_SOURCE_DIR}/sim/language/update.sh --check)
set_tests_properties(catalog.is_current PROPERTIES LABELS tidy TIMEOUT 120)
add_test(NAME catalog.may_be_unfinished COMMAND ${CMAKE_COMMAND} -P ${CMAKE_CURRENT_SOURCE_DIR}/read_catalog_test.cmake)
set_tests_properties(catalog.may_be_unfinished PROPERTIES LABELS unit)
