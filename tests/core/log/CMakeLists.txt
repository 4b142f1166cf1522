brokerscope_test(core/log
    SOURCES append_validation_test.cpp leader_epoch_cache_test.cpp log_test.cpp
        log_compaction_test.cpp log_crash_test.cpp log_dirs_test.cpp log_fault_test.cpp log_hash_test.cpp log_manager_test.cpp log_recovery_test.cpp log_retention_test.cpp
        log_time_test.cpp log_transactions_test.cpp log_twin_test.cpp
        producer_state_test.cpp small_files_test.cpp stored_log_test.cpp
    DEPENDS core/log sim/world/disk)

add_test(NAME core.log.deaths COMMAND test_core_log --gtest_filter=LogCrash.whatever_a_log_has_gone_through)
set_tests_properties(core.log.deaths PROPERTIES
    ENVIRONMENT BROKERSCOPE_THOROUGH=1 LABELS sweep TIMEOUT 7200)
