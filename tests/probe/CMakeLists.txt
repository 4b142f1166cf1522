# The core, the world and the scenarios without what only looks at runs, built by every compiler at several
# levels of optimisation: the same seed must give the same trace in all of them (docs/architecture.md).
# Core and world are gathered in a few large sources, because headers are what a compiler spends its
# time on.

file(GLOB_RECURSE sources RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS
    ${PROJECT_SOURCE_DIR}/core/*.cpp ${PROJECT_SOURCE_DIR}/sim/*.cpp)
foreach(unused
        "sim/platform/(allocator|control|crew|process|socket|worker|.*_(browser|macos|windows))"
        "core/base/crc32c_"
        "sim/(audit|cli|crash_test|explain|lessons|pages|picture|screen|search|serve|tell)/"
        "sim/(judge/view|session/inspect)/"
        "sim/scenario/(write/(differences|write)|format/schema)"
        "sim/run/guests/(acts_from_outside|guest_recording)"
        "sim/session/(action_time|confirmed|journal|portable_actions|recording|replay|served_run|session|stored_|version)"
        "sim/judge/trace/(causes/(carriers|causal_graph|trace_index)|files/(schema_|stored_schema|trace_))")
    list(FILTER sources EXCLUDE REGEX "^${unused}")
endforeach()
list(SORT sources)
list(TRANSFORM sources PREPEND ${PROJECT_SOURCE_DIR}/)
write_gathered(gathered ${CMAKE_CURRENT_BINARY_DIR}/gathered 100 ${sources} ${CMAKE_CURRENT_SOURCE_DIR}/hash_probe.cpp)
list(APPEND gathered ${PROJECT_BINARY_DIR}/sim/session/checkout.cpp
     ${PROJECT_BINARY_DIR}/sim/language/compiled_catalogs.cpp)
list(JOIN precompiled_headers "\n#include " includes)
file(CONFIGURE OUTPUT common.h CONTENT "#include ${includes}\n")

# probe_program(NAME COMPILER g++ FLAGS -O0) makes hash_probe_NAME with the
# target NAME_probe, which is no part of `all`.
function(probe_program name)
    cmake_parse_arguments(ARG "" "" "COMPILER;FLAGS" ${ARGN})
    set(folder ${CMAKE_CURRENT_BINARY_DIR}/${name})
    file(MAKE_DIRECTORY ${folder})
    set(compile ${CMAKE_CXX_COMPILER_LAUNCHER} ${ARG_COMPILER} -std=c++23 -g0 -w -ffp-contract=off
        -I${PROJECT_SOURCE_DIR} ${ARG_FLAGS}
        "-DBROKERSCOPE_VERSION=\"${PROJECT_VERSION}\"")
    set(precompiled "")
    if(ARG_COMPILER MATCHES clang)
        set(precompiled ${folder}/common.pch)
        add_custom_command(OUTPUT ${precompiled}
            COMMAND ${compile} -fpch-instantiate-templates -Xclang -emit-pch -MD -MF ${precompiled}.d
                    -x c++-header -c ${CMAKE_CURRENT_BINARY_DIR}/common.h -o ${precompiled}
            DEPFILE ${precompiled}.d
            COMMENT "Probe: ${name}/common.pch" VERBATIM)
        list(APPEND compile -include-pch ${precompiled})
    endif()
    set(objects "")
    foreach(source IN LISTS gathered)
        get_filename_component(stem ${source} NAME_WE)
        set(object ${folder}/${stem}.o)
        list(APPEND objects ${object})
        add_custom_command(OUTPUT ${object}
            COMMAND ${compile} -MMD -MF ${object}.d -c ${source} -o ${object}
            DEPENDS ${source} ${precompiled}
            DEPFILE ${object}.d
            COMMENT "Probe: ${name}/${stem}" VERBATIM)
    endforeach()
    add_custom_command(OUTPUT hash_probe_${name}
        COMMAND ${ARG_COMPILER} ${objects} -o hash_probe_${name}
                -lfmt -lyaml -lz -llz4 -lsnappy -lzstd -lisal -lre2 -lsqlite3
        DEPENDS ${objects}
        COMMENT "Probe: ${name}" VERBATIM)
    add_custom_target(${name}_probe DEPENDS hash_probe_${name})
endfunction()

add_executable(hash_probe hash_probe.cpp)
target_link_libraries(hash_probe PRIVATE sim_session brokerscope_flags)
use_precompiled(hash_probe sim)
add_dependencies(module_tests hash_probe)

# Each probe against scenarios/hashes.txt: the release build for seeds 1 to 3 and twice in its process,
# the others once, and without the largest scenarios.
set(compare bash ${CMAKE_CURRENT_SOURCE_DIR}/compare_hashes.sh
    ${PROJECT_SOURCE_DIR}/scenarios/hashes.txt)
add_test(NAME scenario.hashes.release
    COMMAND ${compare} $<TARGET_FILE:hash_probe> --seeds 1..3 --twice --expect)
set_tests_properties(scenario.hashes.release PROPERTIES LABELS scenario TIMEOUT 900)

# In CI, the web engine is the second compiler for a few scenarios (web.hashes). `ctest -L cross` builds and compares these too.
# clang_O0 has the mutants compiled in and none chosen, which must change nothing.
set(cross gcc_O0 clang_O0 clang_O2)
block()
    include(${PROJECT_SOURCE_DIR}/.cmake/clang.cmake)
    set(clang ${CMAKE_CXX_COMPILER} ${CMAKE_CXX_FLAGS_INIT} ${CMAKE_EXE_LINKER_FLAGS_INIT})
    probe_program(clang_O0 COMPILER ${clang} FLAGS -O0 -DBROKERSCOPE_MUTANTS)
    probe_program(clang_O2 COMPILER ${clang} FLAGS -O2)
endblock()
probe_program(gcc_O0 COMPILER g++ FLAGS -O0)
foreach(name IN LISTS cross)
    add_test(NAME scenario.hashes.${name}.build
        COMMAND ${CMAKE_COMMAND} --build ${PROJECT_BINARY_DIR} --target ${name}_probe)
    set_tests_properties(scenario.hashes.${name}.build PROPERTIES
        LABELS cross TIMEOUT 3600 FIXTURES_SETUP ${name} RESOURCE_LOCK cross_build)
    add_test(NAME scenario.hashes.${name}
        COMMAND ${compare} ${CMAKE_CURRENT_BINARY_DIR}/hash_probe_${name} --seeds 1..3 --small)
    set_tests_properties(scenario.hashes.${name} PROPERTIES
        LABELS cross TIMEOUT 3600 FIXTURES_REQUIRED ${name})
endforeach()

# Every scenario and variant with two hundred seeds, twice each: ctest -L sweep
foreach(shard 0 1 2 3)
    add_test(NAME scenario.sweep.${shard}
        COMMAND hash_probe --seeds 1..200 --twice --expect --shard ${shard}/4)
    set_tests_properties(scenario.sweep.${shard} PROPERTIES LABELS sweep TIMEOUT 7200)
endforeach()
