brokerscope_library(core/producer
    SOURCES accumulator.cpp idempotence.cpp key_partitioner.cpp producer_outcomes.cpp partition_chooser.cpp partition_queue.cpp producer.cpp
        producer_batch.cpp producer_sending.cpp
    DEPENDS core/client core/config core/trace core/protocol core/record core/base)
