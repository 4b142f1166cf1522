brokerscope_library(core/log
    SOURCES append_validation.cpp checkpoint_file.cpp cleaned_transactions.cpp leader_epoch_cache.cpp log.cpp
            log_append.cpp log_compaction.cpp log_dirs.cpp log_error.cpp log_manager.cpp log_producers.cpp
            log_recovery.cpp log_retention.cpp log_transactions.cpp partition_metadata.cpp producer_state.cpp
            segment.cpp stored_log.cpp indexes/index_file.cpp indexes/offset_index.cpp indexes/time_index.cpp
            indexes/transaction_index.cpp
    DEPENDS core/config core/env core/record core/base
    LIBRARIES fmt::fmt)
