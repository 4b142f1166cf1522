if(EMSCRIPTEN)
    set(crew crew_in_turn.cpp)
else()
    set(crew crew.cpp)
endif()
brokerscope_library(sim/search
    SOURCES aim.cpp ${crew} faults_tried.cpp ordinary_faults.cpp ordinary_incidents.cpp
            ordinary_placement.cpp
            ordinary_quorum.cpp ordinary_scenario.cpp ordinary_transactions.cpp pinned_faults.cpp
            seeds.cpp shrink.cpp smaller.cpp sweep.cpp symptoms.cpp tally.cpp tally_json.cpp
            tally_text.cpp
    DEPENDS sim/run sim/tell/report core/base core/trace sim/scenario sim/session sim/judge/metrics
    LIBRARIES fmt::fmt)
