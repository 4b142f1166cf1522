# Brokerscope against what Apache Kafka did (docs/verification.md). No test here starts Kafka.

# In these scenarios, `expect` holds Kafka's value.
foreach(scenario compact-delete-retention max-compaction-lag own-partition-back
        backlog-comes-in-one-poll busy-reader-does-not-fetch fatal-produce-error follower-back-within-session
        kip848-auto-commit-after-overrun kip848-short-overrun only-copy-wiped outage-send-expires
        request-timeout-noticed-late requests-after-close half-a-transfer half-a-transfer-crash
        removed-replica-stays-eligible transaction-is-resent-alone)
    add_test(NAME conformance.scenario.${scenario}
        COMMAND brokerscope run ${CMAKE_CURRENT_SOURCE_DIR}/scenarios/${scenario}.yaml)
    set_tests_properties(conformance.scenario.${scenario} PROPERTIES LABELS compat TIMEOUT 60)
endforeach()

foreach(scenario assignment-waits-for-interval split-batch-is-halved)
    add_test(NAME conformance.scenario.${scenario}
        COMMAND brokerscope run ${CMAKE_CURRENT_SOURCE_DIR}/scenarios/${scenario}.yaml --all-variants)
    set_tests_properties(conformance.scenario.${scenario} PROPERTIES LABELS compat TIMEOUT 60)
endforeach()

# The message schemas come from the kafka-clients jar that tests/clients installs.
set(jars ${PROJECT_SOURCE_DIR}/build/tools/clients/java)
add_test(NAME conformance.requests
    COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/conformance.py requests --stored
            --brokerscope $<TARGET_FILE:brokerscope> --jars ${jars})
add_test(NAME conformance.requests.later
    COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/conformance.py requests --stored
            --kafka 4.4.0 --brokerscope $<TARGET_FILE:brokerscope> --jars ${jars})
add_test(NAME conformance.scenario.clear-elr
    COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/clear_elr.py
            $<TARGET_FILE:brokerscope> ${jars})
add_test(NAME conformance.served-transactions
    COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/served_transactions.py
            $<TARGET_FILE:brokerscope> ${jars})
add_test(NAME conformance.librdkafka
    COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/librdkafka_errors.py
            $<TARGET_FILE:brokerscope>)
set(share_clients ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/share_clients_test.py
    $<TARGET_FILE:brokerscope>)
add_test(NAME conformance.share-consumer COMMAND ${share_clients} Consumer)
add_test(NAME conformance.share-tools COMMAND ${share_clients} Slow)
set_tests_properties(conformance.share-tools PROPERTIES LABELS sweep TIMEOUT 900)
# Both write the manifest of the same jars.
set_tests_properties(conformance.share-consumer conformance.requests.later PROPERTIES
                     RESOURCE_LOCK later-jars)
set_tests_properties(conformance.share-consumer conformance.requests conformance.requests.later
                     conformance.served-transactions conformance.librdkafka
                     conformance.scenario.clear-elr PROPERTIES
                     LABELS "compat;waits" TIMEOUT 600 FIXTURES_REQUIRED clients)
add_test(NAME conformance.differences
    COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/differences_test.py)
set_tests_properties(conformance.differences PROPERTIES LABELS compat TIMEOUT 60)
add_test(NAME conformance.programs
    COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/programs_test.py)
set_tests_properties(conformance.programs PROPERTIES LABELS compat TIMEOUT 60)
add_test(NAME conformance.outcomes
    COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/conformance.py outcomes --stored
            --brokerscope $<TARGET_FILE:brokerscope> --jars ${jars})
add_test(NAME conformance.outcomes.rules
    COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/outcomes_test.py
            $<TARGET_FILE:brokerscope>)
set_tests_properties(conformance.outcomes conformance.outcomes.rules PROPERTIES
                     LABELS compat TIMEOUT 300)
