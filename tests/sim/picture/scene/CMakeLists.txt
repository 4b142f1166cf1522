brokerscope_test(sim/picture/scene
    SOURCES disk_test.cpp event_sentence_test.cpp figure_chart_test.cpp lag_test.cpp
            ownership_test.cpp record_label_test.cpp space_time_test.cpp text_metrics_test.cpp theme_test.cpp
            timeline_test.cpp
    DEPENDS sim/picture/scene sim/picture/stage sim/picture/export sim/session sim/judge/view sim/scenario sim/judge/trace)
