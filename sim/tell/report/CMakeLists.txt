brokerscope_library(sim/tell/report
    SOURCES account_text.cpp check_words.cpp figure_text.cpp figure_words.cpp promise_words.cpp
            record_list_text.cpp report_details.cpp report_json.cpp report_summary.cpp report_text.cpp
            side_by_side.cpp side_by_side_text.cpp
    DEPENDS core/base core/trace sim/judge/account sim/judge/guarantee sim/judge/verdict sim/scenario
    LIBRARIES fmt::fmt utf8proc)
