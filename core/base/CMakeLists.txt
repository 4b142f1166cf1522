if(EMSCRIPTEN)
    set(checksum crc32c_tables.cpp)
elseif(BROKERSCOPE_PORTABLE)
    set(checksum crc32c_instructions.cpp)
else()
    set(checksum crc32c.cpp)
    set(checksum_library isal)
endif()
brokerscope_library(core/base
    SOURCES api_key.cpp assert.cpp ${checksum} error_code.cpp hash.cpp printable.cpp random.cpp
            releases.cpp strings.cpp types.cpp utf8.cpp
    LIBRARIES fmt::fmt ${checksum_library})
