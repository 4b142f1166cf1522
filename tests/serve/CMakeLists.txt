# `brokerscope serve` as a development broker, with real clients.
function(serve_test name labels part selection)
    add_test(NAME serve.${name}
        COMMAND ${python} -B -m pytest -q -rP -p no:cacheprovider -k ${selection}
                ${CMAKE_CURRENT_SOURCE_DIR}/${part}_test.py)
    set_tests_properties(serve.${name} PROPERTIES
        LABELS "${labels}" TIMEOUT 1200 FIXTURES_REQUIRED clients
        ENVIRONMENT BROKERSCOPE_EXECUTABLE=$<TARGET_FILE:brokerscope>)
endfunction()
foreach(part audit data defaults listeners long_runs security sequences)
    serve_test(${part} "compat;waits" ${part} "not franz")
endforeach()
serve_test(damage "compat;waits" damage "not every_damage")
serve_test(damage.all sweep damage every_damage)
# franz-go takes long to compile.
serve_test(security.go sweep security franz)
serve_test(memory sweep memory test)
