brokerscope_library(sim/judge/invariant
    SOURCES group_owners.cpp invariants.cpp model_findings.cpp traced_log.cpp
    DEPENDS sim/judge/guarantee sim/judge/check core/trace core/base
    LIBRARIES fmt::fmt)
