brokerscope_library(sim/cli
    SOURCES account_file.cpp bench_command.cpp command.cpp command_help.cpp command_line.cpp compared_runs.cpp
            disk_command.cpp dump_command.cpp early_exit.cpp explain_command.cpp explained_run.cpp
            export_command.cpp export_picture.cpp gui_command.cpp library_commands.cpp manual_command.cpp output_files.cpp
            run_command.cpp self_test_command.cpp trace_commands.cpp trace_source.cpp verdict.cpp
            audit/audit_command.cpp audit/audited_paths.cpp crash_test/crash_test_command.cpp
            crash_test/crash_test_flags.cpp crash_test/crash_test_spec.cpp crash_test/program_files.cpp
            lesson/lesson_commands.cpp lesson/lesson_marks.cpp lesson/lesson_options.cpp lesson/roster.cpp
            serve/control_command.cpp serve/ready_file.cpp serve/recording_file.cpp serve/recording_spool.cpp
            serve/security_flags.cpp serve/serve_command.cpp serve/serve_setup.cpp search/shrink_command.cpp
            search/sweep_command.cpp search/sweep_scenarios.cpp
    DEPENDS sim/audit sim/crash_test sim/lessons/model sim/lessons/play
            sim/lessons/publish sim/lessons/lint sim/run sim/session/inspect sim/judge/verdict
            sim/screen/problems sim/tell/report sim/explain sim/cli/bench sim/picture/export sim/picture/scene
            sim/picture/stage sim/session sim/serve sim/search/sweep sim/search/fault_search
            sim/scenario sim/judge/trace core/base sim/serve/security sim/audit/snapshot sim/audit/units
            sim/scenario/config_files sim/platform sim/serve/data core/config
    LIBRARIES fmt::fmt)
add_executable(brokerscope main.cpp)
target_link_libraries(brokerscope PRIVATE sim_cli platform_executable brokerscope_flags)

# libc++ 19 has std::jthread only with this.
if(BROKERSCOPE_PORTABLE)
    target_compile_definitions(sim_cli PRIVATE _LIBCPP_ENABLE_EXPERIMENTAL)
endif()
