# Files that earlier releases stored.
brokerscope_test(compat
    SOURCES earlier_files_test.cpp release_7c202b3_test.cpp scenario_schema_test.cpp
    DEPENDS sim/session sim/scenario sim/judge/check sim/judge/trace core/base
    LABEL compat
    LIBRARIES fmt::fmt)
add_dependencies(test_compat brokerscope)

foreach(release 9b65f67 4fb680f 4d70437)
    add_test(NAME compat.stored_formats.${release}
             COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/stored_formats.py
                     $<TARGET_FILE:brokerscope> ${CMAKE_CURRENT_SOURCE_DIR}/${release})
    set_tests_properties(compat.stored_formats.${release} PROPERTIES LABELS compat TIMEOUT 600)
endforeach()

# What other people's tools make of what we write.
find_program(TSHARK tshark)
if(TSHARK)
    add_test(NAME compat.pcap
        COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/pcap.sh $<TARGET_FILE:brokerscope> ${TSHARK}
                ${PROJECT_SOURCE_DIR}/scenarios)
    set_tests_properties(compat.pcap PROPERTIES LABELS compat TIMEOUT 600)
else()
    message(STATUS "tshark is missing: captures are not compared with Wireshark's reading")
endif()
