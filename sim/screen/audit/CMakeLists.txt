brokerscope_library(sim/screen/audit
    SOURCES audit_page.cpp
    DEPENDS core/base sim/scenario sim/scenario/config_files sim/audit sim/screen/page
    LIBRARIES fmt::fmt)
