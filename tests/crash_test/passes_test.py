"""Programs that a short or careless search would pass."""

from xml.etree import ElementTree

import pytest

OUT = ("--at-least-once", "cmd:cat out.txt")
CHARGES = ("--exactly-once", 'cmd:sqlite3 "$DB" "select id from charges"')
STAGE = ("--", "python3", "stage.py", "orders", "invoices")


def test_state_from_an_earlier_run_is_refused_until_it_is_reset(project):
    project.environment["DB"] = str(project.folder / "shared.db")
    words = ["two.yaml", *CHARGES, "--", "python3", "outside_state.py"]
    assert "Reset it with --setup" in project.refusal(*words)
    assert project.failure("--setup", 'rm "$DB"', *words)["name"] == "kill-after-offsetcommit-1"


@pytest.mark.parametrize(
    ("program", "options", "fault", "cause"),
    [
        ("unchecked.py", ["--jobs", "1"], "fatal-error", "as if it had succeeded"),
        ("two_faults.py", [], "error-then-kill", "before a retry had succeeded"),
    ],
)
def test_the_shortest_budget_finds_the_bug(project, program, options, fault, cause):
    failure = project.failure("two.yaml", *options, "--", "python3", program)
    assert (failure["fault"], cause in failure["explanation"]) == (fault, True)
    assert "With librdkafka" in failure["fix"]


def test_a_pass_says_what_it_left_out(project):
    options = ["--skip", "stall-then-kill", "--junit", "r.xml", *OUT]
    done = project.search("two.yaml", *options, "--", "python3", "marks_first.py")
    limits, verdict = done.stdout.splitlines()[-2:]
    assert verdict == "verdict: passed"
    for phrase in ("more trials", "stall-then-kill (--skip)", "between two writes"):
        assert phrase in limits
    skipped = ElementTree.parse(project.folder / "r.xml").findall(".//*[skipped]")
    assert {one.get("name") for one in skipped} == {"remaining-trials", "stall-then-kill"}


def test_an_untested_program_is_an_error_in_junit(project):
    project.search("two.yaml", *project.trial("kill-after", "EndTxn"), "--junit", "r.xml", *STAGE)
    error = ElementTree.parse(project.folder / "r.xml").find(".//error")
    assert error.get("message").startswith("inconclusive: Not tested")


def test_unread_records_are_a_stall(project):
    script = 'mkdir lock || sleep 1000; exec python3 "$0" orders invoices'
    options = [*project.trial("kill-before", "Fetch"), "--patience", "1s"]
    failure = project.failure("two.yaml", *options, "--", "sh", "-c", script, "stage.py")
    assert failure["stalled"]
    assert "lost" not in str(failure["harm"])
    assert failure["explanation"] == "After its restart, the program never fetched it."


def test_only_acks_all_gets_not_enough_replicas(command):
    program = [*command.billing, "correct", "producer:enable.idempotence=false", "producer:acks=1"]
    _, report = command.only("retriable-error", "Produce", "--", *program)
    assert report["trials"][0]["description"].endswith("gets NOT_LEADER_OR_FOLLOWER")


def test_a_failed_send_is_the_cause_of_a_loss_further_on(project):
    options = ["--service", "ship=kcat -uqb {bootstrap} -G ship -o beginning invoices >>out.txt"]
    options += ["--at-least-once", "cmd:cat out.txt"]
    options += project.trial("fatal-error", "Produce", topic="invoices")
    failure = project.failure("two.yaml", *options, "--run", "python3 unchecked.py")
    assert "as if it had succeeded" in failure["explanation"]
