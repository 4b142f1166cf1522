# A test runs for a moment and is compiled from scratch: full optimisation of its own code would cost
# more than it gains.
add_compile_options($<$<CONFIG:Release>:-Og>)

precompile(tests LIBRARIES GTest::gtest GTest::gmock
           HEADERS <filesystem> <fstream> <gtest/gtest.h> <gmock/gmock.h> <sim/world/node/world.h>)
precompile(sim_tests LIBRARIES GTest::gtest GTest::gmock
           HEADERS <filesystem> <fstream> <gtest/gtest.h> <gmock/gmock.h> ${precompiled_for_sim}
                   <sim/run/run.h> <sim/session/recording.h>)
if(TARGET gui_canvas)
    precompile(window_tests LIBRARIES GTest::gtest GTest::gmock Qt6::Widgets
               HEADERS <gtest/gtest.h> ${precompiled_for_window}
               OPTIONS -DQT_NO_KEYWORDS -DQT_NO_CAST_FROM_ASCII -DQT_NO_CAST_TO_ASCII)
endif()

configure_file(support/paths.cpp.in paths.cpp @ONLY)
add_library(test_paths STATIC ${CMAKE_CURRENT_BINARY_DIR}/paths.cpp)
target_include_directories(test_paths PUBLIC ${PROJECT_BINARY_DIR}/include/tests)

add_library(synthetic_run STATIC support/synthetic_run.cpp)
target_link_libraries(synthetic_run PUBLIC core_trace test_paths PRIVATE brokerscope_flags)

# ./dev test --rest runs the tests with the label `waits` in a second CTest, which keeps its logs in this folder.
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/waiting/CTestTestfile.cmake
     CONTENT "subdirs(../tests)\n")

# It has the packages of requirements.txt. ./dev installs it.
set(python ${PROJECT_SOURCE_DIR}/build/tools/python/bin/python)

add_subdirectory(tidy)
add_subdirectory(core)
add_subdirectory(sim)
add_subdirectory(cli)
add_subdirectory(inputs)
add_subdirectory(docs)
add_subdirectory(groups)
add_subdirectory(verdicts)
add_subdirectory(explanations)
add_subdirectory(mutants)
add_subdirectory(probe)
add_subdirectory(compat)
add_subdirectory(clients)
add_subdirectory(crash_test)
add_subdirectory(serve)
add_subdirectory(audit)
add_subdirectory(fixtures)
add_subdirectory(conformance)
add_subdirectory(install)
add_subdirectory(web)
if(TARGET gui_canvas)
    add_dependencies(module_tests brokerscope-gui)
    add_subdirectory(gui)
endif()
if(BROKERSCOPE_FUZZ)
    add_subdirectory(fuzz)
endif()
