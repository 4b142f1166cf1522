# Files and calls of earlier products.
brokerscope_test(compat
    SOURCES earlier_files_test.cpp release_7c202b3_test.cpp released_calls_test.cpp
            scenario_schema_test.cpp
    DEPENDS sim/compat sim/session sim/scenario sim/judge/check sim/judge/trace core/base
    LABEL compat
    LIBRARIES fmt::fmt)
add_dependencies(test_compat brokerscope)

# A program written against release 7c202b3 still builds and runs, and so does one that includes every
# header of that release.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS released_headers.txt)
file(STRINGS released_headers.txt headers REGEX "^[a-z]")
list(TRANSFORM headers REPLACE "(.+)" "#include \"\\1\"\n")
list(JOIN headers "" includes)
file(CONFIGURE OUTPUT released_headers.cpp CONTENT "${includes}")
add_executable(library_user 7c202b3/library_user.cpp moved_declarations.cpp
               ${CMAKE_CURRENT_BINARY_DIR}/released_headers.cpp)
target_link_libraries(library_user PRIVATE brokerscope::session)
add_test(NAME compat.library
         COMMAND library_user ${CMAKE_CURRENT_SOURCE_DIR}/7c202b3/dup-lost-response.yaml)
set_tests_properties(compat.library PROPERTIES LABELS compat TIMEOUT 60)

add_executable(released_story 7c202b3/released_story.cpp 7c202b3/released_compare.cpp)
target_link_libraries(released_story PRIVATE brokerscope::session)
add_test(NAME compat.library.story
         COMMAND released_story ${CMAKE_CURRENT_SOURCE_DIR}/7c202b3/dup-lost-response.yaml)
set_tests_properties(compat.library.story PROPERTIES LABELS compat TIMEOUT 600)

foreach(release 9b65f67 4fb680f 4d70437)
    add_test(NAME compat.stored_formats.${release}
             COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/stored_formats.py
                     $<TARGET_FILE:brokerscope> ${CMAKE_CURRENT_SOURCE_DIR}/${release})
    set_tests_properties(compat.stored_formats.${release} PROPERTIES LABELS compat TIMEOUT 600)
endforeach()

# Each release's own library tests, built the way library_user is: ./dev test --all releases
foreach(release 7c202b3 9b65f67 4fb680fc)
    add_test(NAME compat.library.tests_of_${release}
             COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/release_tests.py ${release}
                     ${PROJECT_BINARY_DIR})
    set_tests_properties(compat.library.tests_of_${release} PROPERTIES
                         LABELS releases TIMEOUT 3600 RUN_SERIAL ON)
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

find_program(CHROMIUM NAMES chromium chromium-browser google-chrome)
if(CHROMIUM)
    add_test(NAME compat.page
        COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/page.sh $<TARGET_FILE:brokerscope> ${CHROMIUM})
    add_test(NAME compat.site
        COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/site.sh $<TARGET_FILE:brokerscope> ${CHROMIUM})
    add_test(NAME compat.site.all
        COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/site.sh $<TARGET_FILE:brokerscope> ${CHROMIUM} all)
    set_tests_properties(compat.page compat.site PROPERTIES LABELS compat TIMEOUT 300)
    set_tests_properties(compat.site.all PROPERTIES LABELS sweep TIMEOUT 1800)
else()
    message(STATUS "no chromium: pages are not played in a browser")
endif()
