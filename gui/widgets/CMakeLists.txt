brokerscope_library(gui/widgets QT
    SOURCES card_button.cpp choice_box.cpp format.cpp icons.cpp prompts.cpp
            style.cpp toast.cpp
    DEPENDS gui/engine sim/picture/scene core/trace core/base
    LIBRARIES Qt6::Widgets fmt::fmt)
