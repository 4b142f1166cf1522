brokerscope_library(sim/judge/metrics
    SOURCES compared_figures.cpp distribution.cpp metric_values.cpp metrics.cpp rare_states.cpp
            traffic.cpp
    DEPENDS sim/events sim/scenario core/trace core/base
    LIBRARIES fmt::fmt)
