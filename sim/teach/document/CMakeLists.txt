brokerscope_library(sim/teach/document
    SOURCES completion.cpp run_document.cpp text_edits.cpp
    DEPENDS core/base core/config sim/experiment/rerun sim/scenario sim/session
    LIBRARIES fmt::fmt)
