brokerscope_library(gui/home QT
    SOURCES card_pictures.cpp course_list.cpp lesson_finder.cpp lesson_row.cpp library_page.cpp start_page.cpp
    DEPENDS gui/widgets gui/engine sim/teach/lesson/play sim/teach/lesson/model sim/session sim/tell/scene sim/scenario
            gui/canvas sim/tell/stage sim/teach/playback
    LIBRARIES Qt6::Widgets fmt::fmt)
