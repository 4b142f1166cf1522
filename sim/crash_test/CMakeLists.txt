brokerscope_library(sim/crash_test
    SOURCES fault_plan.cpp faults.cpp first_test_file.cpp frameworks.cpp hooks.cpp placeholders.cpp
            problems.cpp quiet_clock.cpp relay.cpp search.cpp storms.cpp workspace.cpp report/coverage.cpp
            report/diagnosis.cpp report/record_causes.cpp report/report_data.cpp report/report_text.cpp
            report/wording.cpp results/account.cpp results/difference.cpp results/input_match.cpp
            results/record_history.cpp results/reference.cpp results/result_check.cpp trial/activity.cpp
            trial/consumption.cpp trial/end_watch.cpp trial/fault_aim.cpp
            trial/fault_injector.cpp trial/history.cpp
            trial/input_writer.cpp trial/instances.cpp trial/membership.cpp trial/outage.cpp
            trial/processing_watch.cpp trial/proxy_gate.cpp trial/request_watch.cpp trial/result_reader.cpp
            trial/supervisor.cpp trial/time_skipper.cpp trial/traffic.cpp trial/trial.cpp
            trial/trial_context.cpp pool/trial_folders.cpp pool/trial_judge.cpp pool/trial_pool.cpp
            pool/trial_worker.cpp
    DEPENDS sim/serve sim/session/inspect sim/session sim/run sim/tell/report sim/judge/trace
            sim/scenario core/protocol core/base sim/scenario/input sim/serve/security sim/platform
            core/metadata core/record core/trace sim/judge/view sim/scenario/config_files sim/explain
    LIBRARIES fmt::fmt)
