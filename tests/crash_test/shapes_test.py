"""The usual ways to start a service, to feed it, and to read its results."""

import json
import socket
from pathlib import Path

import pytest

STAGE = "python3 stage.py orders invoices"
INVOICES = ("--at-least-once", "topic:invoices")


def passes(project, *words):
    """Runs one trial with a restart, and returns its working folder."""
    report = project.report(*project.trial("kill-after", "OffsetCommit"), *words)
    assert report["verdict"] == "passed", project.summary(report)
    return Path(report["trials"][0]["folder"], "work")


@pytest.mark.parametrize(
    "typed", ["npm start", "python3 -m app orders invoices", "./start.sh", "./background.sh"]
)
def test_a_start_command_works_as_typed_and_changes_no_file(project, typed):
    project.write("package.json", json.dumps({"scripts": {"start": STAGE}}))
    project.write("app/__main__.py", "import stage")
    project.write("start.sh", f"#!/bin/sh\necho changed >state\n{STAGE}\ntrue")
    project.write("background.sh", f"#!/bin/sh\nsetsid {STAGE} &")
    state = project.write("state", "mine")
    work = passes(project, "two.yaml", "--", *typed.split())
    assert state.read_text() == "mine"
    assert not (work / "package.json").exists()


def test_a_service_behind_a_script_shuts_down_gracefully(project):
    project.write(
        "graceful.py",
        "import signal, sys, time\n"
        "signal.signal(15, lambda *_: (time.sleep(1), open('closed', 'w'), sys.exit()))\n"
        "import stage",
    )
    work = passes(project, "two.yaml", "--run", "setsid python3 graceful.py orders invoices; true")
    assert (work / "closed").exists()


def test_a_fixed_port(project):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = str(taken.getsockname()[1])
        assert port in project.refusal("two.yaml", "--port", port, "--run", STAGE)
    address = "KAFKA_BOOTSTRAP_SERVERS=127.0.0.1:19392"
    passes(project, "two.yaml", "--port", "19392", "--env", address, "--run", STAGE)


def test_services_are_faulted_separately(project):
    services = ["pay=python3 stage.py orders paid", "bill=python3 stage.py paid invoices early"]
    failure = project.failure("two.yaml", *(f"--service={one}" for one in services))
    assert {one["service"] for one in failure["timeline"] if one["text"] == "is killed"} == {"bill"}


def test_a_consumer_without_a_group_gets_bytes_and_headers_after_its_first_fetch(command):
    record = {"key": "aw==", "value": "gA==", "headers": [["h", "dg=="]], "encoding": "base64"}
    command.write("in.jsonl", "\ufeff" + json.dumps(record) + "\r\n")
    read = r"kcat -Cu -b {bootstrap} -t orders -o end -f '%k %h %s\n' >>out"
    options = ["--records", "orders=in.jsonl", "--at-least-once", "cmd:cat out", "--run", read]
    failure = command.failure(*options, *command.trial("kill-before", "Fetch"))
    assert failure["differences"][0]["missing"] == [r"k h=v \x80"]
    assert "began at the end" in failure["explanation"]


def test_results_with_times_and_random_ids_are_matched_to_their_input(project):
    program = ["two.yaml", "--", "python3", "stamped.py"]
    assert project.report(*project.trial("kill-before", "Fetch"), *program)["verdict"] == "passed"
    twice = [*project.trial("kill-before", "OffsetCommit"), "--exactly-once", "topic:invoices"]
    assert project.failure(*twice, *program)["differences"][0]["duplicated"]
    typo = project.refusal("--at-least-once", "topic:invoices#/oder", *program)
    assert "no record has this field" in typo
    passes(project, "--exactly-once", "topic:invoices#/order", *program)


def test_a_dead_letter_is_named_and_can_be_accepted(project):
    trial = project.trial("fatal-error", "Produce", topic="invoices")
    words = ["two.yaml", *trial, "--", "python3", "dead_letter.py"]
    assert "--dead-letters dead" in project.failure(*words)["fix"]
    query = ["--at-least-once", "cmd:kcat -Ceqb {bootstrap} -t invoices", "--env", "A=1"]
    assert project.report(*query, "--dead-letters", "dead", *words)["verdict"] == "passed"
    assert project.report("--at-least-once", "topic:invoices+dead", *words)["verdict"] == "passed"


def test_health_records_do_not_keep_a_trial_alive(project):
    passes(project, "two.yaml", *INVOICES, "--", "python3", "heartbeat.py")


def test_a_proxy_that_the_program_bypasses_is_refused(project):
    errors = project.refusal("two.yaml", "--proxy", "db=127.0.0.1:{port:db}", "--run", STAGE)
    assert "Give it the address {proxy:db}" in errors


@pytest.mark.parametrize(("fault", "duplicated"), [("lose-request", []), ("lose-response", ["2"])])
def test_a_retried_http_request(project, fault, duplicated):
    options = ["--with", "cd {folder}; python3 $OLDPWD/payments.py serve {port:pay}"]
    options += ["--proxy", "pay=127.0.0.1:{port:pay}", "--exactly-once", "cmd:cat out.txt"]
    options += project.trial(fault, "request", proxy="pay", nth=2)
    report = project.report("two.yaml", *options, "--run", "python3 payments.py call {proxy:pay}")
    assert report["verdict"] == ("failed" if duplicated else "passed")
    differences = report["trials"][0].get("differences", [])
    assert [item for one in differences for item in one["duplicated"]] == duplicated


SASL = "-Xsecurity.protocol=sasl_plaintext -Xsasl.mechanism=PLAIN"


@pytest.mark.parametrize(
    ("script", "message"),
    [
        (f"kcat -Cb {{bootstrap}} -t a {SASL} -Xsasl.username=a -Xsasl.password=b", "no --user"),
        ("kcat -Ceb {bootstrap} -t orders -o end", "skipped the input"),
        (r"printf '\033[32mgreen\033[0m\n'; false", "| green\n"),
    ],
)
def test_the_cause_is_named(project, script, message):
    assert message in project.refusal("two.yaml", "--run", script)


def test_an_argument_that_became_a_path_is_shown(project):
    (project.folder / "orders").mkdir()
    project.environment["LOG_ERRORS"] = "1"
    errors = project.refusal("two.yaml", "--", *STAGE.split())
    assert f"orders became the path {project.folder}/orders" in errors
