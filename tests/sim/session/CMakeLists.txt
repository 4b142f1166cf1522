brokerscope_test(sim/session
    SOURCES cluster_changes_test.cpp clock_forward_test.cpp run_progress_test.cpp disk_look_test.cpp log_on_disk_test.cpp acts_test.cpp batch_bytes_test.cpp disk_audit_test.cpp figures_test.cpp log_dirs_test.cpp machine_faults_test.cpp observers_test.cpp phases_test.cpp quotas_test.cpp
            journal_test.cpp portable_actions_test.cpp session_test.cpp split_batches_test.cpp stored_run_test.cpp
            upgrade_test.cpp
    DEPENDS sim/run sim/screen/actions sim/session/inspect sim/judge/verdict sim/tell/report sim/session
            sim/judge/view sim/scenario core/base
    LABEL story)
