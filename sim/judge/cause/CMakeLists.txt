brokerscope_library(sim/judge/cause
    DEPENDS sim/judge/verdict sim/judge/trace sim/scenario core/trace
    LIBRARIES fmt::fmt)
