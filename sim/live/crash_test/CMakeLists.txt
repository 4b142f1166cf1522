brokerscope_library(sim/live/crash_test
    SOURCES account.cpp fault_plan.cpp record_causes.cpp record_history.cpp storms.cpp trial_history.cpp
            trial_judge.cpp trial_parts.cpp coverage.cpp diagnosis.cpp difference.cpp faults.cpp first_test_file.cpp frameworks.cpp hooks.cpp
            input_match.cpp placeholders.cpp problems.cpp quiet_clock.cpp reference.cpp relay.cpp report_data.cpp
            report_text.cpp result_check.cpp search.cpp trial.cpp trial_faults.cpp trial_folders.cpp
            trial_pool.cpp trial_processes.cpp trial_progress.cpp trial_proxies.cpp trial_requests.cpp
            trial_results.cpp trial_share_groups.cpp trial_worker.cpp wording.cpp workspace.cpp
    DEPENDS sim/live/serve sim/session/inspect sim/session sim/run sim/tell/report sim/judge/trace
            sim/scenario core/protocol core/base sim/scenario/input sim/live/security sim/platform
            core/metadata core/record core/trace sim/judge/view
    LIBRARIES fmt::fmt)
