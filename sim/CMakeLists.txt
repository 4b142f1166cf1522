# Each module may depend only on those before it (docs/architecture.md).
foreach(module
        platform language
        scenario/input scenario/config_files scenario
        events
        world/kernel world/network world/disk world/database world/node world/fault world/app world/guest
        judge/trace judge/view judge/check judge/guarantee judge/account judge/invariant
        judge/metrics judge/verdict
        tell/report picture/scene picture/stage picture/export
        run
        session session/inspect
        explain/rerun explain/remedy explain search/generate search/sweep
        search/fault_search audit/units audit
        serve/security serve/data audit/snapshot serve crash_test
        screen/actions screen/playback screen/problems screen/page screen/document screen/viewer
        screen/search screen/inspector screen/files screen/results
        lessons/model lessons/challenge lessons/play
        lessons/publish lessons/lint screen/course screen/lesson screen/audit
        screen/sandbox/model screen/sandbox/controls
        pages cli/bench cli)
    add_subdirectory(${module})
endforeach()
