brokerscope_library(sim/compat
    SOURCES committed_compare.cpp compatibility.cpp fates.cpp phrases.cpp phrases_en.cpp phrases_zh.cpp
            record_story.cpp story_facts.cpp whole_run_promises.cpp
    DEPENDS sim/events sim/experiment/explain sim/judge/guarantee sim/judge/view sim/run
    LIBRARIES fmt::fmt)
