brokerscope_library(gui/app QT
    SOURCES
        bench.cpp
        file_watch.cpp
        focus.cpp
        simulated_input.cpp
        main_window.cpp
        opener.cpp
        options.cpp
        script.cpp
        start.cpp
        ui_dump.cpp
        window_commands.cpp
        window_compare.cpp
        window_documents.cpp
        window_editing.cpp
        window_files.cpp
        window_lesson.cpp
        window_problems.cpp
        window_sandbox.cpp
    DEPENDS gui/widgets gui/lesson gui/home gui/export gui/sandbox sim/lessons/model
            sim/lessons/publish gui/panels gui/canvas gui/engine sim/session
            sim/scenario gui/editor gui/audit sim/screen/problems sim/screen/actions sim/picture/stage
            sim/screen/files sim/screen/inspector sim/screen/lesson sim/screen/results gui/page
    LIBRARIES Qt6::Widgets)

add_executable(brokerscope-gui main.cpp)
target_link_libraries(brokerscope-gui PRIVATE gui_app brokerscope_flags)
target_compile_options(brokerscope-gui PRIVATE ${cold_options})
use_precompiled(brokerscope-gui window)
