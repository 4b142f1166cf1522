brokerscope_test(core/consumer
    SOURCES consumer_protocol_test.cpp consumer_test.cpp fetched_batches_test.cpp group_test.cpp
    DEPENDS core/consumer sim/world/node)
brokerscope_test(core/consumer/stories
    SOURCES member_chaos_test.cpp member_story_test.cpp
    DEPENDS core/broker core/controller core/consumer sim/world/node
    LABEL story)
