# The libraries of the web build and the portable builds, compiled from the sources that .packaging/fetch.sh
# downloads. Each target has the name that the native build links.

enable_language(C)
# The real folder is in the user's cache, so its path is the same for every checkout.
if(EMSCRIPTEN)
    file(REAL_PATH ${PROJECT_SOURCE_DIR}/build/tools/web-sources sources)
else()
    file(REAL_PATH ${PROJECT_SOURCE_DIR}/build/tools/portable-sources sources)
endif()
set(headers ${PROJECT_BINARY_DIR}/include/libraries)
if(NOT EXISTS ${sources})
    message(FATAL_ERROR "${sources} is missing: run ./dev web or ./dev package --target")
endif()

function(source_library name)
    cmake_parse_arguments(ARG "" "ALIAS" "SOURCES;EXCLUDE;HEADERS;DEFINITIONS" ${ARGN})
    list(TRANSFORM ARG_SOURCES PREPEND ${sources}/)
    list(TRANSFORM ARG_HEADERS PREPEND ${sources}/)
    file(GLOB files ${ARG_SOURCES})
    if(ARG_EXCLUDE)
        list(FILTER files EXCLUDE REGEX ${ARG_EXCLUDE})
    endif()
    add_library(${name} STATIC ${files})
    target_include_directories(${name} SYSTEM PUBLIC ${ARG_HEADERS})
    target_compile_definitions(${name} PRIVATE ${ARG_DEFINITIONS})
    target_compile_options(${name} PRIVATE -w)
    set_target_properties(${name} PROPERTIES CXX_STANDARD 17)
    if(ARG_ALIAS)
        add_library(${ARG_ALIAS} ALIAS ${name})
    endif()
endfunction()

source_library(fmt ALIAS fmt::fmt SOURCES fmtlib/src/format.cc HEADERS fmtlib/include)
# Nothing asks for its version, which its own build would define.
source_library(yaml SOURCES libyaml/src/*.c EXCLUDE "/(dumper|emitter|loader|writer).c$" HEADERS libyaml/include
    DEFINITIONS YAML_VERSION_STRING=0 YAML_VERSION_MAJOR=0 YAML_VERSION_MINOR=0 YAML_VERSION_PATCH=0)
source_library(pugixml SOURCES pugixml/src/pugixml.cpp HEADERS pugixml/src DEFINITIONS PUGIXML_NO_XPATH)
source_library(utf8proc SOURCES utf8proc/utf8proc.c HEADERS utf8proc)
target_compile_definitions(utf8proc INTERFACE UTF8PROC_STATIC PRIVATE UTF8PROC_STATIC)
source_library(zlib ALIAS ZLIB::ZLIB SOURCES zlib/*.c EXCLUDE /gz[a-z]*.c$ HEADERS zlib)
if(APPLE)  # zlib 1.2 mistakes it for classic Mac OS, and would define this name as NULL
    target_compile_definitions(zlib PRIVATE fdopen=fdopen)
endif()
source_library(lz4 SOURCES lz4/lib/*.c EXCLUDE lz4file HEADERS lz4/lib)
source_library(zstd SOURCES libzstd/lib/common/*.c libzstd/lib/compress/*.c libzstd/lib/decompress/*.c
    HEADERS libzstd/lib DEFINITIONS ZSTD_DISABLE_ASM ZSTD_TRACE=0)
source_library(snappy SOURCES snappy/snappy.cc snappy/snappy-c.cc snappy/snappy-s*.cc HEADERS snappy
    DEFINITIONS HAVE_BUILTIN_CTZ HAVE_BUILTIN_EXPECT)
source_library(re2 SOURCES re2/re2/*.cc re2/util/rune.cc re2/util/strutil.cc EXCLUDE "filter|/set.cc"
    HEADERS re2)
# The first three options are Debian's, and change what a database writes to its disk or returns.
source_library(sqlite3 ALIAS SQLite3::SQLite3 SOURCES sqlite3/made/sqlite3.c HEADERS sqlite3/made
    DEFINITIONS SQLITE_SECURE_DELETE SQLITE_LIKE_DOESNT_MATCH_BLOBS SQLITE_USE_URI=1
                $<$<BOOL:${EMSCRIPTEN}>:SQLITE_MUTEX_NOOP> SQLITE_OMIT_JSON SQLITE_OMIT_LOAD_EXTENSION)
add_library(Threads::Threads INTERFACE IMPORTED)

# Snappy's own build would fill in this header.
block()
    file(STRINGS ${sources}/snappy/CMakeLists.txt project REGEX "^project")
    string(REGEX MATCH "([0-9]+)[.]([0-9]+)[.]([0-9]+)" version "${project}")
    set(PROJECT_VERSION_MAJOR ${CMAKE_MATCH_1})
    set(PROJECT_VERSION_MINOR ${CMAKE_MATCH_2})
    set(PROJECT_VERSION_PATCH ${CMAKE_MATCH_3})
    set(HAVE_SYS_UIO_H_01 1)
    if(WIN32)
        set(HAVE_SYS_UIO_H_01 0)
    endif()
    configure_file(${sources}/snappy/snappy-stubs-public.h.in ${headers}/snappy-stubs-public.h)
endblock()

# Header-only libraries come from the system, without the system's other headers.
foreach(library boost nlohmann CLI toml++ utf8cpp)
    file(CREATE_LINK /usr/include/${library} ${headers}/${library} SYMBOLIC)
endforeach()
include_directories(SYSTEM ${headers})

if(BROKERSCOPE_PORTABLE AND LINUX)
    # It replaces musl's allocator, which is much slower.
    source_library(mimalloc SOURCES mimalloc/src/static.c HEADERS mimalloc/include DEFINITIONS MI_MALLOC_OVERRIDE NDEBUG)
    target_compile_options(mimalloc PRIVATE -fno-builtin-malloc)
    # Only with this macro of glibc does it replace aligned_alloc too, which allocates every exception.
    target_compile_definitions(mimalloc PRIVATE __USE_ISOC11=1)
    set(MIMALLOC_LIBRARY mimalloc)
endif()
if(BROKERSCOPE_PORTABLE)
    foreach(library ssl crypto)
        add_library(${library} STATIC IMPORTED)
        set_target_properties(${library} PROPERTIES IMPORTED_LOCATION ${BROKERSCOPE_PORTABLE}/lib/lib${library}.a
            INTERFACE_INCLUDE_DIRECTORIES ${BROKERSCOPE_PORTABLE}/include)
    endforeach()
    file(STRINGS ${PROJECT_SOURCE_DIR}/.packaging/portable/flags.txt flags REGEX "^-")
    add_compile_options(${flags})
endif()
