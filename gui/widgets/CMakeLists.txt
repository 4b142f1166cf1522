brokerscope_library(gui/widgets QT
    SOURCES card_button.cpp choice_box.cpp file_row.cpp format.cpp icons.cpp number_box.cpp
            style.cpp tables.cpp toast.cpp
    DEPENDS gui/engine sim/picture/scene core/trace core/base
    LIBRARIES Qt6::Widgets fmt::fmt)
