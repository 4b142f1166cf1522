brokerscope_library(gui/home QT
    SOURCES card_pictures.cpp start_page.cpp
    DEPENDS gui/widgets gui/engine gui/page sim/session sim/picture/scene sim/scenario
            gui/canvas sim/picture/stage sim/screen/playback sim/screen/course
    LIBRARIES Qt6::Widgets fmt::fmt)
