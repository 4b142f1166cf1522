brokerscope_library(core/coordinator
    SOURCES coordinator_loader.cpp coordinator_log.cpp
    DEPENDS core/replica core/env core/protocol core/record core/base)
