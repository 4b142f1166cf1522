brokerscope_library(sim/tell/scene
    SOURCES barriers.cpp camera.cpp cards.cpp disk.cpp disk_device.cpp disk_figures.cpp disk_lookup.cpp
            disk_plan.cpp disk_signs.cpp draw_list.cpp durability.cpp easel.cpp event_sentence.cpp
            figure_chart.cpp harm_marks.cpp harm_words.cpp icons.cpp lasting_faults.cpp load_chart.cpp log_cells.cpp
            log_readers.cpp log_transactions.cpp logs.cpp logs_plan.cpp membership.cpp motion.cpp overview.cpp
            ownership.cpp parting.cpp partition_nodes.cpp record_label.cpp records_of.cpp side_by_side.cpp sketch.cpp space_time.cpp
            text_metrics.cpp theme.cpp timeline.cpp timeline_marks.cpp timeline_signs.cpp visible.cpp way.cpp
    DEPENDS sim/judge/view sim/scenario sim/judge/trace core/trace core/base
    LIBRARIES fmt::fmt)
