brokerscope_library(sim/teach/lesson/publish
    SOURCES handout.cpp html_page.cpp live_site.cpp outline.cpp page.cpp search_json.cpp site.cpp
            stage_picture.cpp
    DEPENDS sim/teach/lesson/play sim/teach/lesson/model sim/tell/export sim/tell/scene sim/tell/stage sim/judge/trace
            sim/session sim/scenario core/record core/base
    LIBRARIES fmt::fmt ZLIB::ZLIB)
