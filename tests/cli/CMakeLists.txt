brokerscope_test(cli
    SOURCES cli_test.cpp disk_test.cpp reports_test.cpp saved_files_test.cpp sweep_test.cpp
    DEPENDS core/base
    LABEL story)
add_dependencies(test_cli brokerscope)

foreach(part file_options extreme_settings)
    add_test(NAME cli.${part}
        COMMAND ${python} -B -m pytest -q -p no:cacheprovider ${CMAKE_CURRENT_SOURCE_DIR}/${part}_test.py)
    set_tests_properties(cli.${part} PROPERTIES
        LABELS compat TIMEOUT 1200 ENVIRONMENT BROKERSCOPE_EXECUTABLE=$<TARGET_FILE:brokerscope>)
endforeach()
