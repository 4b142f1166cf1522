brokerscope_library(sim/search/sweep
    SOURCES cause_text.cpp coverage_html.cpp failure_cause.cpp faults_tried.cpp later_faults.cpp
            pinned_faults.cpp search_coverage.cpp seeds.cpp shrink.cpp smaller.cpp sweep.cpp
            symptoms.cpp tally.cpp tally_json.cpp tally_text.cpp
    DEPENDS sim/explain/rerun core/base core/trace sim/search/generate sim/judge/metrics sim/run
            sim/scenario sim/session sim/tell/report sim/platform sim/explain
    LIBRARIES fmt::fmt)
