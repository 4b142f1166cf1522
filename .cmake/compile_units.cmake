# How sources become objects quickly: precompiled headers, and several sources at once.

# With BROKERSCOPE_PRECOMPILE, the headers that most sources include are parsed once for each kind of
# target: `product`, `sim`, `window`, `tests`, `sim_tests` and `window_tests`. That grants no include:
# `tests/tidy` and the presets without it check them. g++ keeps the optimization options in a precompiled
# header, so hot sources have their own kinds.
set(precompiled_headers
    <algorithm> <array> <cstdint> <deque> <expected> <functional> <map> <memory> <optional> <set> <span>
    <string> <string_view> <utility> <variant> <vector> <fmt/format.h> <core/trace/event_sink.h>)
set(precompiled_for_sim <sim/scenario/scenario.h> <sim/judge/verdict/report.h>)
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

# Moves the sources that have a deliberate mistake from the list `from` to the list `to`. They are gathered
# among themselves, so that tests/mutants can put others in their place.
function(take_mutated from to)
    set(taken "")
    foreach(source IN LISTS ${from})
        file(STRINGS ${source} has_mutant REGEX "^#include \"core/base/mutant[.]h\"" LIMIT_COUNT 1)
        if(has_mutant)
            list(APPEND taken ${source})
            list(REMOVE_ITEM ${from} ${source})
        endif()
    endforeach()
    set(${from} ${${from}} PARENT_SCOPE)
    set(${to} ${taken} PARENT_SCOPE)
endfunction()

# The sources that can be gathered. Generated ones have an absolute path.
set(own_source "^[a-z][a-z_0-9/]*[.]cpp$")

# With BROKERSCOPE_GATHER, compiles the sources of a target up to forty at a time.
function(gather_sources target)
    set(plain ${ARGN})
    list(FILTER plain INCLUDE REGEX ${own_source})
    list(LENGTH plain count)
    if(NOT BROKERSCOPE_GATHER OR count LESS 2)
        return()
    endif()
    take_mutated(plain mutated)
    foreach(kind plain mutated)
        write_gathered(groups ${CMAKE_CURRENT_BINARY_DIR}/gathered/${target}/${kind} 40 ${${kind}})
        target_sources(${target} PRIVATE ${groups})
    endforeach()
    set_source_files_properties(${plain} ${mutated} PROPERTIES HEADER_FILE_ONLY ON)
endfunction()
