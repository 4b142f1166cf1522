brokerscope_library(sim/live/serve
    SOURCES broker_port.cpp client_names.cpp client_request.cpp control.cpp control_records.cpp
            control_waits.cpp gateway.cpp group_watch.cpp listener_settings.cpp listeners.cpp notes.cpp
            page_server.cpp record_writer.cpp request_frames.cpp response_gate.cpp server.cpp switchboard.cpp
            tls_stream.cpp users.cpp
    DEPENDS sim/run sim/session/inspect sim/tell/report sim/world/guest sim/judge/trace sim/scenario
            sim/scenario/config_files
            core/producer core/protocol core/record core/trace core/base core/config core/env
            core/metadata core/broker sim/live/data sim/live/security sim/platform
    LIBRARIES fmt::fmt Threads::Threads ssl crypto)
