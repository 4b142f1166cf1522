brokerscope_library(sim/tell/report
    SOURCES figure_text.cpp figure_words.cpp junit_text.cpp promise_words.cpp report_json.cpp
            report_text.cpp side_by_side.cpp side_by_side_text.cpp
    DEPENDS sim/judge/verdict sim/judge/guarantee sim/scenario core/base
    LIBRARIES fmt::fmt)
