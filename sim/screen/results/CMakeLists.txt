brokerscope_library(sim/screen/results
    SOURCES differences_page.cpp explanation_page.cpp guarantees_page.cpp problems_page.cpp
    DEPENDS core/base sim/scenario sim/judge/guarantee sim/tell/report sim/picture/scene sim/session
            sim/explain/rerun sim/explain sim/screen/page sim/screen/files sim/screen/playback
            sim/screen/problems sim/screen/document
    LIBRARIES fmt::fmt)
