brokerscope_test(gui/models
    SOURCES events_model_test.cpp inspector_model_test.cpp models_test.cpp
        $<TARGET_OBJECTS:test_gui_main>
    DEPENDS gui/models gui/engine sim/picture/scene sim/session
    LIBRARIES Qt6::Widgets Qt6::Test
    LABEL gui)
