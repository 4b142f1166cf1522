# Real Kafka clients against `brokerscope serve`: each runs all stories of stories.py. Their versions are
# pinned, by Debian 12, by tests/requirements.txt or by the manifests in this folder.
set(clients ${PROJECT_SOURCE_DIR}/build/tools/clients)  # shared by all presets
set(kinds java node)
set(manifests pom.xml package.json)
foreach(kind manifest IN ZIP_LISTS kinds manifests)
    add_test(NAME compat.clients.install.${kind}
        COMMAND ${PROJECT_SOURCE_DIR}/.ci/install ${kind} ${CMAKE_CURRENT_SOURCE_DIR}/${manifest}
                ${clients}/${kind})
    set_tests_properties(compat.clients.install.${kind} PROPERTIES
                         LABELS "compat;waits" TIMEOUT 600 FIXTURES_SETUP clients)
endforeach()

foreach(peer kcat librdkafka python-kafka python-kafka-2.0 confluent-kafka aiokafka java java-kip848
        kafkajs platformatic sarama)
    set(suite ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/suite.py $<TARGET_FILE:brokerscope>
              ${peer} ${clients})
    add_test(NAME compat.clients.${peer} COMMAND ${suite})
    add_test(NAME compat.clients.${peer}.again COMMAND ${suite} --rounds 10)
    set_tests_properties(compat.clients.${peer} PROPERTIES
                         LABELS "compat;waits" TIMEOUT 300 FIXTURES_REQUIRED clients)
    set_tests_properties(compat.clients.${peer}.again PROPERTIES
                         LABELS sweep TIMEOUT 1800 FIXTURES_REQUIRED clients)
endforeach()

# The programs in the manual.
set(page_test ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/page.py $<TARGET_FILE:brokerscope>)
add_test(NAME compat.clients.page COMMAND ${page_test} ${PROJECT_SOURCE_DIR}/docs/guides/real-clients.md)
add_test(NAME compat.clients.control_page COMMAND ${page_test} ${PROJECT_SOURCE_DIR}/docs/reference/control.md)
set_tests_properties(compat.clients.page compat.clients.control_page PROPERTIES
                     LABELS "compat;waits" TIMEOUT 300 SKIP_RETURN_CODE 77)

# `ctest -L sweep`: ten minutes of programs that come and go. `ctest -L bench`: against librdkafka's mock.
add_test(NAME compat.clients.soak
    COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/soak.py $<TARGET_FILE:brokerscope>)
set_tests_properties(compat.clients.soak PROPERTIES LABELS sweep TIMEOUT 900 SKIP_RETURN_CODE 77)
add_test(NAME compat.clients.speed
    COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/speed/speed.py
            $<TARGET_FILE:brokerscope>)
set_tests_properties(compat.clients.speed PROPERTIES LABELS bench TIMEOUT 900 SKIP_RETURN_CODE 77
                     RUN_SERIAL ON)
