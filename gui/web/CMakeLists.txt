# The engine as WebAssembly. .packaging/web/assemble.sh adds the page to it.
add_executable(engine engine.cpp)
target_link_libraries(engine PRIVATE sim_web brokerscope_flags)
set_target_properties(engine PROPERTIES SUFFIX .mjs)
# -O1 here skips Binaryen, whose version from conda-forge is too old for this Emscripten.
target_link_options(engine PRIVATE -O1 -g0 -sASSERTIONS=0
    -sENVIRONMENT=worker -sALLOW_MEMORY_GROWTH -sINITIAL_MEMORY=64MB -sSTACK_SIZE=8MB
    -sDYNAMIC_EXECUTION=0 -sEXPORTED_FUNCTIONS=_brokerscope_handle,_free
    -sEXPORTED_RUNTIME_METHODS=FS,stringToNewUTF8,UTF8ToString --no-entry)

# Little time is spent in these, so they are made as small as possible.
foreach(library sim_actions sim_audit sim_fault_search sim_inspect sim_judge_cause
        sim_lesson_challenge sim_lesson_model sim_lesson_play sim_playback sim_sandbox_model
        sim_sandbox_screen sim_search sim_session sim_tell_explain sim_tell_export sim_tell_report
        sim_tell_scene sim_web)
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
