# Every source in this folder, so that a new message needs no line here.
file(GLOB_RECURSE sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cpp)
brokerscope_library(core/protocol
    SOURCES ${sources}
    DEPENDS core/base
    LIBRARIES fmt::fmt)
