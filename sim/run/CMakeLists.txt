brokerscope_library(sim/run
    SOURCES account_so_far.cpp boot.cpp builder.cpp consumer_rules.cpp controllers.cpp disk_figures.cpp
            edits.cpp lagging_sink.cpp observers.cpp operator.cpp record_contents.cpp run.cpp run_progress.cpp
            standstill.cpp topic_ids.cpp ending/committed_audit.cpp ending/convergence.cpp ending/disk_audit.cpp
            ending/readers.cpp ending/rest.cpp guests/acts_from_outside.cpp guests/guest_recording.cpp
            guests/guest_topics.cpp guests/guests.cpp
    DEPENDS sim/judge/verdict sim/judge/metrics sim/judge/invariant sim/judge/guarantee
            sim/judge/check sim/judge/trace sim/world/guest sim/world/app sim/world/fault
            sim/world/node sim/world/disk sim/events sim/scenario core/broker core/controller
            core/metadata core/log core/protocol core/config core/record core/env core/trace
            core/base
    LIBRARIES fmt::fmt Threads::Threads)
