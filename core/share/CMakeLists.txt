brokerscope_library(core/share
    SOURCES share_partition.cpp share_partition_acquire.cpp share_shard.cpp state_batches.cpp
    DEPENDS core/base core/config core/coordinator core/protocol core/record core/trace)
