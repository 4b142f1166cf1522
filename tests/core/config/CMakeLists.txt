brokerscope_test(core/config SOURCES config_test.cpp kafka_definitions_test.cpp DEPENDS core/config)
