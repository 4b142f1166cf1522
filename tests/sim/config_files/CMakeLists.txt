brokerscope_test(sim/config_files
    SOURCES cluster_files_test.cpp properties_test.cpp spring_test.cpp
    DEPENDS sim/config_files)
