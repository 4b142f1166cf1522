# The web app in headless browsers. Without the app, which `./dev web` builds, these are skipped.
function(browser_test name label script)
    add_test(NAME web.${name} COMMAND node ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
    set_tests_properties(web.${name} PROPERTIES LABELS ${label} SKIP_RETURN_CODE 77 TIMEOUT 3600
        ENVIRONMENT BROKERSCOPE=$<TARGET_FILE:brokerscope>)
endfunction()

browser_test(sandbox web sandbox_test.mjs)
browser_test(files web files_test.mjs)
browser_test(documents web documents_test.mjs)
browser_test(inspector web inspector_test.mjs)
if(TARGET brokerscope-gui)
    browser_test(same_texts web same_texts_test.mjs $<TARGET_FILE:brokerscope-gui>)
endif()
browser_test(class web class_test.mjs)
browser_test(offline web offline_test.mjs)
browser_test(manual web manual_test.mjs)
browser_test(lessons web lessons_test.mjs)
browser_test(lessons.all sweep lessons_test.mjs all)
# The engine is compiled by clang, so this also checks that one seed gives one hash under every compiler.
browser_test(hashes web hashes_test.mjs all)
browser_test(speed bench speed_test.mjs)
set_tests_properties(web.speed PROPERTIES RUN_SERIAL ON)

# The same tests in Firefox ESR. Only the first is part of every run.
browser_test(sandbox.firefox web sandbox_test.mjs)
foreach(name files offline lessons hashes)
    browser_test(${name}.firefox sweep ${name}_test.mjs)
endforeach()
foreach(name sandbox files offline lessons hashes)
    set_property(TEST web.${name}.firefox APPEND PROPERTY ENVIRONMENT TEST_BROWSER=firefox)
endforeach()
