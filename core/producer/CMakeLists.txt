brokerscope_library(core/producer
    SOURCES accumulator.cpp idempotence.cpp key_partitioner.cpp partition_chooser.cpp
            partition_queue.cpp producer.cpp producer_batch.cpp producer_outcomes.cpp
            producer_sending.cpp producer_transactions.cpp transaction_errors.cpp
            transaction_manager.cpp transaction_requests.cpp
    DEPENDS core/client core/config core/trace core/protocol core/record core/base)
