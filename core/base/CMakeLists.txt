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
            releases.cpp types.cpp
    LIBRARIES fmt::fmt ${checksum_library})
if(BROKERSCOPE_PORTABLE AND CMAKE_SYSTEM_PROCESSOR STREQUAL aarch64)
    target_compile_definitions(core_base PRIVATE CRC32C_WORD=__builtin_arm_crc32cd CRC32C_BYTE=__builtin_arm_crc32cb)
elseif(BROKERSCOPE_PORTABLE)
    target_compile_definitions(core_base PRIVATE CRC32C_WORD=__builtin_ia32_crc32di CRC32C_BYTE=__builtin_ia32_crc32qi)
endif()
