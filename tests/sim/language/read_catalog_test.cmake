# Only finished translations are compiled in, so that the other messages stay English.
include(${CMAKE_CURRENT_LIST_DIR}/../../../sim/language/read_catalog.cmake)
read_catalog(entries ${CMAKE_CURRENT_LIST_DIR}/unfinished.po)
set(expected [[

{"power", "lost; \"{}\"", "coupé; \"{}\""},
{"", "sent", "envoyé"},
]])
if(NOT entries STREQUAL expected)
    message(FATAL_ERROR "expected${expected}but got${entries}")
endif()
