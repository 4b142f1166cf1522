# libFuzzer programs, built by the preset `fuzz` alone (clang, with both sanitizers). CTest's label
# `fuzz` runs each for BROKERSCOPE_FUZZ_SECONDS; to look longer, run one by hand with a folder of
# inputs to start from.
set(BROKERSCOPE_FUZZ_SECONDS 60 CACHE STRING "How long a fuzzer runs as a test")

add_custom_target(fuzzers)
function(brokerscope_fuzzer name)
    cmake_parse_arguments(ARG "" "SEEDS" "DEPENDS" ${ARGN})
    string(REPLACE "/" "_" needs "${ARG_DEPENDS}")
    add_executable(${name} ${name}.cpp)
    add_dependencies(fuzzers ${name})
    target_link_libraries(${name} PRIVATE ${needs} brokerscope_flags)
    target_include_directories(${name} PRIVATE ${PROJECT_BINARY_DIR}/include/tests)
    target_link_options(${name} PRIVATE -fsanitize=fuzzer)
    set(inputs "")
    if(ARG_SEEDS)
        # What it finds new goes into the first folder.
        set(inputs ${CMAKE_CURRENT_BINARY_DIR}/${name}.found ${CMAKE_CURRENT_SOURCE_DIR}/${ARG_SEEDS})
        file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/${name}.found)
    endif()
    add_test(NAME ${name}
        COMMAND ${name} -max_total_time=${BROKERSCOPE_FUZZ_SECONDS} -rss_limit_mb=1024
                -print_final_stats=1 ${inputs})
    set_tests_properties(${name} PROPERTIES LABELS fuzz TIMEOUT 3600)
endfunction()

brokerscope_fuzzer(dump_fuzz DEPENDS sim/run sim/session core/base sim/picture/export)
brokerscope_fuzzer(log_index_fuzz DEPENDS core/log sim/world/disk)
brokerscope_fuzzer(message_fuzz DEPENDS core/protocol)
brokerscope_fuzzer(metadata_record_fuzz SEEDS metadata_records DEPENDS core/protocol)
brokerscope_fuzzer(producer_snapshot_fuzz DEPENDS core/log)
brokerscope_fuzzer(record_batch_fuzz DEPENDS core/record)
brokerscope_fuzzer(trace_fuzz DEPENDS core/base sim/judge/trace)

# `requests` is what client libraries said, connection by connection; request_seeds made it.
brokerscope_fuzzer(request_fuzz SEEDS requests DEPENDS core/protocol sim/scenario sim/serve sim/session)
add_executable(request_seeds request_seeds.cpp)
target_link_libraries(request_seeds PRIVATE core_protocol sim_session brokerscope_flags)
target_include_directories(request_seeds PRIVATE ${PROJECT_BINARY_DIR}/include/tests)
brokerscope_fuzzer(units_fuzz DEPENDS sim/audit/units SEEDS ../audit/files)
