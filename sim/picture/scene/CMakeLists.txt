brokerscope_library(sim/picture/scene
    SOURCES barriers.cpp camera.cpp cards.cpp durability.cpp harm_marks.cpp lasting_faults.cpp membership.cpp
            motion.cpp overview.cpp ownership.cpp parting.cpp partition_nodes.cpp record_label.cpp
            records_of.cpp side_by_side.cpp visible.cpp way.cpp charts/figure_chart.cpp charts/load_chart.cpp
            charts/space_time.cpp disk/disk.cpp disk/disk_device.cpp disk/disk_figures.cpp
            disk/disk_lookup.cpp disk/disk_plan.cpp disk/disk_signs.cpp drawing/draw_list.cpp
            drawing/easel.cpp drawing/icons.cpp drawing/sketch.cpp drawing/text_metrics.cpp drawing/theme.cpp
            sentences/event_sentence.cpp sentences/harm_words.cpp timeline/timeline.cpp
            timeline/timeline_marks.cpp timeline/timeline_signs.cpp
            timeline/tracks.cpp
    DEPENDS sim/judge/view sim/scenario sim/judge/trace core/trace core/base
    LIBRARIES fmt::fmt)
