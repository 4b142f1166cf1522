"""Every kind of fault is tried at every kind of step, whatever the budget, and many share a run."""

import json
from collections import Counter

OUT = ("--at-least-once", "cmd:cat out.txt")
# These take many seconds of real time, and other tests have them.
QUICK = ("--skip", "stall-then-kill", "--patience", "3s")


def storm(project, *faults, parts=4):
    first, *more = ({"fault": f, "step": s, "nth": 1, "part": p} for f, s, p in faults)
    trial = {"brokerscope.trial": 3, "parts": parts, **first, "then": more}
    return "--only", project.write("trial.json", json.dumps(trial))


def test_the_shortest_budget_tries_each_fault_early_and_late(project):
    words = [*project.orders(20), *OUT, *QUICK, "--env", "FIXED=1", "--env", "LOG_ERRORS=1"]
    report = project.report(*words, "--", "python3", "late_error.py")
    assert report["verdict"] == "passed", project.summary(report)
    passed = [one for one in report["trials"] if one["status"] == "passed"]
    tried = Counter((one["fault"], one["step"]) for one in passed)
    messages = ["lose-request", "lose-response", "retriable-error", "fatal-error", "failover"]
    for fault in [*messages, "kill-before", "kill-after"]:
        for step in ("JoinGroup", "SyncGroup", "OffsetFetch", "Fetch"):
            assert tried[fault, step] >= 1, (fault, step)
    for fault in [*messages, "kill-before", "terminate", "pause", "rebalance", "broker-down"]:
        assert tried[fault, "OffsetCommit"] >= 2, fault
    assert sum(one["part"] is not None for one in passed) > 4 * report["storms"] > 0


def test_a_failed_storm_is_narrowed_to_its_fault_and_saved(project):
    words = [*project.orders(20), *OUT, *QUICK, "--env", "LOG_ERRORS=1"]
    words += ["--", "python3", "late_error.py"]
    failure = project.failure(*words)
    assert (failure["faults"], failure["step"], failure["part"] > 1) == (1, "OffsetCommit", True)
    assert failure["explanation"] == "The cause was not found."
    assert project.failure("--only", failure["file"], *words)["name"] == failure["name"]


def test_a_failed_storm_is_narrowed_to_the_two_faults_that_it_needs(project):
    # What remains fits into one storm. A fault at the start would bring a restart of its own.
    skipped = ["kill-after", "terminate", "lose-request", "lose-response", "retriable-error"]
    skipped += ["failover", "pause", "rebalance", "broker-down"]
    for step in ("JoinGroup", "SyncGroup", "OffsetFetch"):
        skipped += [f"kill-before:{step}", f"fatal-error:{step}"]
    words = [*project.orders(20), *OUT, *QUICK, *(f"--skip={one}" for one in skipped)]
    words += ["--skip", "fatal-error:Fetch", "--", "python3", "two_errors.py"]
    failure = project.failure(*words)
    saved = json.loads((project.folder / failure["file"]).read_text())
    faults = sorted(one["fault"] for one in [saved, *saved["then"]])
    assert (failure["faults"], faults) == (2, ["fatal-error", "kill-before"])


def test_a_saved_storm_has_all_of_its_faults(project):
    words = [*project.orders(8), *OUT, "--env", "CRASHES=2", "--", "python3", "second_crash.py"]
    first, second = ("kill-before", "Fetch", 2), ("kill-before", "Fetch", 3)
    assert project.report(*storm(project, second), *words)["verdict"] == "passed"
    failure = project.failure(*storm(project, first, second), *words)
    assert failure["differences"][0]["missing"] == [f"order-{n}" for n in (5, 6, 7, 8)]
    assert len(json.loads((project.folder / failure["file"]).read_text())["then"]) == 1
    assert "rise from each fault" in project.refusal(*storm(project, second, first), *words)


def test_a_later_crash_does_not_hide_a_loss(project):
    faults = storm(project, ("fatal-error", "Produce", 1), ("kill-before", "OffsetCommit", 2))
    trial = json.loads(faults[1].read_text()) | {"topic": "invoices"}
    faults[1].write_text(json.dumps(trial))
    words = [*project.orders(8), "--topic", "invoices", *faults, "--", "python3", "unchecked.py"]
    failure = project.failure(*words)
    assert (failure["faults"], len(failure["differences"][0]["missing"])) == (2, 1)
