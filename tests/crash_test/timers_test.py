"""Bugs that show only after many seconds of real time."""

OUT = ("--at-least-once", "cmd:cat out.txt")


def test_a_slow_commit_timer(project):
    failure = project.failure("two.yaml", *OUT, "--", "python3", "slow_timer.py")
    assert len(failure["differences"][0]["missing"]) == 2


def test_automatic_commits_beside_manual_ones(project):
    project.environment["WORK"] = "0.3"
    failure = project.failure("two.yaml", *OUT, "--", "python3", "both_commits.py")
    assert "enable.auto.commit=false" in failure["fix"]


def test_retries_that_run_out(project):
    assert project.failure("two.yaml", "--", "python3", "gives_up.py")["fault"] == "outage"


def test_a_commit_that_never_comes(project):
    project.environment["INTERVAL"] = "600000"
    report = project.report("two.yaml", *OUT, "--", "python3", "slow_timer.py")
    assert report["verdict"] == "inconclusive"
    assert "Commits were not tested" in report["doubts"][0]


def test_a_slow_start(project):
    program = ["--run", "sleep 25; exec python3 stage.py orders invoices"]
    report = project.report("two.yaml", *project.trial("kill-after", "OffsetCommit"), *program)
    assert report["verdict"] == "passed"


def test_retries_that_are_never_due_end_the_search_after_the_targeted_trials(project, orders):
    words = [*orders, *OUT, "--topic", "retry", "--patience", "1s", "--outage", "1s"]
    words += ["--with", "python3 api.py {port:a} {folder}/out.txt", "--env", "API={proxy:api}"]
    words += ["--proxy", "api=127.0.0.1:{port:a}", "--env", "FIXED=1", "--env", "DELAY=600"]
    report = project.report(*words, "--jobs", "1", "--", "python3", "calls_api.py")
    assert report["verdict"] == "inconclusive"
    assert "records to process in retry" in report["doubts"][0]
    assert all(one["targeted"] for one in report["trials"])
