brokerscope_test(sim/scenario/config_files
    SOURCES cluster_files_test.cpp properties_test.cpp spring_test.cpp
    DEPENDS sim/scenario/config_files)
