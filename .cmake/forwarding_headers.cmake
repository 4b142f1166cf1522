# Generates a header at each released path in moved_headers.txt, so that programs written against an
# earlier release still compile. Only the brokerscope::* targets see these headers: Brokerscope's own
# code must use the current paths.

set(moves ${CMAKE_CURRENT_LIST_DIR}/moved_headers.txt)
set(forwarding_folder ${PROJECT_BINARY_DIR}/include/forwarding)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${moves})

function(forward_header released)
    list(TRANSFORM ARGN REPLACE "(.+)" "#include \"\\1\"\n" OUTPUT_VARIABLE includes)
    list(JOIN includes "" includes)
    # g++ takes two files with the same contents for one, so each names its own path.
    file(CONFIGURE OUTPUT ${forwarding_folder}/${released}
         CONTENT "#pragma once\n// ${released} has moved.\n${includes}")
endfunction()

file(STRINGS ${moves} lines REGEX "^[a-z]")
foreach(line IN LISTS lines)
    separate_arguments(current UNIX_COMMAND "${line}")
    list(POP_FRONT current released)
    if(released MATCHES "/$")
        list(TRANSFORM current REPLACE "(.+)" "${PROJECT_SOURCE_DIR}/\\1*.h")
        file(GLOB headers RELATIVE ${PROJECT_SOURCE_DIR} ${current})
        foreach(header IN LISTS headers)
            cmake_path(GET header FILENAME name)
            forward_header(${released}${name} ${header})
        endforeach()
    else()
        forward_header(${released} ${current})
    endif()
endforeach()
