brokerscope_test(gui/app
    SOURCES clipping_test.cpp clock_test.cpp contrast_test.cpp determinism_test.cpp future_test.cpp
        inspect_test.cpp lesson_keys_test.cpp options_test.cpp problems_test.cpp serve_test.cpp story_test.cpp
        $<TARGET_OBJECTS:test_gui_main>
    DEPENDS gui/widgets gui/lesson sim/lessons/lint gui/app sim/screen/results gui/panels gui/canvas
            gui/engine sim/session sim/picture/scene core/env core/protocol core/record core/base
    LIBRARIES Qt6::Widgets
    LABEL gui)

# A process has one scale of the screen.
foreach(scale 1.5 2)
    add_test(NAME Clipping.at_scale_${scale}
        COMMAND test_gui_app --gtest_filter=Clipping.every_text_*)
    set_tests_properties(Clipping.at_scale_${scale} PROPERTIES
        ENVIRONMENT QT_SCALE_FACTOR=${scale} LABELS gui TIMEOUT 600)
endforeach()
