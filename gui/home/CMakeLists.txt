brokerscope_library(gui/home QT
    SOURCES card_pictures.cpp course_list.cpp lesson_finder.cpp lesson_row.cpp library_page.cpp start_page.cpp
    DEPENDS gui/widgets gui/engine sim/lessons/play sim/lessons/model sim/session sim/picture/scene sim/scenario
            gui/canvas sim/picture/stage sim/screen/playback
    LIBRARIES Qt6::Widgets fmt::fmt)
