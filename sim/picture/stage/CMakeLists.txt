brokerscope_library(sim/picture/stage
    SOURCES blockage.cpp blockage_text.cpp buttons.cpp chapter_strip.cpp client_code.cpp exposure.cpp headline.cpp links.cpp
            marks.cpp options.cpp pad.cpp parcels.cpp rebalance.cpp replica_cell.cpp
            replica_layers.cpp routes.cpp scoreboard.cpp source.cpp source_cast.cpp stage.cpp
            tested_program.cpp tools.cpp transport.cpp board/board.cpp board/board_brokers.cpp board/board_controllers.cpp
            board/board_groups.cpp board/board_layout.cpp board/board_rows.cpp board/board_slots.cpp
            board/boxes.cpp board/boxes_consumers.cpp board/boxes_producers.cpp board/boxes_results.cpp
            close_ups/close_up_calls.cpp close_ups/close_up_copies.cpp close_ups/close_up_locks.cpp
            close_ups/close_up_quorum.cpp close_ups/close_ups.cpp flow/flow_picture.cpp flow/flow_stations.cpp
    DEPENDS sim/picture/scene sim/tell/report sim/judge/view sim/scenario core/protocol core/base
    LIBRARIES fmt::fmt)
