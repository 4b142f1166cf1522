brokerscope_library(core/assignor
    SOURCES assignor.cpp range.cpp round_robin.cpp server_assignor.cpp simple.cpp sticky.cpp sticky_equal.cpp
            sticky_mixed.cpp uniform.cpp uniform_mixed.cpp
    DEPENDS core/protocol core/base)
