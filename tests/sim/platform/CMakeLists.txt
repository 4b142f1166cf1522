brokerscope_test(sim/platform
    SOURCES processes_test.cpp real_storage_test.cpp
    DEPENDS sim/platform sim/cli/bench core/log sim/world/disk)
add_test(NAME platform.compiles COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/compiles.sh)
set_tests_properties(platform.compiles PROPERTIES LABELS tools TIMEOUT 900)
