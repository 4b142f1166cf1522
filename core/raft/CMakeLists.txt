brokerscope_library(core/raft
    SOURCES metadata_fetches.cpp metadata_log.cpp metadata_observer.cpp metadata_snapshots.cpp
            quorum_state.cpp raft.cpp raft_driver.cpp raft_election.cpp raft_replication.cpp
            raft_wire.cpp snapshot_format.cpp
    DEPENDS core/metadata core/client core/log core/protocol core/record core/env core/trace
            core/base
    LIBRARIES fmt::fmt)
# Raft's responses have no throttle time, so `if constexpr` discards the only use of two captures in
# NetworkClient::decoding. Clang reports that as if they were never needed.
target_compile_options(core_raft PRIVATE $<$<CXX_COMPILER_ID:Clang>:-Wno-unused-lambda-capture>)
