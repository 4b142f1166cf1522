brokerscope_test(core/client
    SOURCES network_client_test.cpp
    DEPENDS core/client sim/world/node)
brokerscope_test(core/client/brokers
    SOURCES clients_and_brokers_test.cpp
    DEPENDS core/broker core/consumer core/producer core/controller sim/world/node
    LIBRARIES fmt::fmt)
