# `brokerscope crash-test` on real programs.
set(services ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/services.py $<TARGET_FILE:brokerscope>)
function(crash_test name labels tests)
    add_test(NAME crash_test.${name}
        COMMAND ${python} -B -m pytest -q -p no:cacheprovider ${CMAKE_CURRENT_SOURCE_DIR}/${tests})
    set_tests_properties(crash_test.${name} PROPERTIES
        LABELS "${labels}" TIMEOUT 900 FIXTURES_REQUIRED clients
        ENVIRONMENT BROKERSCOPE_EXECUTABLE=$<TARGET_FILE:brokerscope>)
endfunction()
foreach(part results problems processes files passes hooks shapes inputs causes secrets)
    crash_test(${part} "compat;waits" ${part}_test.py)
endforeach()
crash_test(exercises exhaustive exercises_test.py)
crash_test(storms exhaustive storms_test.py)
crash_test(examples.python exhaustive examples_test.py::test_python_outbox)
crash_test(examples.node sweep examples_test.py::test_node_redis)
crash_test(examples.spring sweep examples_test.py::test_spring_postgres)
crash_test(libraries sweep libraries_test.py)
set_tests_properties(crash_test.libraries PROPERTIES TIMEOUT 1800 RUN_SERIAL ON)
crash_test(timers sweep timers_test.py)
# The time limit is checked only by the long tests, which have the machine to themselves.
foreach(mode correct transactional commits-first not-idempotent ignores-send-errors thread-pool no-flush
        offsets-outside)
    add_test(NAME crash_test.services.${mode}
             COMMAND ${services} python --modes ${mode} --budget 15s --limit 600)
    set_tests_properties(crash_test.services.${mode} PROPERTIES
                         LABELS "compat;waits" TIMEOUT 900 FIXTURES_REQUIRED clients)
endforeach()
# A program without a defect uses up the whole budget.
set_tests_properties(crash_test.services.correct crash_test.services.transactional PROPERTIES LABELS exhaustive)

foreach(language python node java spring go)
    add_test(NAME crash_test.services.${language} COMMAND ${services} ${language})
    set_tests_properties(crash_test.services.${language} PROPERTIES
                         LABELS sweep TIMEOUT 1800 RUN_SERIAL ON)
endforeach()
