brokerscope_library(sim/judge/view
    SOURCES cluster_view.cpp coordinators.cpp fault_target.cpp faults_view.cpp flights.cpp
            groups_view.cpp harm.cpp history.cpp history_sends.cpp history_work.cpp history_writer.cpp lost_records.cpp
            nodes_named.cpp program_account.cpp record_at.cpp replica_log.cpp share_view.cpp throttled_view.cpp
            view_text.cpp view_timeline.cpp
    DEPENDS core/protocol sim/scenario sim/events sim/judge/trace core/trace core/base
    LIBRARIES fmt::fmt)
