brokerscope_test(core/base
    SOURCES fixes_test.cpp printable_test.cpp random_test.cpp rounds_test.cpp types_test.cpp
            utf8_test.cpp varint_test.cpp
    DEPENDS core/base)
