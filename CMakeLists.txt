cmake_minimum_required(VERSION 3.25)
project(brokerscope VERSION 0.4.0 LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)

if(PROJECT_IS_TOP_LEVEL)
    set(within_another_project OFF)
else()
    set(within_another_project ON)
endif()
option(BROKERSCOPE_TESTS "Build the test suite" ${PROJECT_IS_TOP_LEVEL})
option(BROKERSCOPE_WINDOW "Build the window, where Qt 6 is found" ${PROJECT_IS_TOP_LEVEL})
option(BROKERSCOPE_WERROR "Warnings are errors" OFF)
option(BROKERSCOPE_SANITIZE "AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
option(BROKERSCOPE_GATHER "Compile several sources at once: far quicker from scratch, slower after an edit"
    ${within_another_project})
option(BROKERSCOPE_PRECOMPILE "Precompile the headers that everybody reads: quicker from scratch" OFF)
option(BROKERSCOPE_FUZZ "libFuzzer programs (clang only)" OFF)
set(BROKERSCOPE_PORTABLE "" CACHE PATH "The toolchain of a portable build; ./dev package --target sets it")

if(within_another_project)
    # Only that is built which it uses; it sees the libraries behind ours; its strictness is for its own code.
    set_property(DIRECTORY PROPERTY EXCLUDE_FROM_ALL TRUE)
    set(CMAKE_FIND_PACKAGE_TARGETS_GLOBAL TRUE)
    set(CMAKE_COMPILE_WARNING_AS_ERROR OFF)
endif()

find_program(CCACHE ccache)
if(CCACHE AND PROJECT_IS_TOP_LEVEL AND NOT DEFINED CMAKE_CXX_COMPILER_LAUNCHER)
    set(CMAKE_CXX_COMPILER_LAUNCHER ${PROJECT_SOURCE_DIR}/.cmake/ccache.sh)
    set(CMAKE_C_COMPILER_LAUNCHER ${CMAKE_CXX_COMPILER_LAUNCHER})
endif()

if(EMSCRIPTEN OR BROKERSCOPE_PORTABLE)
    include(.cmake/source_libraries.cmake)
else()
    find_package(fmt REQUIRED)
    find_package(yaml-cpp REQUIRED)
    find_package(ZLIB REQUIRED)
    find_package(SQLite3 REQUIRED)
    find_package(Threads REQUIRED)
endif()
# The window needs Qt; everything else is built without it.
if(BROKERSCOPE_WINDOW)
    find_package(Qt6 6.4 QUIET COMPONENTS Widgets Test)
endif()

# What every target is compiled with. -ffp-contract=off: no compiler may fuse floating-point operations
# and so print another figure.
add_library(brokerscope_flags INTERFACE)
target_compile_options(brokerscope_flags INTERFACE
    -Wall -Wextra -Wpedantic -Wconversion -Wold-style-cast -Wnon-virtual-dtor
    -Wno-missing-field-initializers -ffp-contract=off)
if(NOT BROKERSCOPE_GATHER)
    # A name of one file may stand in another: together they are no one's scope.
    target_compile_options(brokerscope_flags INTERFACE -Wshadow)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    target_compile_options(brokerscope_flags INTERFACE -Wshadow=local)
endif()
if(BROKERSCOPE_GATHER AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    # Else a tenth of the time goes into collecting garbage. In KiB: a compiler stays below 2 GiB.
    target_compile_options(brokerscope_flags INTERFACE --param=ggc-min-heapsize=900000)
endif()
if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
    # libstdc++ 12 itself uses what C++17 deprecated, inside std::stable_sort.
    target_compile_options(brokerscope_flags INTERFACE
        -Wno-missing-designated-field-initializers -Wno-deprecated-declarations)
endif()
if(EMSCRIPTEN)
    # There, size_t has 32 bits. The native build reports the other conversions.
    target_compile_options(brokerscope_flags INTERFACE -Wno-shorten-64-to-32 -Wno-sign-conversion)
endif()
if(BROKERSCOPE_WERROR)
    target_compile_options(brokerscope_flags INTERFACE -Werror)
    # A newer library may deprecate what Debian's version needs; that must not stop a user's build.
    target_compile_options(brokerscope_flags INTERFACE -Wno-error=deprecated-declarations)
    if(BROKERSCOPE_GATHER AND CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 13)
        # g++ 12 takes a moved std::string or std::expected for an overflow, depending on what it inlines.
        target_compile_options(brokerscope_flags INTERFACE -Wno-error=array-bounds
            -Wno-error=maybe-uninitialized -Wno-error=restrict -Wno-error=stringop-overflow)
    endif()
endif()
if(BROKERSCOPE_SANITIZE)
    target_compile_options(brokerscope_flags INTERFACE
        -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer)
    target_link_options(brokerscope_flags INTERFACE -fsanitize=address,undefined)
endif()
if(BROKERSCOPE_FUZZ)
    target_compile_options(brokerscope_flags INTERFACE -fsanitize=fuzzer-no-link)
endif()

# With BROKERSCOPE_PRECOMPILE, the headers that most sources include are parsed once for each kind of
# target: `product`, `sim`, `window`, `tests`, `sim_tests` and `window_tests`. That grants no include:
# `tests/tidy` and the presets without it check them.
set(precompiled_headers
    <algorithm> <array> <cstdint> <deque> <expected> <functional> <map> <memory> <optional> <set> <span>
    <string> <string_view> <utility> <variant> <vector> <fmt/format.h> <core/trace/event_sink.h>)
set(precompiled_for_sim <nlohmann/json.hpp> <sim/scenario/scenario.h> <sim/judge/verdict/report.h>)
set(precompiled_for_window
    <QApplication> <QBoxLayout> <QLabel> <QMainWindow> <QMenu> <QPainter> <QPushButton> <QString> <QToolButton>
    <sim/judge/verdict/report.h> <sim/session/recording.h>)
function(precompile kind)
    cmake_parse_arguments(ARG "" "" "LIBRARIES;HEADERS;OPTIONS" ${ARGN})
    if(NOT BROKERSCOPE_PRECOMPILE)
        return()
    endif()
    set(empty ${PROJECT_BINARY_DIR}/precompiled/${kind}.cpp)
    file(CONFIGURE OUTPUT ${empty} CONTENT "")
    add_library(precompiled_${kind} OBJECT ${empty})
    target_link_libraries(precompiled_${kind} PRIVATE brokerscope_flags fmt::fmt ${ARG_LIBRARIES})
    target_include_directories(precompiled_${kind} PRIVATE ${PROJECT_SOURCE_DIR})
    target_compile_options(precompiled_${kind} PRIVATE ${ARG_OPTIONS})
    target_precompile_headers(precompiled_${kind} PRIVATE ${precompiled_headers} ${ARG_HEADERS})
endfunction()
function(use_precompiled target kind)
    if(TARGET precompiled_${kind})
        target_link_libraries(${target} PRIVATE fmt::fmt)  # for its FMT_SHARED
        target_precompile_headers(${target} REUSE_FROM precompiled_${kind})
        if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
            # Unlike g++, clang opens the original headers again.
            target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR})
        endif()
    endif()
endfunction()

# Writes sources into `folder` that include at most `size` of the given ones each, and lists them in `result`.
# Which ones go together is found out anew when one changes (.cmake/gather.awk). They are included by
# their path from the root. CMake's UNITY_BUILD writes absolute paths, which no other checkout finds in ccache.
function(write_gathered result folder size)
    set(gathered "")
    if(ARGN)
        file(MAKE_DIRECTORY ${folder})
        set(members "")
        foreach(source IN LISTS ARGN)
            cmake_path(ABSOLUTE_PATH source NORMALIZE)
            cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${PROJECT_SOURCE_DIR})
            list(APPEND members ${source})
        endforeach()
        execute_process(COMMAND awk -v size=${size} -v out=${folder} -f .cmake/gather.awk ${members}
            WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} OUTPUT_VARIABLE groups COMMAND_ERROR_IS_FATAL ANY)
        set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${ARGN})
        math(EXPR last "${groups} - 1")
        foreach(group RANGE ${last})
            list(APPEND gathered ${folder}/unity_${group}.cpp)
        endforeach()
    endif()
    set(${result} ${gathered} PARENT_SCOPE)
endfunction()

# With BROKERSCOPE_GATHER, compiles the sources of a target up to forty at a time. Those that have a deliberate
# mistake stay among themselves, so that tests/mutants can put others in their place.
function(gather_sources target)
    set(plain ${ARGN})
    list(FILTER plain INCLUDE REGEX "^[a-z][a-z_0-9/]*[.]cpp$")
    list(LENGTH plain count)
    if(NOT BROKERSCOPE_GATHER OR count LESS 2)
        return()
    endif()
    set(mutated "")
    foreach(source IN LISTS plain)
        file(STRINGS ${source} has_mutant REGEX "^#include \"core/base/mutant[.]h\"" LIMIT_COUNT 1)
        if(has_mutant)
            list(REMOVE_ITEM plain ${source})
            list(APPEND mutated ${source})
        endif()
    endforeach()
    foreach(kind plain mutated)
        write_gathered(groups ${CMAKE_CURRENT_BINARY_DIR}/gathered/${target}/${kind} 40 ${${kind}})
        target_sources(${target} PRIVATE ${groups})
    endforeach()
    set_source_files_properties(${plain} ${mutated} PROPERTIES HEADER_FILE_ONLY ON)
endfunction()

# brokerscope_library(core/log SOURCES a.cpp b.cpp DEPENDS core/record core/env LIBRARIES fmt::fmt)
#
# A library a folder. Its include path is a folder of links that holds this folder alone, and a user
# sees the folders that it names under DEPENDS (and those that their headers need): any other include
# does not compile. Without SOURCES it is headers only. With QT its
# headers go through moc.
function(brokerscope_library folder)
    cmake_parse_arguments(ARG "QT" "" "SOURCES;DEPENDS;LIBRARIES" ${ARGN})
    string(REPLACE "/" "_" target ${folder})
    get_filename_component(parent ${folder} DIRECTORY)
    set(view ${PROJECT_BINARY_DIR}/include/${target})
    file(MAKE_DIRECTORY ${view}/${parent})
    file(CREATE_LINK ${PROJECT_SOURCE_DIR}/${folder} ${view}/${folder} SYMBOLIC)
    set(needs "")
    foreach(dependency IN LISTS ARG_DEPENDS)
        string(REPLACE "/" "_" dependency ${dependency})
        list(APPEND needs ${dependency})
    endforeach()
    if(ARG_SOURCES)
        add_library(${target} STATIC ${ARG_SOURCES})
        target_include_directories(${target} PUBLIC ${view})
        target_link_libraries(${target} PUBLIC ${needs} ${ARG_LIBRARIES} PRIVATE brokerscope_flags)
        set_target_properties(${target} PROPERTIES AUTOMOC ${ARG_QT})
        gather_sources(${target} ${ARG_SOURCES})
        if(ARG_QT)
            use_precompiled(${target} window)
        elseif(folder MATCHES "^sim/" AND NOT folder MATCHES "^sim/(scenario|world)|bench")
            use_precompiled(${target} sim)
        else()
            use_precompiled(${target} product)
        endif()
    else()
        add_library(${target} INTERFACE)
        target_include_directories(${target} INTERFACE ${view})
        target_link_libraries(${target} INTERFACE ${needs} ${ARG_LIBRARIES})
    endif()
endfunction()

# brokerscope_test(core/log SOURCES log_test.cpp DEPENDS core/log [LABEL unit] [LIBRARIES ...])
#
# One GoogleTest program a folder of tests; each TEST is a test of CTest with the label (default unit).
function(brokerscope_test folder)
    cmake_parse_arguments(ARG "" "LABEL" "SOURCES;DEPENDS;LIBRARIES" ${ARGN})
    string(REPLACE "/" "_" target test_${folder})
    set(needs "")
    foreach(dependency IN LISTS ARG_DEPENDS)
        string(REPLACE "/" "_" dependency ${dependency})
        list(APPEND needs ${dependency})
    endforeach()
    if(NOT ARG_LABEL)
        set(ARG_LABEL unit)
    endif()
    add_executable(${target} ${ARG_SOURCES})
    gather_sources(${target} ${ARG_SOURCES})
    target_link_libraries(${target} PRIVATE
        ${needs} ${ARG_LIBRARIES} brokerscope_flags test_paths GTest::gtest_main GTest::gmock)
    if(folder MATCHES "^gui/")
        use_precompiled(${target} window_tests)
    elseif(needs MATCHES "sim_(run|session|judge_verdict|tell_report)")
        use_precompiled(${target} sim_tests)
    else()
        use_precompiled(${target} tests)
    endif()
    # What `./dev sanitize` builds and runs: the core, the sandbox, and what reads files of others.
    if(folder MATCHES "^(core/|sim/(judge/trace|teach/sandbox|scenario|tell/export)$)" AND NOT ARG_LABEL STREQUAL bench)
        add_dependencies(sanitized_tests ${target})
    endif()
    gtest_discover_tests(${target} DISCOVERY_TIMEOUT 60 PROPERTIES LABELS ${ARG_LABEL} TIMEOUT 600)
endfunction()

precompile(product)
precompile(sim HEADERS ${precompiled_for_sim})
if(BROKERSCOPE_WINDOW AND Qt6_FOUND)
    precompile(window LIBRARIES Qt6::Widgets HEADERS ${precompiled_for_window}
               OPTIONS -DQT_NO_KEYWORDS -DQT_NO_CAST_FROM_ASCII -DQT_NO_CAST_TO_ASCII)
endif()

if(BROKERSCOPE_TESTS)
    enable_testing()
    find_package(GTest REQUIRED)
    include(GoogleTest)
    add_custom_target(sanitized_tests)
    # Tests include each other's support as "tests/support/…" and see nothing else of the root.
    file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/include/tests)
    file(CREATE_LINK ${PROJECT_SOURCE_DIR}/tests ${PROJECT_BINARY_DIR}/include/tests/tests SYMBOLIC)
endif()

add_subdirectory(core)
add_subdirectory(sim)
if(BROKERSCOPE_WINDOW AND Qt6_FOUND)
    add_subdirectory(gui)
elseif(BROKERSCOPE_WINDOW)
    message(STATUS "Qt 6 was not found: all but the window is built")
endif()
if(BROKERSCOPE_TESTS)
    add_subdirectory(tests)
endif()

# What other projects link (docs/reference/library.md).
include(.cmake/forwarding_headers.cmake)
function(brokerscope_part name)
    add_library(brokerscope_${name} INTERFACE)
    add_library(brokerscope::${name} ALIAS brokerscope_${name})
    target_link_libraries(brokerscope_${name} INTERFACE ${ARGN})
    target_include_directories(brokerscope_${name} INTERFACE ${forwarding_folder})
    target_compile_features(brokerscope_${name} INTERFACE cxx_std_23)
endfunction()
brokerscope_part(core core_broker core_controller core_producer core_consumer)
brokerscope_part(world sim_world_node)
brokerscope_part(session sim_session sim_teach_actions sim_session_inspect sim_experiment_explain sim_compat)

if(EMSCRIPTEN)
    add_subdirectory(gui/web)
elseif(PROJECT_IS_TOP_LEVEL)
    include(.packaging/install.cmake)
endif()
