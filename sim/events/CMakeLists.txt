brokerscope_library(sim/events
    SOURCES batch_contents.cpp deleted_logs.cpp log_file.cpp matcher.cpp produce_queues.cpp
            record_index.cpp replication.cpp roles.cpp
    DEPENDS sim/scenario core/trace core/base)
