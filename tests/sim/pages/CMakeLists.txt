brokerscope_test(sim/pages
    SOURCES kept_work_test.cpp laboratory_test.cpp
    DEPENDS sim/pages core/base
    LIBRARIES fmt::fmt)
