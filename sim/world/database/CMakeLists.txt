brokerscope_library(sim/world/database
    SOURCES application_database.cpp connection.cpp storage_vfs.cpp
    DEPENDS core/env core/base
    LIBRARIES SQLite3::SQLite3)
