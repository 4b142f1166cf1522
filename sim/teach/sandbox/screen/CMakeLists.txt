brokerscope_library(sim/teach/sandbox/screen
    SOURCES board.cpp board_brokers.cpp board_clients.cpp
            board_controllers.cpp board_parcels.cpp callout.cpp controls.cpp
            pad.cpp panels.cpp screen.cpp transport.cpp words.cpp
    DEPENDS sim/teach/sandbox/model sim/tell/scene core/base
    LIBRARIES fmt::fmt)
