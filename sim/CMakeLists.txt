# One line a room, from the bottom up: the language, the world, the judge, those who tell; then who uses
# them all.
foreach(room config_files scenario events
        world/kernel world/network world/disk world/database world/node world/fault world/app world/guest
        judge/trace judge/view judge/check judge/guarantee judge/invariant judge/metrics judge/verdict
        judge/cause
        tell/report tell/explain tell/scene tell/export
        run session actions playback inspect serve search fault_search audit crash_test
        lesson/model lesson/challenge lesson/play lesson/publish lesson/lint
        sandbox/model sandbox/screen web
        bench cli)
    add_subdirectory(${room})
endforeach()
