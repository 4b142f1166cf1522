# What is installed works without the checkout, and other projects can use the libraries.
add_test(NAME install.prefix
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/prefix.sh ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR})
add_test(NAME install.project
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/project.sh ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR})

set(library_page ${PROJECT_SOURCE_DIR}/docs/reference/library.md)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${library_page})
file(STRINGS ${library_page} parts REGEX "^[|] `brokerscope::")
string(REGEX MATCHALL "[a-z_/]+[.]h" headers "${parts}")
list(JOIN headers "\"\n#include \"" includes)
file(CONFIGURE OUTPUT documented_headers.cpp CONTENT "#include \"${includes}\"\n")
add_executable(library_user library_user.cpp ${CMAKE_CURRENT_BINARY_DIR}/documented_headers.cpp)
target_link_libraries(library_user PRIVATE brokerscope::core brokerscope::world brokerscope::session)
add_test(NAME install.headers
    COMMAND library_user ${PROJECT_SOURCE_DIR}/scenarios/duplicates/dup-lost-response.yaml)
set_tests_properties(install.prefix install.project install.headers PROPERTIES LABELS install TIMEOUT 300)

# The same from nothing: ctest -L package. It takes minutes, and root for the packages.
add_test(NAME package.debian COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/package.sh ${PROJECT_SOURCE_DIR})
add_test(NAME package.project COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/project.sh ${PROJECT_SOURCE_DIR})
set_tests_properties(package.debian package.project PROPERTIES
    LABELS package TIMEOUT 3600 SKIP_RETURN_CODE 77)
