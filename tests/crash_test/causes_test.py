"""The cause of a failure comes from the history of its record, and the recording shows it."""

OUT = ("--at-least-once", "cmd:cat out.txt")


def test_a_late_commit_is_required_and_its_recording_names_the_lost_record(project):
    words = [*project.orders(8), *OUT, "--settle", "1500ms"]
    failure = project.failure(*words, "--", "python3", "pool.py")
    assert (failure["fault"], failure["required"]) == ("kill-after", True)
    assert "lowest offset that is not finished" in failure["fix"]
    assert failure["history"][0] == "It fetches offsets 0 to 7"

    def output(*words):
        done = project.run(project.executable, *words[:1], failure["recording"], *words[1:])
        assert done.returncode == 0, done.stderr
        return done.stdout

    assert "replay matches" in output("replay")
    for phrase in ("order-3", "was never stored", "committed past it", "It commits offset"):
        assert phrase in output("explain")
    assert "stored once" in output("export", "--to", "svg")
    output("export", "--to", "html", "--out", "page.html")
    assert "was never stored" in (project.folder / "page.html").read_text()


def test_a_duplicate_is_followed_through_both_of_its_fetches(project, orders):
    words = [*orders, "--exactly-once", "topic:invoices"]
    words += project.trial("kill-before", "OffsetCommit", nth=2)
    failure = project.failure(*words, "--", "python3", "unchecked.py")
    assert sum(step.startswith("It sends") for step in failure["history"]) == 2
    assert "order-2" in failure["history"][1]
    assert "sendOffsetsToTransaction" in failure["fix"]


def test_a_broker_stays_down_only_if_the_others_can_take_over(project, orders):
    words = [*orders, *project.trial("broker-down", "Fetch"), "--at-least-once", "topic:invoices"]
    program = ["--env", "LOG_ERRORS=1", "--", "python3", "unchecked.py"]
    assert project.report(*words, *program)["verdict"] == "passed"
    alone = ["--set", 'cluster.topics.orders."replication.factor"=1']
    assert project.report(*words, *alone, *program)["trials"][0]["status"] == "not-reached"


def test_a_known_stall_of_librdkafka_is_reported_with_its_evidence(project):
    words = ["two.yaml", *project.trial("retriable-error", "OffsetFetch"), "--env", "LOG_ERRORS=1"]
    done = project.search(*words, "--", "python3", "unchecked.py")
    assert "librdkafka also stalls like this on Apache Kafka" in done.stdout


def test_a_setup_that_writes_into_the_project_is_named(project):
    words = ["two.yaml", "--setup", "touch ready", "--", "sh", "-c", "false"]
    assert "cd {folder} &&" in project.refusal(*words)
