brokerscope_library(sim/lessons/publish
    SOURCES handout.cpp html_page.cpp live_site.cpp outline.cpp page.cpp search_json.cpp site.cpp
            stage_picture.cpp
    DEPENDS sim/lessons/play sim/lessons/model sim/picture/export sim/picture/scene sim/picture/stage sim/judge/trace
            sim/session sim/scenario core/record core/base
    LIBRARIES fmt::fmt ZLIB::ZLIB)
