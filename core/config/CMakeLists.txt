brokerscope_library(core/config
    SOURCES assignor_names.cpp broker_config.cpp config_sources.cpp config_table.cpp config_value.cpp
        consumer_config.cpp group_settings.cpp producer_config.cpp share_config.cpp topic_config.cpp
    DEPENDS core/record core/base
    LIBRARIES fmt::fmt)
