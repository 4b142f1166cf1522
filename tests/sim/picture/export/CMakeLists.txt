brokerscope_test(sim/picture/export
    SOURCES dump_test.cpp export_test.cpp page_test.cpp svg_test.cpp
    DEPENDS core/record core/trace synthetic_run sim/picture/export sim/picture/scene sim/judge/trace)

# The memory limit of tests/inputs/export_test.cpp at full size: 1 000 000 records in 500 MB.
add_test(NAME export.million_records COMMAND test_inputs --gtest_also_run_disabled_tests
    --gtest_filter=ExportMemory.DISABLED_*)
set_tests_properties(export.million_records PROPERTIES LABELS sweep TIMEOUT 1800)
