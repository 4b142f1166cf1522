# What `cmake --install` puts where, and the two Debian packages that `./dev package` makes of it:
# `brokerscope`, the command with its library, and `brokerscope-gui`, the window, so that a server needs
# no Qt. sim/session/library.h says how a program finds the library.

set(packaging ${PROJECT_SOURCE_DIR}/.packaging)
set(made ${PROJECT_BINARY_DIR}/made)  # by the programs themselves, at every installation
set(native $<TARGET_FILE:brokerscope>)
if(BROKERSCOPE_PORTABLE)
    set(native ${PROJECT_SOURCE_DIR}/build/release/bin/brokerscope)
endif()

# The system's own libstdc++ may be older than the compiler's.
foreach(program brokerscope brokerscope-gui)
    if(TARGET ${program})
        target_link_options(${program} PRIVATE "$<$<CXX_COMPILER_ID:GNU>:-static-libstdc++;-static-libgcc>")
    endif()
endforeach()

install(TARGETS brokerscope RUNTIME DESTINATION bin COMPONENT command)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/scenarios DESTINATION share/brokerscope COMPONENT command)
# The manual is next to the scenarios, as in the checkout. Minimal systems drop share/doc.
install(FILES ${PROJECT_SOURCE_DIR}/README.md DESTINATION share/brokerscope COMPONENT command)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs DESTINATION share/brokerscope COMPONENT command
    PATTERN __pycache__ EXCLUDE PATTERN pictures/make EXCLUDE)
# The web app for `lesson site`, if `./dev web` has built it.
install(DIRECTORY ${PROJECT_SOURCE_DIR}/build/web/app/ DESTINATION share/brokerscope/web
    COMPONENT command OPTIONAL)
# Several tests install at the same time. The lock keeps one from copying what another is writing.
install(CODE "
    file(MAKE_DIRECTORY \"${made}\")
    file(LOCK \"${made}\" DIRECTORY)
    execute_process(COMMAND \"${native}\" schema
        OUTPUT_FILE \"${made}/scenario.schema.json\" COMMAND_ERROR_IS_FATAL ANY)
    execute_process(COMMAND \"${native}\" manual COMMAND gzip -9n
        OUTPUT_FILE \"${made}/brokerscope.1.gz\" COMMAND_ERROR_IS_FATAL ANY)"
    COMPONENT command)
install(FILES ${made}/scenario.schema.json DESTINATION share/brokerscope COMPONENT command)
install(FILES ${made}/brokerscope.1.gz DESTINATION share/man/man1 COMPONENT command)
install(FILES ${packaging}/brokerscope.bash RENAME brokerscope
    DESTINATION share/bash-completion/completions COMPONENT command)
install(FILES ${packaging}/brokerscope.zsh RENAME _brokerscope
    DESTINATION share/zsh/vendor-completions COMPONENT command)
install(FILES ${packaging}/brokerscope.fish DESTINATION share/fish/vendor_completions.d COMPONENT command)
install(FILES ${packaging}/copyright DESTINATION share/doc/brokerscope COMPONENT command)

if(TARGET brokerscope-gui)
    install(TARGETS brokerscope-gui RUNTIME DESTINATION bin COMPONENT window)
    install(CODE "
        file(MAKE_DIRECTORY \"${made}\")
        execute_process(COMMAND \"$<TARGET_FILE:brokerscope-gui>\" --help
            COMMAND sed -f \"${packaging}/brokerscope-gui.1.sed\" COMMAND gzip -9n
            OUTPUT_FILE \"${made}/brokerscope-gui.1.gz\" COMMAND_ERROR_IS_FATAL ANY)"
        COMPONENT window)
    install(FILES ${made}/brokerscope-gui.1.gz DESTINATION share/man/man1 COMPONENT window)
    install(FILES ${packaging}/brokerscope.desktop DESTINATION share/applications COMPONENT window)
    install(FILES ${packaging}/brokerscope.svg DESTINATION share/icons/hicolor/scalable/apps
        COMPONENT window)
    install(FILES ${packaging}/copyright ${PROJECT_SOURCE_DIR}/gui/fonts/BrokerscopeSans.LICENSE.txt
            ${PROJECT_SOURCE_DIR}/gui/fonts/BrokerscopeMono.LICENSE.txt
        DESTINATION share/doc/brokerscope-gui COMPONENT window)
endif()

# The packages.
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_VENDOR Brokerscope)
set(CPACK_PACKAGE_CONTACT "Brokerscope maintainers <maintainers@brokerscope.invalid>")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_COMPONENTS_ALL command)
set(CPACK_COMPONENTS_GROUPING IGNORE)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_COMMAND_PACKAGE_NAME brokerscope)
set(CPACK_DEBIAN_COMMAND_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_COMMAND_PACKAGE_SUGGESTS brokerscope-gui)
set(CPACK_COMPONENT_COMMAND_DESCRIPTION "Kafka-compatible message queue in a deterministic simulator
Runs a cluster and its clients on a simulated network, injects the faults of a
scenario, checks the results and explains them. The same seed gives the same
run. Includes a library of scenarios and a course.")
if(TARGET brokerscope-gui)
    list(APPEND CPACK_COMPONENTS_ALL window)
    set(CPACK_DEBIAN_WINDOW_PACKAGE_NAME brokerscope-gui)
    set(CPACK_DEBIAN_WINDOW_PACKAGE_SECTION education)
    set(CPACK_DEBIAN_WINDOW_PACKAGE_DEPENDS "brokerscope (= ${PROJECT_VERSION})")
    set(CPACK_COMPONENT_WINDOW_DESCRIPTION "GUI for Brokerscope, the Kafka simulator
Animates a simulated cluster and its logs event by event, and lets you inject
faults. Includes a course that asks for your prediction before each result.")
endif()
include(CPack)
