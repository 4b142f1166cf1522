brokerscope_library(sim/lesson/publish
    SOURCES handout.cpp html_page.cpp live_site.cpp outline.cpp output_file.cpp page.cpp search_json.cpp site.cpp
            stage_picture.cpp
    DEPENDS sim/lesson/play sim/lesson/model sim/tell/export sim/tell/scene sim/judge/trace
            sim/session sim/scenario core/base
    LIBRARIES fmt::fmt ZLIB::ZLIB)
