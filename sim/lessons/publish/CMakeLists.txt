brokerscope_library(sim/lessons/publish
    SOURCES live_site.cpp outline.cpp page.cpp site.cpp written_lesson.cpp
    DEPENDS sim/lessons/play sim/lessons/model sim/picture/export sim/picture/scene sim/picture/stage sim/judge/trace
            sim/session sim/scenario core/record core/base
    LIBRARIES fmt::fmt ZLIB::ZLIB)
