brokerscope_library(sim/picture/export
    SOURCES dot.cpp dump.cpp html_page.cpp jsonl.cpp markdown_page.cpp pcap.cpp sqlite.cpp svg.cpp
    DEPENDS sim/picture/scene sim/events sim/judge/trace core/trace core/record core/base
            sim/platform
    LIBRARIES fmt::fmt SQLite3::SQLite3)
