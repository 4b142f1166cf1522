"""Every input record is accounted for, and faults meet the program in the middle of its work."""

import json
import re

import pytest

OUT = ("--at-least-once", "cmd:cat out.txt")


@pytest.fixture
def api(orders):
    """The same with an HTTP server behind a proxy, and a topic for retries."""
    options = [*orders, *OUT, "--topic", "retry"]
    options += ["--with", "python3 api.py {port:a} {folder}/out.txt"]
    return [*options, "--proxy", "api=127.0.0.1:{port:a}", "--env", "API={proxy:api}"]


def test_fewer_results_than_input_pass_only_with_their_count(project, orders):
    trial = project.trial("kill-before", "Fetch")
    words = [*orders, *OUT, *trial, "--", "python3", "drops_last.py"]
    done = project.search(*words)
    assert (done.returncode, done.stdout.splitlines()[0]) == (1, "5 in, 3 out")
    assert "2 have no result" in done.stdout
    assert "order-4" in done.stdout
    assert "add --count 3." in done.stdout
    assert project.report("--count", "3", *words)["verdict"] == "passed"
    total = ["--at-least-once", "cmd:wc -l < out.txt", "--count", "1", "--count", "3"]
    assert project.report(*total, *words)["verdict"] == "passed"


@pytest.mark.parametrize(
    ("starts", "doubt"),
    [
        # Before and after its group is given offsets.
        ("1 2", "skipped records of orders, although group billing had committed offsets"),
        # In the trial, but not in its repetitions.
        ("3", "Failed once, but not again"),
    ],
)
def test_a_consumer_that_sometimes_ignores_its_offsets_cannot_pass(project, orders, starts, doubt):
    project.environment |= {"STARTS": str(project.folder / "starts"), "BAD_STARTS": starts}
    words = [*orders, *OUT, *project.trial("lose-response", "OffsetCommit"), "--jobs", "1"]
    report = project.report(*words, "--", "python3", "ignores_offsets.py")
    assert report["verdict"] == "inconclusive"
    assert doubt in report["doubts"][0]


def test_a_failover_does_not_expire_a_running_member(project, orders):
    trial = project.trial("failover", "Produce", topic="invoices")
    words = [*orders, "--topic", "invoices", *trial]
    failure = project.failure(*words, "--", "python3", "acks_one.py")
    assert "acks=all" in failure["fix"]
    assert "order-1" in failure["differences"][0]["missing"][0]


def test_skipped_time_waits_for_the_heartbeats_of_a_kip_848_member(project):
    settings = {"session.timeout.ms": 8000, "heartbeat.interval.ms": 500}
    words = ["two.yaml", *project.trial("failover", "Produce", topic="invoices")]
    for name, value in settings.items():
        for prefix in ("group.consumer", "group.consumer.min"):
            words += ["--set", f'cluster.config."{prefix}.{name}"={value}']
    # A new coordinator would start the session again, so this group's is on another broker.
    project.environment |= {"PROTOCOL": "consumer", "GROUP": "pay"}
    failure = project.failure(*words, "--", "python3", "acks_one.py")
    events = project.run(project.executable, "trace", failure["recording"]).stdout
    (coordinator,) = re.findall(r"(\S+) +member\.joined", events)
    assert f"{coordinator} crashes" not in events
    assert len(failure["differences"][0]["missing"]) == 2


def test_a_rebalance_meets_a_full_buffer(project, orders):
    words = [*orders, *OUT, *project.trial("rebalance", "Fetch"), "--", "python3", "buffered.py"]
    assert "held it during a rebalance" in project.failure(*words)["explanation"]
    assert project.report("--env", "FIXED=1", *words)["verdict"] == "passed"


def test_an_ignored_http_status_loses_a_record_that_is_named(project, api):
    words = [*api, *project.trial("http-error", "request", proxy="api", nth=2)]
    failure = project.failure(*words, "--", "python3", "calls_api.py")
    assert "order-2" in failure["harm"][-1]
    assert "(orders/0, offset 1) was fetched and committed" in failure["harm"][-1]
    assert json.loads((project.folder / failure["file"]).read_text())["brokerscope.trial"] == 3


def test_records_in_a_retry_topic_are_unfinished_work(project, api):
    trial = project.trial("http-error", "request", proxy="api")
    words = [*api, *trial, "--env", "FIXED=1", "--", "python3", "calls_api.py"]
    assert project.report("--env", "DELAY=5", *words)["verdict"] == "passed"
    late = project.report("--env", "DELAY=600", "--patience", "1s", *words)
    assert late["verdict"] == "inconclusive"
    assert "records to process in retry" in late["doubts"][0]


def test_repeating_a_trial_keeps_the_files_of_the_user(project):
    trial = project.trial("fatal-error", "Produce", topic="invoices")
    words = ["two.yaml", "--save", "out", *trial, "--", "python3", "unchecked.py"]
    folder = project.failure(*words)["folder"]
    assert project.failure(*words)["folder"] == folder
    remarks = project.write(project.folder / folder / "work" / "remarks.txt", "mine")
    assert project.failure(*words)["folder"] != folder
    assert remarks.read_text() == "mine"


def test_a_saved_trial_passes_only_after_three_runs(project):
    options = project.trial("kill-before", "Fetch")
    report = project.report("two.yaml", *options, "--", "python3", "stage.py", "orders", "invoices")
    assert (report["verdict"], report["trials"][0]["runs"]) == ("passed", 3)
