brokerscope_library(core/transaction
    SOURCES transaction_coordinator.cpp transaction_metadata.cpp transaction_shard.cpp
    DEPENDS core/coordinator core/config core/env core/trace core/protocol core/record core/base
    LIBRARIES re2)
