# One line a folder of tests, as in sim/.
foreach(room platform language scenario/config_files scenario events
        world/kernel world/network world/disk world/database world/node world/fault world/app
        judge/trace judge/view judge/check
        picture/scene picture/stage picture/export
        session explain/rerun search/sweep search/fault_search audit
        serve screen/document lessons screen/sandbox screen/viewer pages cli/bench)
    add_subdirectory(${room})
endforeach()
