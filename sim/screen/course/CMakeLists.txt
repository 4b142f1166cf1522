brokerscope_library(sim/screen/course
    SOURCES course_page.cpp glossary_page.cpp help_page.cpp library_page.cpp
    DEPENDS core/base sim/scenario sim/picture/scene sim/session sim/screen/page sim/lessons/model
            sim/lessons/play
    LIBRARIES fmt::fmt)
