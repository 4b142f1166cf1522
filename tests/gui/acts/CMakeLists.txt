brokerscope_test(gui/acts
    SOURCES sandbox_test.cpp acting_test.cpp documents_test.cpp editing_test.cpp literal_text_test.cpp
        own_files_test.cpp saving_test.cpp stage_space_test.cpp start_page_test.cpp $<TARGET_OBJECTS:test_gui_main>
    DEPENDS gui/lesson gui/home sim/lessons/model gui/app gui/panels gui/canvas gui/engine
            gui/audit gui/editor gui/export gui/sandbox sim/session sim/picture/scene sim/scenario sim/judge/trace
    LIBRARIES Qt6::Widgets Qt6::Test
    LABEL gui)
