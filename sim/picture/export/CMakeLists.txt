# The page's own files are embedded; touching one configures anew.
foreach(file frame.html page.html page.css page.js course.html course.js search.js)
    string(REPLACE . _ variable ${file})
    string(TOUPPER ${variable} variable)
    file(READ page/${file} ${variable})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS page/${file})
endforeach()
string(PREPEND COURSE_JS "${SEARCH_JS}")
configure_file(page_files.cpp.in ${CMAKE_CURRENT_BINARY_DIR}/page_files.cpp @ONLY)

brokerscope_library(sim/picture/export
    SOURCES dot.cpp dump.cpp film.cpp html.cpp jsonl.cpp pcap.cpp sqlite.cpp svg.cpp xml_text.cpp
            ${CMAKE_CURRENT_BINARY_DIR}/page_files.cpp
    DEPENDS sim/picture/scene sim/picture/stage sim/events sim/judge/trace core/trace core/record core/base
            sim/platform
    LIBRARIES fmt::fmt SQLite::SQLite3)
