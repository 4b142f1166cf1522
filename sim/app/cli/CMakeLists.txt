brokerscope_library(sim/app/cli
    SOURCES account_file.cpp audit_command.cpp audited_paths.cpp lesson_marks.cpp lesson_options.cpp self_test_command.cpp
            bench_command.cpp command.cpp command_help.cpp command_line.cpp compared_runs.cpp
            control_command.cpp crash_test_command.cpp disk_command.cpp dump_command.cpp
            early_exit.cpp explain_command.cpp export_command.cpp export_picture.cpp gui_command.cpp
            lesson_commands.cpp library_commands.cpp manual_command.cpp output_files.cpp
            roster.cpp run_command.cpp security_flags.cpp serve_command.cpp shrink_command.cpp sweep_command.cpp
            sweep_scenarios.cpp trace_commands.cpp trace_source.cpp verdict.cpp
            crash_test_flags.cpp crash_test_spec.cpp program_files.cpp recording_file.cpp recording_spool.cpp
            ready_file.cpp serve_setup.cpp
    DEPENDS sim/experiment/audit sim/live/crash_test sim/teach/lesson/model sim/teach/lesson/play
            sim/teach/lesson/publish sim/teach/lesson/lint sim/run sim/session/inspect sim/judge/verdict
            sim/tell/report sim/experiment/explain sim/app/bench sim/tell/export sim/tell/scene
            sim/tell/stage sim/session sim/live/serve sim/experiment/sweep sim/experiment/fault_search
            sim/scenario sim/judge/trace core/base sim/live/security sim/live/snapshot sim/scenario/units
            sim/scenario/config_files sim/platform sim/live/data core/config
    LIBRARIES fmt::fmt)
add_executable(brokerscope main.cpp)
target_link_libraries(brokerscope PRIVATE sim_app_cli platform_executable brokerscope_flags)

# libc++ 19 has std::jthread only with this.
if(BROKERSCOPE_PORTABLE)
    target_compile_definitions(sim_app_cli PRIVATE _LIBCPP_ENABLE_EXPERIMENTAL)
endif()
