"""What a trial finds, and what its report offers."""

import json
import stat
from xml.etree import ElementTree

import pytest

CHARGES = "cmd:ls charges | cut -d. -f1"


def test_a_failure_comes_with_all_that_repeats_it(command):
    options = ["--json", "--junit", "junit.xml", "--save", "it's here", "--exactly-once", CHARGES]
    done = command.crash_test(*options, "--", *command.billing, "commits-first")
    assert done.returncode == 1, done.stderr
    report = json.loads(done.stdout)
    failure = next(one for one in report["trials"] if one["status"] == "failed")
    assert failure["name"] == "kill-after-offsetcommit-1"
    assert failure["runs"] == 2
    assert failure["differences"][0]["missing"][0].startswith("order-")
    assert "Commit only after" in failure["fix"]

    junit = ElementTree.parse(command.folder / "junit.xml")
    assert "lost in" in junit.find(f".//*[@name='{failure['name']}']/failure").get("message")
    recording = command.folder / failure["recording"]
    assert stat.S_IMODE(recording.stat().st_mode) == 0o600
    assert "replay matches" in command.run(command.executable, "replay", recording).stdout
    assert not list(command.temporary.iterdir())

    again = command.run("sh", "-c", failure["repeat"])
    assert (again.returncode, "Ran 1 of 1 trials" in again.stdout) == (1, True)
    fixed = command.run("sh", "-c", failure["repeat"].replace("commits-first", "correct"))
    assert fixed.returncode == 0, fixed.stdout


@pytest.mark.parametrize(
    ("fault", "check", "setting", "fix"),
    [
        ("failover", "--at-least-once", "producer:acks=1", "acks=all"),
        ("lose-response", "--exactly-once", "producer:acks=all", "enable.idempotence=true"),
    ],
)
def test_a_weak_producer_setting_is_named(command, fault, check, setting, fix):
    program = [*command.billing, "correct", "producer:enable.idempotence=false", setting]
    code, report = command.only(fault, "Produce", check, "topic:invoices", "--", *program)
    assert code == 1
    assert fix in report["trials"][0]["fix"]


def test_a_group_that_starts_at_the_latest_offset_gets_the_input(command):
    program = [*command.billing, "correct", "consumer:auto.offset.reset=latest"]
    code, report = command.only("kill-before", "OffsetCommit", "--", *program)
    assert (code, report["rewound_groups"]) == (0, ["billing"])
    assert report["reference"] == [
        {"what": "topic:invoices", "guarantee": "at-least-once", "items": 20}
    ]


def test_another_instance_repeats_the_work_of_a_paused_one(command):
    options = ["--instances", "2", "--exactly-once", CHARGES]
    program = [*command.billing, "not-idempotent"]
    code, report = command.only("pause", "OffsetCommit", *options, "--", *program)
    assert code == 1
    assert report["trials"][0]["differences"][0]["duplicated"]
    assert {one["instance"] for one in report["trials"][0]["timeline"]} == {1, 2}


def test_a_program_that_hangs_after_its_restart_never_catches_up(command):
    script = 'mkdir lock || { echo waiting for the lock; sleep 1000; }; exec "$0" "$1" correct'
    program = ["sh", "-c", script, *command.billing]
    code, report = command.only("kill-before", "Fetch", "--patience", "1s", "--", *program)
    assert code == 1
    assert not report["trials"][0]["caught_up"]
    assert "waiting for the lock" in report["trials"][0]["output"]


def test_a_client_library_that_gives_up_is_restarted(command):
    skeleton = (command.root / "docs/exercises/charge_once.py").read_text()
    patient = skeleton.replace("raise KafkaException(message.error())", "continue")
    (command.folder / "billing.py").write_text(patient)
    words = ["--at-least-once", 'cmd:sqlite3 billing.db "select id from charges"']
    code, report = command.only("fatal-error", "OffsetFetch", *words, "--", "python", "billing.py")
    assert (code, report["trials"][0]["needed_restart"]) == (0, True)


def test_a_step_that_never_comes_is_no_pass(command):
    code, report = command.only("kill-after", "EndTxn", "--", *command.billing, "correct")
    assert (code, report["verdict"]) == (1, "inconclusive")


SEND = "echo a | kcat -P -b $KAFKA_BOOTSTRAP_SERVERS -t invoices"


def test_a_restarted_job_runs_to_its_end(command):
    job = f"if [ -e lock ]; then kcat -L -b $KAFKA_BOOTSTRAP_SERVERS; sleep 3; fi; > lock; {SEND}"
    check = ["--exactly-once", "topic:invoices"]
    code, report = command.only("kill-after", "Produce", *check, "--", "sh", "-c", job)
    assert (code, report["verdict"]) == (1, "failed")


def test_output_that_is_written_only_at_shutdown_is_no_pass(command):
    read = "kcat -C -e -b $KAFKA_BOOTSTRAP_SERVERS -t orders"
    program = f"trap '{SEND}; exit' TERM; {read}; sleep 600 & wait"
    code, report = command.only("kill-before", "Fetch", "--", "sh", "-c", program)
    assert (code, report["untested_topics"]) == (1, ["invoices"])
