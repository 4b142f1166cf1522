brokerscope_library(sim/session
    SOURCES log_on_disk.cpp stored_lookup.cpp disk_look.cpp stored_batches.cpp acts.cpp acts_from_outside.cpp acts_on_network.cpp acts_on_nodes.cpp batch_bytes.cpp boot.cpp builder.cpp
            committed_audit.cpp disk_audit.cpp disk_figures.cpp edits.cpp figure_series.cpp guest_recording.cpp guest_topics.cpp guests.cpp
            lagging_sink.cpp library.cpp observers.cpp operator.cpp
            other_settings.cpp readers.cpp recording.cpp replay.cpp rest.cpp run.cpp served_run.cpp session.cpp stored_ledger.cpp
            stored_run.cpp topic_content.cpp trial.cpp version.cpp
    DEPENDS sim/judge/guarantee sim/judge/invariant sim/judge/metrics sim/judge/verdict
            sim/tell/report core/metadata core/controller sim/world/fault sim/world/node
            sim/world/disk sim/world/app sim/world/guest sim/world/database sim/judge/view
            sim/judge/check sim/events sim/scenario sim/judge/trace core/broker core/config core/log
            core/trace core/protocol core/record core/base
    LIBRARIES fmt::fmt Threads::Threads)
target_compile_definitions(sim_session PRIVATE
    BROKERSCOPE_VERSION="${PROJECT_VERSION}"
    BROKERSCOPE_SCENARIO_FOLDER="${PROJECT_SOURCE_DIR}/scenarios")
