brokerscope_library(sim/serve
    SOURCES broker_port.cpp client_names.cpp client_request.cpp gateway.cpp listener_settings.cpp
            listeners.cpp notes.cpp page_server.cpp request_frames.cpp response_gate.cpp server.cpp
            switchboard.cpp tls_stream.cpp users.cpp control/control.cpp control/control_records.cpp
            control/control_waits.cpp control/group_watch.cpp control/record_writer.cpp
    DEPENDS sim/run sim/session/inspect sim/tell/report sim/world/guest sim/judge/trace sim/scenario
            sim/scenario/config_files
            core/producer core/protocol core/record core/trace core/base core/config core/env
            core/metadata core/broker sim/serve/data sim/serve/security sim/platform
    LIBRARIES fmt::fmt Threads::Threads ssl crypto)
