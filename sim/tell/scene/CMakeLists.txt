brokerscope_library(sim/tell/scene
    SOURCES cards.cpp barriers.cpp camera.cpp disk.cpp disk_device.cpp disk_figures.cpp disk_lookup.cpp
            disk_plan.cpp disk_signs.cpp draw_list.cpp easel.cpp event_sentence.cpp figure_chart.cpp
            harm_marks.cpp overview.cpp ownership.cpp side_by_side.cpp stage_headings.cpp
            lasting_faults.cpp load_chart.cpp log_cells.cpp log_readers.cpp log_transactions.cpp
            logs.cpp logs_plan.cpp membership.cpp parting.cpp record_label.cpp records_of.cpp
            replica_axis.cpp sketch.cpp space_time.cpp stage.cpp stage_brokers.cpp
            stage_controllers.cpp stage_clients.cpp
            stage_column.cpp stage_effects.cpp stage_flights.cpp stage_layout.cpp stage_legend.cpp
            stage_links.cpp stage_replicas.cpp text_metrics.cpp theme.cpp timeline.cpp
            timeline_signs.cpp visible.cpp way.cpp icons.cpp recap.cpp recap_lines.cpp
            record_keys.cpp stage_row_labels.cpp stop_notes.cpp durability.cpp stage_marks.cpp
            recap_weights.cpp
    DEPENDS sim/judge/view sim/scenario sim/judge/trace core/trace core/base
    LIBRARIES fmt::fmt)
