brokerscope_test(tidy SOURCES tidy_test.cpp chinese_test.cpp source_tree.cpp DEPENDS core/trace LABEL tidy)

add_test(NAME lint.gate COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/lint_test.py)
set_tests_properties(lint.gate PROPERTIES LABELS tools TIMEOUT 600)
add_test(NAME build.compiler_cache COMMAND ${python} -B -m pytest -q -p no:cacheprovider
                                           ${CMAKE_CURRENT_SOURCE_DIR}/compiler_cache_test.py)
set_tests_properties(build.compiler_cache PROPERTIES LABELS tools TIMEOUT 600)
