# The command against awkward input and a failing machine: no file is lost, nothing aborts, and users'
# text stays text. The inputs are in files/.
file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *_test.cpp)
brokerscope_test(inputs SOURCES ${sources} DEPENDS core/base LABEL story)
add_dependencies(test_inputs brokerscope)
