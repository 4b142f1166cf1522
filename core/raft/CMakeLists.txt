brokerscope_library(core/raft
    SOURCES metadata_fetches.cpp metadata_log.cpp metadata_observer.cpp quorum_state.cpp
    DEPENDS core/metadata core/client core/log core/protocol core/record core/env core/base
    LIBRARIES fmt::fmt)
