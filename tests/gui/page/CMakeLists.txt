brokerscope_test(gui/page
    SOURCES entity_ref_test.cpp events_test.cpp inspector_test.cpp panels_test.cpp
        $<TARGET_OBJECTS:test_gui_main>
    DEPENDS gui/page gui/panels sim/screen/inspector sim/screen/results gui/engine sim/picture/scene sim/session
    LIBRARIES Qt6::Widgets Qt6::Test
    LABEL gui)
