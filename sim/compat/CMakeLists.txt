brokerscope_library(sim/compat
    SOURCES committed_compare.cpp compatibility.cpp phrases.cpp phrases_en.cpp phrases_zh.cpp
            record_story.cpp story_facts.cpp
    DEPENDS sim/events sim/experiment/explain sim/run
    LIBRARIES fmt::fmt)
