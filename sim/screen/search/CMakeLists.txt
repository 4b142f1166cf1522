brokerscope_library(sim/screen/search
    SOURCES run_search.cpp search_page.cpp
    DEPENDS core/base sim/search/fault_search sim/search/sweep sim/run sim/scenario
            sim/session sim/screen/document sim/screen/page
    LIBRARIES fmt::fmt)
