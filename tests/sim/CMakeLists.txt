# One line a folder of tests, as in sim/.
foreach(room config_files scenario events
        world/kernel world/network world/disk world/database world/node world/fault world/app
        judge/trace judge/view judge/check judge/cause
        tell/scene tell/export
        session serve search fault_search lesson audit sandbox web bench)
    add_subdirectory(${room})
endforeach()
