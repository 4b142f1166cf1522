# Each module may depend only on those before it (docs/architecture.md).
foreach(module
        platform language
        scenario/input scenario/config_files scenario/units scenario
        events
        world/kernel world/network world/disk world/database world/node world/fault world/app world/guest
        judge/trace judge/view judge/check judge/guarantee judge/account judge/invariant
        judge/metrics judge/verdict
        tell/report tell/scene tell/stage tell/export
        run
        session session/inspect
        experiment/rerun experiment/remedy experiment/explain experiment/generate experiment/sweep
        experiment/fault_search experiment/audit
        live/security live/data live/snapshot live/serve live/crash_test
        teach/actions teach/playback teach/problems teach/document teach/viewer teach/search
        teach/lesson/model teach/lesson/challenge teach/lesson/play
        teach/lesson/publish teach/lesson/lint teach/sandbox/model teach/sandbox/screen
        app/web app/bench app/cli)
    add_subdirectory(${module})
endforeach()
