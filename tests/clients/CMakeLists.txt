# Real Kafka clients against `brokerscope serve`: each runs all stories of stories.py. Their versions are
# pinned, by Debian 12 or by the three manifests in this folder.
find_program(DEBIAN_PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH)
if(NOT DEBIAN_PYTHON)
    message(WARNING "no /usr/bin/python3: real clients are not tried")
    return()
endif()

set(clients ${PROJECT_SOURCE_DIR}/build/tools/clients)  # shared by all presets
set(kinds python java node)
set(manifests requirements.txt pom.xml package.json)
foreach(kind manifest IN ZIP_LISTS kinds manifests)
    add_test(NAME compat.clients.install.${kind}
        COMMAND ${PROJECT_SOURCE_DIR}/.ci/install ${kind} ${CMAKE_CURRENT_SOURCE_DIR}/${manifest}
                ${clients}/${kind})
    set_tests_properties(compat.clients.install.${kind} PROPERTIES
                         LABELS "compat;waits" TIMEOUT 600 FIXTURES_SETUP clients)
endforeach()

foreach(peer kcat librdkafka python-kafka confluent-kafka aiokafka java java-kip848 kafkajs platformatic
        sarama)
    set(suite ${DEBIAN_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/suite.py $<TARGET_FILE:brokerscope>
              ${peer} ${clients})
    add_test(NAME compat.clients.${peer} COMMAND ${suite})
    add_test(NAME compat.clients.${peer}.again COMMAND ${suite} --rounds 10)
    set_tests_properties(compat.clients.${peer} PROPERTIES
                         LABELS "compat;waits" TIMEOUT 300 SKIP_RETURN_CODE 77 FIXTURES_REQUIRED clients)
    set_tests_properties(compat.clients.${peer}.again PROPERTIES
                         LABELS sweep TIMEOUT 1800 SKIP_RETURN_CODE 77 FIXTURES_REQUIRED clients)
endforeach()

# The programs in the manual.
set(page_test ${DEBIAN_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/page.py $<TARGET_FILE:brokerscope>)
add_test(NAME compat.clients.page COMMAND ${page_test} ${PROJECT_SOURCE_DIR}/docs/guides/real-clients.md)
add_test(NAME compat.clients.control_page COMMAND ${page_test} ${PROJECT_SOURCE_DIR}/docs/reference/control.md)
set_tests_properties(compat.clients.page compat.clients.control_page PROPERTIES
                     LABELS "compat;waits" TIMEOUT 300 SKIP_RETURN_CODE 77)

# `ctest -L sweep`: ten minutes of programs that come and go. `ctest -L bench`: against librdkafka's mock.
add_test(NAME compat.clients.soak
    COMMAND ${DEBIAN_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/soak.py $<TARGET_FILE:brokerscope>)
set_tests_properties(compat.clients.soak PROPERTIES LABELS sweep TIMEOUT 900 SKIP_RETURN_CODE 77)
add_test(NAME compat.clients.speed
    COMMAND ${DEBIAN_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/speed/speed.py
            $<TARGET_FILE:brokerscope>)
set_tests_properties(compat.clients.speed PROPERTIES LABELS bench TIMEOUT 900 SKIP_RETURN_CODE 77
                     RUN_SERIAL ON)
