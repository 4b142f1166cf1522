brokerscope_test(sim/judge/check
    SOURCES checks_test.cpp effect_log_test.cpp groups_test.cpp invariants_test.cpp
        inversions_test.cpp metrics_test.cpp
        report_text_test.cpp retention_test.cpp side_by_side_test.cpp traffic_test.cpp
    DEPENDS sim/judge/guarantee sim/judge/invariant sim/judge/metrics sim/tell/report
            sim/explain sim/judge/check sim/judge/trace sim/session core/trace)
