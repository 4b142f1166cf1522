brokerscope_library(sim/teach/sandbox/screen
    SOURCES board.cpp board_brokers.cpp board_controllers.cpp board_groups.cpp board_parcels.cpp
            board_producers.cpp board_rows.cpp board_watermarks.cpp callout.cpp callout_text.cpp controls.cpp
            pad.cpp panels.cpp scoreboard.cpp screen.cpp screen_layout.cpp state_words.cpp transport.cpp
            walkthrough.cpp words.cpp
    DEPENDS sim/teach/sandbox/model sim/tell/scene core/base
    LIBRARIES fmt::fmt)
