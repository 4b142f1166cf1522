# The engine as WebAssembly. .packaging/web/assemble.sh adds the page to it.
add_executable(engine engine.cpp)
target_link_libraries(engine PRIVATE sim_pages brokerscope_flags)
set_target_properties(engine PROPERTIES SUFFIX .mjs)
# -O1 here skips Binaryen, whose version from conda-forge is too old for this Emscripten.
# The linker then has to drop the padding of each call's target and each address itself.
target_link_options(engine PRIVATE -O1 -g0 -sASSERTIONS=0 -Wl,--compress-relocations
    -sENVIRONMENT=worker -sALLOW_MEMORY_GROWTH -sINITIAL_MEMORY=64MB -sSTACK_SIZE=8MB
    -sDYNAMIC_EXECUTION=0 -sEXPORTED_FUNCTIONS=_brokerscope_handle,_free
    -sEXPORTED_RUNTIME_METHODS=FS,stringToNewUTF8,UTF8ToString --no-entry)

# Little time is spent in these, so they are made as small as possible.
foreach(library sim_pages sim_audit sim_explain sim_search_fault_search
        sim_search_generate sim_explain_remedy sim_explain_rerun sim_search_sweep
        sim_session sim_session_inspect sim_screen_actions sim_lessons_challenge
        sim_lessons_model sim_lessons_play sim_screen_playback sim_screen_problems
        sim_screen_document sim_screen_search sim_screen_viewer sim_screen_page sim_screen_inspector sim_screen_files sim_screen_results
        sim_screen_course sim_screen_lesson sim_screen_audit sim_scenario_config_files sim_audit_units
        sim_screen_sandbox_model sim_screen_sandbox_controls sim_picture_export sim_tell_report sim_picture_scene
        core_authorizer sim_judge_guarantee sim_judge_verdict sim_scenario sim_scenario_input core_config
        yaml pugixml re2 sqlite3 utf8proc)
    target_compile_options(${library} PRIVATE -Oz)
endforeach()
# These touch every byte of every record. At -Os, a vector of bytes is filled one byte at a time.
foreach(library core_base core_record)
    target_compile_options(${library} PRIVATE -O2)
    set_target_properties(${library} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)  # they are for -Os
endforeach()

# Debian's Boost predates the removal of std::unary_function from Emscripten's library.
foreach(library sim_judge_check sim_judge_trace sim_world_network)
    target_compile_definitions(${library} PRIVATE BOOST_NO_CXX98_FUNCTION_BASE)
endforeach()
