brokerscope_library(sim/judge/trace
    SOURCES
        batch_identifier.cpp
        batch_identity.cpp
        carriers.cpp
        causal_graph.cpp
        codec.cpp decision_joins.cpp trace_index_records.cpp
        event_text.cpp
        idle_folder.cpp
        output_target.cpp
        recorder.cpp
        schema_bridge.cpp
        schema_of_format_1.cpp
        stored_schema.cpp
        trace_difference.cpp
        trace_file.cpp
        trace_index.cpp
        trace_index_builder.cpp
        trace_index_polls.cpp
        trace_store.cpp
        packed_event.cpp
        whole_file.cpp
    DEPENDS sim/events core/trace core/base sim/platform
    LIBRARIES fmt::fmt)
