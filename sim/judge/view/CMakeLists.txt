brokerscope_library(sim/judge/view
    SOURCES cluster_view.cpp coordinators.cpp fault_target.cpp faults_view.cpp flights.cpp groups_view.cpp
            nodes_named.cpp replica_log.cpp share_view.cpp throttled_view.cpp view_text.cpp view_timeline.cpp
            history/history.cpp history/history_sends.cpp history/history_work.cpp history/history_writer.cpp
            records/harm.cpp records/lost_records.cpp records/program_account.cpp records/record_at.cpp
    DEPENDS core/protocol sim/scenario sim/events sim/judge/trace core/trace core/base
    LIBRARIES fmt::fmt)
