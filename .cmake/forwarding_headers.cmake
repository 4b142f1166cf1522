# Generates a header at each released path in moved_headers.txt, so that programs written against an
# earlier release still compile. Only the brokerscope::* targets see these headers: Brokerscope's own
# code must use the current paths.

set(moves ${CMAKE_CURRENT_LIST_DIR}/moved_headers.txt)
set(forwarding_folder ${PROJECT_BINARY_DIR}/include/forwarding)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${moves})

file(STRINGS ${moves} lines REGEX "^[a-z]")
foreach(line IN LISTS lines)
    separate_arguments(headers UNIX_COMMAND "${line}")
    list(POP_FRONT headers released)
    list(TRANSFORM headers REPLACE "(.+)" "#include \"\\1\"\n")
    list(JOIN headers "" includes)
    file(CONFIGURE OUTPUT ${forwarding_folder}/${released}
         CONTENT "#pragma once\n// This header has moved.\n${includes}")
endforeach()
