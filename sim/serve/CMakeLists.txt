brokerscope_library(sim/serve
    SOURCES control.cpp control_socket.cpp gateway.cpp request_frames.cpp server.cpp
    DEPENDS sim/run sim/inspect sim/tell/report sim/world/guest sim/judge/trace sim/scenario
            core/protocol core/trace core/base
    LIBRARIES fmt::fmt Threads::Threads)
