brokerscope_library(gui/engine QT
    SOURCES disk_watch.cpp engine.cpp live_run.cpp playback.cpp
        save_file.cpp served_world.cpp settings.cpp system_motion.cpp workspace.cpp
    DEPENDS sim/run sim/session/inspect sim/picture/scene sim/session sim/serve
            sim/screen/playback sim/screen/document sim/screen/viewer sim/screen/inspector sim/scenario sim/screen/files core/trace
    LIBRARIES Qt6::Widgets fmt::fmt Threads::Threads)
