# One line a folder of tests, as in sim/.
foreach(room platform language scenario/config_files scenario events
        world/kernel world/network world/disk world/database world/node world/fault world/app
        judge/trace judge/view judge/check
        tell/scene tell/stage tell/export
        session experiment/rerun experiment/sweep experiment/fault_search experiment/audit
        live/serve teach/document teach/lesson teach/sandbox teach/viewer app/web app/bench)
    add_subdirectory(${room})
endforeach()
