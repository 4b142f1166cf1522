brokerscope_library(core/raft
    SOURCES metadata_fetches.cpp metadata_log.cpp metadata_observer.cpp metadata_snapshots.cpp
            quorum_state.cpp raft.cpp raft_driver.cpp raft_election.cpp raft_replication.cpp
            raft_wire.cpp snapshot_format.cpp
    DEPENDS core/metadata core/client core/log core/protocol core/record core/env core/trace
            core/base
    LIBRARIES fmt::fmt)
