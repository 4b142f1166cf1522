# A hand that means nothing by it: 500 acts by default. The long run, under the sanitizers:
#   BROKERSCOPE_FUZZ_ACTS=100000 build/asan/bin/test_gui_fuzz
brokerscope_test(gui/fuzz
    SOURCES random_hand_test.cpp $<TARGET_OBJECTS:test_gui_main>
    DEPENDS gui/app gui/panels gui/canvas gui/engine sim/session sim/picture/scene core/base
    LIBRARIES Qt6::Widgets Qt6::Test
    LABEL fuzz)
