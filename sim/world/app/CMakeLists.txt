brokerscope_library(sim/world/app
    SOURCES admin.cpp application.cpp auditor.cpp call_frame.cpp committed_reader.cpp offset_reset.cpp
            record_deletion.cpp record_directory.cpp service.cpp service_caller.cpp consumers/committer.cpp
            consumers/consuming.cpp consumers/consuming_output.cpp consumers/database_sink.cpp
            consumers/dead_letters.cpp consumers/emitter.cpp consumers/grouped_consuming.cpp
            consumers/share_consuming.cpp producers/order_table.cpp producers/outbox.cpp
            producers/producing.cpp producers/record_maker.cpp producers/send_transactions.cpp
            producers/transactor.cpp
    DEPENDS sim/world/database sim/events sim/scenario core/producer core/consumer core/client core/env
            core/trace core/protocol core/record core/base
    LIBRARIES fmt::fmt)
