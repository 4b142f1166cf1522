brokerscope_library(sim/screen/inspector
    SOURCES bytes_page.cpp cluster_facts.cpp entity_ref.cpp event_filter.cpp event_list.cpp facts.cpp followed_record.cpp
            inspection.cpp inspector.cpp
    DEPENDS sim/session/inspect core/base core/trace sim/scenario sim/judge/trace sim/judge/view sim/picture/scene sim/session
            sim/screen/playback sim/screen/page
    LIBRARIES fmt::fmt)
