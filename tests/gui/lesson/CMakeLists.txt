brokerscope_test(gui/lesson
    SOURCES lesson_panel_test.cpp $<TARGET_OBJECTS:test_gui_main>
    DEPENDS gui/widgets gui/lesson gui/canvas gui/engine sim/session sim/picture/scene
    LIBRARIES Qt6::Widgets Qt6::Test
    LABEL gui)
