brokerscope_library(sim/audit/snapshot
    SOURCES broker_connection.cpp client_settings.cpp snapshot.cpp
    DEPENDS sim/serve/security sim/scenario sim/scenario/config_files sim/scenario/input core/protocol
    LIBRARIES fmt::fmt ssl crypto)
