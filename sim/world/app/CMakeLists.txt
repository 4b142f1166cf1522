brokerscope_library(sim/world/app
    SOURCES admin.cpp application.cpp auditor.cpp call_frame.cpp committed_reader.cpp committer.cpp
            consuming.cpp consuming_output.cpp database_sink.cpp dead_letters.cpp emitter.cpp
            grouped_consuming.cpp offset_reset.cpp order_table.cpp outbox.cpp producing.cpp record_deletion.cpp
            record_directory.cpp record_maker.cpp send_transactions.cpp service.cpp service_caller.cpp
            share_consuming.cpp transactor.cpp
    DEPENDS sim/world/database sim/events sim/scenario core/producer core/consumer core/client core/env
            core/trace core/protocol core/record core/base
    LIBRARIES fmt::fmt)
