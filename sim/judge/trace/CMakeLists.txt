brokerscope_library(sim/judge/trace
    SOURCES batch_identifier.cpp batch_identity.cpp codec.cpp event_text.cpp idle_folder.cpp packed_event.cpp
            recorder.cpp trace_store.cpp causes/carriers.cpp causes/causal_graph.cpp causes/decision_joins.cpp
            causes/trace_index.cpp causes/trace_index_builder.cpp causes/trace_index_polls.cpp
            causes/trace_index_records.cpp files/output_kind.cpp files/output_target.cpp
            files/schema_bridge.cpp
            files/schema_of_format_1.cpp files/stored_schema.cpp files/trace_difference.cpp
            files/trace_file.cpp files/whole_file.cpp
    DEPENDS sim/events core/trace core/base sim/platform
    LIBRARIES fmt::fmt)
