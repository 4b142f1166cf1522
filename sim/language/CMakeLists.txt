# Each catalog becomes a table, so that no build needs gettext.
include(read_catalog.cmake)
file(GLOB catalogs CONFIGURE_DEPENDS *.po)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${catalogs})
set(ENTRIES "")
set(CATALOGS "")
set(PLURAL_RULES "")
foreach(catalog IN LISTS catalogs)
    cmake_path(GET catalog STEM language)
    if(NOT language MATCHES "^[a-z][a-z]$" OR language STREQUAL en)
        message(FATAL_ERROR "${catalog}: name a catalog by the two-letter code of its language, such as zh.po")
    endif()
    read_catalog(text ${catalog})
    string(APPEND ENTRIES "    static const std::initializer_list<CatalogEntry> of_${language} = {${text}};\n")
    string(APPEND CATALOGS "{\"${language}\", of_${language}}, ")
    if(NOT text_plural STREQUAL "")
        string(APPEND PLURAL_RULES "    if (language == \"${language}\") return static_cast<std::size_t>(${text_plural});\n")
    endif()
endforeach()
configure_file(compiled_catalogs.cpp.in ${CMAKE_CURRENT_BINARY_DIR}/compiled_catalogs.cpp @ONLY)

brokerscope_library(sim/language
    SOURCES catalog.cpp line_breaks.cpp plural.cpp speech.cpp text.cpp xml_text.cpp
            ${CMAKE_CURRENT_BINARY_DIR}/compiled_catalogs.cpp
    DEPENDS core/base
    LIBRARIES fmt::fmt)
