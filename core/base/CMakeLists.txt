brokerscope_library(core/base
    SOURCES api_key.cpp assert.cpp crc32c.cpp error_code.cpp hash.cpp printable.cpp random.cpp
            releases.cpp types.cpp
    LIBRARIES fmt::fmt isal)
