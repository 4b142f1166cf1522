brokerscope_test(gui/canvas
    SOURCES canvas_test.cpp painter_test.cpp $<TARGET_OBJECTS:test_gui_main>
    DEPENDS gui/canvas sim/picture/scene
    LIBRARIES Qt6::Widgets Qt6::Test
    LABEL gui)
