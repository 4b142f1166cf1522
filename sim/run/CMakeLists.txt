brokerscope_library(sim/run
    SOURCES acts_from_outside.cpp boot.cpp builder.cpp consumer_rules.cpp committed_audit.cpp controllers.cpp
            convergence.cpp
            disk_audit.cpp disk_figures.cpp edits.cpp guest_recording.cpp guest_topics.cpp
            guests.cpp lagging_sink.cpp observers.cpp operator.cpp readers.cpp record_contents.cpp rest.cpp run.cpp
            run_progress.cpp topic_ids.cpp
    DEPENDS sim/judge/verdict sim/judge/metrics sim/judge/invariant sim/judge/guarantee
            sim/judge/check sim/judge/trace sim/world/guest sim/world/app sim/world/fault
            sim/world/node sim/world/disk sim/events sim/scenario core/broker core/controller
            core/metadata core/log core/protocol core/config core/record core/env core/trace
            core/base
    LIBRARIES fmt::fmt Threads::Threads)
