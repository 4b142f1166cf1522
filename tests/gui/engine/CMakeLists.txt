brokerscope_test(gui/engine
    SOURCES engine_test.cpp flashing_test.cpp playback_picture_test.cpp
        playback_test.cpp workspace_test.cpp $<TARGET_OBJECTS:test_gui_main>
    DEPENDS gui/engine sim/picture/scene sim/picture/stage sim/session
    LIBRARIES Qt6::Widgets Qt6::Test
    LABEL gui)
