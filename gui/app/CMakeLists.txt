brokerscope_library(gui/app QT
    SOURCES
        bench.cpp
        file_watch.cpp
        focus.cpp
        lesson_host.cpp
        main_window.cpp
        menus.cpp
        navigation.cpp
        opener.cpp
        opening.cpp
        options.cpp
        run_tools.cpp
        script.cpp
        sharing.cpp
        simulated_input.cpp
        start.cpp
        ui_dump.cpp
        window_keys.cpp
        window_panels.cpp
    DEPENDS gui/widgets gui/lesson gui/home gui/export gui/sandbox sim/lessons/model
            sim/lessons/publish gui/panels gui/canvas gui/engine sim/session
            sim/scenario gui/editor gui/audit sim/screen/problems sim/screen/actions sim/picture/stage
            sim/screen/files sim/screen/inspector sim/screen/lesson sim/screen/results gui/page
    LIBRARIES Qt6::Widgets)

add_executable(brokerscope-gui main.cpp)
target_link_libraries(brokerscope-gui PRIVATE gui_app brokerscope_flags)
target_compile_options(brokerscope-gui PRIVATE ${cold_options})
use_precompiled(brokerscope-gui window)
