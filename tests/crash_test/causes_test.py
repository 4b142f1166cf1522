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
    page = (project.folder / "page.html").read_text()
    assert "was never stored" in page
    assert " s: It commits offset" in page
    assert "--only trial.json" in " ".join(output("explain").split())


def test_a_duplicate_is_followed_through_both_of_its_fetches(project, orders):
    words = [*orders, "--exactly-once", "topic:invoices"]
    words += project.trial("kill-before", "OffsetCommit", nth=2)
    failure = project.failure(*words, "--", "python3", "unchecked.py")
    assert sum(step.startswith("It sends") for step in failure["history"]) == 2
    assert "order-2" in failure["history"][1]
    assert "sendOffsetsToTransaction" in failure["fix"]


def test_a_commit_that_was_ignored_is_not_called_missing(project, orders):
    words = [*orders, "--exactly-once", "cmd:cat out.txt"]
    words += project.trial("kill-before", "OffsetCommit", nth=2)
    failure = project.failure(*words, "--", "python3", "rereads.py")
    assert "although its group had committed past it" in failure["explanation"]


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


def test_a_stall_is_explained_by_its_record_and_does_not_hide_a_loss(project, orders):
    words = [*orders, "--topic", "invoices", "--patience", "1s"]
    words += [*project.trial("fatal-error", "Produce", topic="invoices", nth=2)]
    words += ["--", "python3", "gets_stuck.py"]
    stall = project.failure(*words)
    assert (stall["stalled"], "lost" in str(stall["harm"])) == (True, False)
    assert "Sending it to invoices failed" in stall["explanation"]

    loss = project.failure("--env", "COMMITS=1", *words)
    assert loss["harm"][0] == "1 of 5 input records lost, and the program has also stalled"
    assert "(orders/0, offset 1) was fetched and committed" in loss["harm"][-1]
    assert "committed past it anyway, and then stopped working" in loss["explanation"]
    explanation = project.run(project.executable, "explain", loss["recording"]).stdout
    assert "was never stored" in explanation
    assert "1 stored once, 0 repeated, 1 lost, 3 still in Kafka" in explanation


def test_input_that_waits_for_a_stalled_service_is_not_lost(project, orders):
    words = [*orders, "--topic", "paid", "--topic", "invoices", "--patience", "1s"]
    words += ["--settle", "2s"]  # with so little patience, nothing else waits for a slow start
    words += ["--service", "pay=python3 stage.py orders paid", "--at-least-once", "topic:invoices"]
    # It joins late, so its group's first rebalance takes longer than the patience.
    words += ["--run", "mkdir lock || sleep 1000; sleep 0.7; exec python3 stage.py paid invoices"]
    failure = project.failure(*words, *project.trial("kill-before", "SyncGroup"))
    assert (failure["stalled"], "lost" in str(failure["harm"])) == (True, False)
    assert " 0 lost" in project.run(project.executable, "explain", failure["recording"]).stdout


def test_a_later_service_that_starts_its_consumer_late_is_tested_too(project, orders):
    words = [*orders, "--topic", "paid", "--topic", "invoices", "--at-least-once", "topic:invoices"]
    words += ["--service", "pay=python3 stage.py orders paid"]
    words += project.trial("kill-after", "OffsetCommit")
    failure = project.failure(*words, "--run", "python3 stage.py paid invoices early slow")
    assert "lost" in str(failure["harm"])


def test_a_setup_that_writes_into_the_project_is_named(project):
    words = ["two.yaml", "--setup", "touch ready", "--", "sh", "-c", "false"]
    assert "cd {folder} &&" in project.refusal(*words)
