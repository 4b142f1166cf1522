brokerscope_test(core/broker/stories
    SOURCES broker_story_test.cpp group_story_test.cpp
    DEPENDS sim/judge/invariant core/controller core/broker core/group core/client core/protocol
            core/record sim/world/node sim/judge/trace
    LABEL story)
brokerscope_test(core/broker
    SOURCES administration_test.cpp broker_chaos_test.cpp group_chaos_test.cpp quota_manager_test.cpp replication_test.cpp
    DEPENDS core/broker core/controller core/client core/protocol core/record
            sim/judge/invariant sim/world/node)
brokerscope_test(core/broker/bench
    SOURCES large_group_test.cpp
    DEPENDS core/broker core/consumer core/controller core/client core/protocol core/record sim/world/node
    LABEL bench)
