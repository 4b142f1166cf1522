brokerscope_library(gui/models QT
    SOURCES cluster_facts.cpp event_filter.cpp events_model.cpp facts.cpp
        follow_model.cpp inspector_model.cpp verdict_model.cpp
    DEPENDS gui/engine sim/picture/scene sim/tell/report sim/session sim/judge/trace core/base
    LIBRARIES Qt6::Widgets fmt::fmt)
