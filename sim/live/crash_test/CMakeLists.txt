brokerscope_library(sim/live/crash_test
    SOURCES difference.cpp faults.cpp process_tree.cpp quiet_clock.cpp reference.cpp report_data.cpp
            report_text.cpp search.cpp trial.cpp trial_faults.cpp trial_folders.cpp trial_pool.cpp
            trial_processes.cpp trial_progress.cpp trial_requests.cpp wording.cpp
    DEPENDS sim/live/serve sim/session/inspect sim/session sim/run sim/tell/report sim/judge/trace sim/scenario
            core/protocol core/base
    LIBRARIES fmt::fmt)
