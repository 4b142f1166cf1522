brokerscope_library(core/authorizer
    SOURCES access.cpp cluster_rules.cpp group_rules.cpp offset_rules.cpp record_rules.cpp screening.cpp
            share_rules.cpp topic_rules.cpp transaction_rules.cpp
    DEPENDS core/metadata core/protocol core/config core/record core/base
    LIBRARIES fmt::fmt)
