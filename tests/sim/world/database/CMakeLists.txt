brokerscope_test(sim/world/database SOURCES application_database_test.cpp crash_safety_test.cpp io_error_test.cpp
    threads_test.cpp
    DEPENDS sim/world/database sim/world/disk)
