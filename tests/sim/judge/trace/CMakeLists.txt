brokerscope_test(sim/judge/trace
    SOURCES causal_graph_test.cpp codec_test.cpp doc_test.cpp other_schema_test.cpp
            recorder_test.cpp trace_file_test.cpp whole_file_test.cpp
    DEPENDS synthetic_run sim/judge/trace core/trace core/base)
