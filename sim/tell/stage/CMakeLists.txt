brokerscope_library(sim/tell/stage
    SOURCES blockage.cpp blockage_text.cpp board.cpp board_brokers.cpp board_controllers.cpp board_groups.cpp
            board_layout.cpp board_rows.cpp board_slots.cpp boxes.cpp boxes_consumers.cpp boxes_producers.cpp
            boxes_results.cpp buttons.cpp client_code.cpp close_up_calls.cpp close_up_copies.cpp close_up_locks.cpp
            close_up_quorum.cpp close_ups.cpp exposure.cpp headline.cpp links.cpp marks.cpp options.cpp pad.cpp parcels.cpp
            rebalance.cpp recorded_source.cpp replica_cell.cpp replica_layers.cpp routes.cpp scoreboard.cpp source.cpp
            stage.cpp tested_program.cpp tools.cpp transport.cpp
    DEPENDS sim/tell/scene sim/judge/view sim/scenario core/protocol core/base
    LIBRARIES fmt::fmt)
