brokerscope_test(cli
    SOURCES cli_test.cpp disk_test.cpp reports_test.cpp saved_files_test.cpp sweep_test.cpp
    DEPENDS core/base
    LABEL story)
add_dependencies(test_cli brokerscope)
