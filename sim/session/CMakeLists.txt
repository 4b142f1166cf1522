configure_file(checkout.cpp.in checkout.cpp @ONLY)
brokerscope_library(sim/session
    SOURCES action_time.cpp confirmed.cpp journal.cpp library.cpp open_run.cpp portable_actions.cpp
            recording.cpp replay.cpp served_run.cpp
            session.cpp stored_ending.cpp stored_ledger.cpp stored_run.cpp version.cpp
            ${CMAKE_CURRENT_BINARY_DIR}/checkout.cpp
    DEPENDS sim/judge/guarantee sim/run sim/tell/report sim/judge/view sim/judge/trace sim/world/fault
            sim/world/database sim/scenario core/record sim/platform
    LIBRARIES fmt::fmt)
target_compile_definitions(sim_session PRIVATE BROKERSCOPE_VERSION="${PROJECT_VERSION}")
