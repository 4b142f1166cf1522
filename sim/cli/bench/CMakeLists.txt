brokerscope_library(sim/cli/bench
    SOURCES growth.cpp log_bench.cpp phold.cpp real_storage.cpp
    DEPENDS sim/world/kernel sim/judge/view sim/judge/trace core/trace core/env core/record core/log
            core/base sim/platform
    LIBRARIES fmt::fmt)

# `bench log` compares with it; without it that row is missing.
find_library(LEVELDB_LIBRARY leveldb)
if(LEVELDB_LIBRARY)
    target_link_libraries(sim_cli_bench PRIVATE ${LEVELDB_LIBRARY})
    target_compile_definitions(sim_cli_bench PRIVATE BROKERSCOPE_LEVELDB)
endif()
