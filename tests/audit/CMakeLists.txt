# `brokerscope audit` on files and folders. tests/serve/audit_test.py has the live clusters.
foreach(part advice fixes inventory peers readers repositories verdicts)
    add_test(NAME audit.${part}
        COMMAND ${python} -B -m pytest -q -rP -p no:cacheprovider ${CMAKE_CURRENT_SOURCE_DIR}/${part}_test.py)
    set_tests_properties(audit.${part} PROPERTIES
        LABELS compat TIMEOUT 1200 ENVIRONMENT BROKERSCOPE_EXECUTABLE=$<TARGET_FILE:brokerscope>)
endforeach()
set_tests_properties(audit.peers PROPERTIES LABELS sweep)
