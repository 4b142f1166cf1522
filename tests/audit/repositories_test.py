"""Scans of folders: what is read, the reports for CI, and accepted findings."""

import json
import os
import socket
import subprocess
from pathlib import Path
from xml.etree import ElementTree

import pytest

GATE = " --require at-least-once --faults one-broker --runs 8"
BAD = "spring.kafka.producer.acks=1\n"
GOOD = "spring.kafka.producer.acks=all\n"


def test_a_baseline_survives_edits_and_hides_nothing_new(audit):
    audit.write({"a/application.properties": BAD})
    for _ in range(2):
        audit(". --write-baseline known.json" + GATE, code=1)
    audit.write({"a/application.properties": "\n\n" + BAD})
    assert "that you have accepted" in audit(". --baseline known.json" + GATE)
    audit.write({"b/application.properties": BAD})
    assert "FAIL: 1 of 2 applications" in audit(". --baseline known.json" + GATE, code=1)
    audit(". --baseline known.json --unit a" + GATE)


@pytest.mark.parametrize(
    ("comment", "code"),
    [
        ("acks-not-all only metrics", 0),
        ("acks-not-all", 1),
        ("min-isr-1 only metrics", 1),
        ("acks-not-all only metrics\nserver.port=1", 1),
    ],
)
def test_a_comment_suppresses_one_finding(audit, comment, code):
    audit.write({"application.properties": f"# brokerscope:ignore {comment}\n{BAD}"})
    audit("." + GATE, code)


def test_reports_have_the_place_and_a_counterexample(audit):
    audit.write({"a <b>/application.properties": "\n" + BAD, "c/application.properties": GOOD})
    audit.write({"d/application.yml": "spring.kafka: ["})
    report = audit.json(". --sarif sarif --junit junit --save out" + GATE, code=1)
    assert [unit["required"][0]["holds"] for unit in report["units"]] == [False, True]
    replay = [os.environ["BROKERSCOPE_EXECUTABLE"], "run", report["problems"][0]["scenario"]]
    told = subprocess.run(replay, capture_output=True, check=False).stdout
    assert b"1 acknowledged but lost" in told
    result = json.loads(Path("sarif").read_text())["runs"][0]["results"][0]
    assert result["locations"][0]["physicalLocation"] == {
        "artifactLocation": {"uri": "a%20%3Cb%3E/application.properties"},
        "region": {"startLine": 2},
    }
    cases = ElementTree.parse("junit").getroot()
    assert [[part.tag for part in case] for case in cases] == [["failure"], [], ["error"]]


def test_it_skips_what_git_ignores(audit):
    folders = ["a", "b/a", "b/c", "d/e/f", "d/g", "keep.x", "y.x", "h", "b/h", "i/j", "b/k", "k"]
    audit.write({f"{folder}/application.properties": BAD for folder in folders})
    audit.write({".gitignore": "#k\n/a\nd/**/f\n*.x\n!keep.x\nh/\r\ni/**\n", "b/.gitignore": "k"})
    subprocess.run(["git", "init", "-q"], check=True)
    kept = subprocess.check_output(["git", "ls-files", "-o", "--exclude-standard", "*s"], text=True)
    assert set(audit.values()) == {f"{Path(one).parent}:default" for one in kept.split()}
    assert set(audit.values(". --exclude b --exclude 'k*'")) == {"d/g:default"}


def test_it_stays_in_the_folder_and_contacts_nobody(audit):
    with socket.create_server(("127.0.0.1", 0)) as listener:
        address = f"spring.kafka.bootstrap-servers=127.0.0.1:{listener.getsockname()[1]}\n"
        imports = "spring.config.import=../outside/application.properties"
        audit.write({"outside/application.properties": BAD})
        audit.write({"repo/application.properties": address + imports})
        Path("repo/folder").symlink_to("../outside")
        Path("repo/application-a.properties").symlink_to("../outside/application.properties")
        os.mkfifo("repo/pipe.yml")
        assert audit("repo" + GATE, code=1).startswith("NOT JUDGED")
        listener.settimeout(0.01)
        with pytest.raises(TimeoutError):
            listener.accept()


def test_equal_settings_are_searched_once(audit):
    def runs(count):
        for n in range(count):
            config = f'{{"min.insync.replicas" = 2, "retention.ms" = {n + 1}000000000}}'
            topic = f'resource "kafka_topic" "t{n}" {{\nreplication_factor = 3\nconfig = {config}}}'
            audit.write({f"{n}/main.tf": topic, f"{n}/application.properties": BAD})
        return audit.json("." + GATE, code=1)["runs"]

    assert runs(1) == runs(30)


def test_standard_input(audit):
    text = "---\napiVersion: v1\nkind: ConfigMap\ndata:\n  application.properties: |\n    " + BAD
    assert "stdin:6: error: acks-not-all" in audit("-" + GATE, code=1, stdin=text)


@pytest.mark.parametrize(
    "words",
    [
        "",
        "empty",
        ". --unit other",
        ". --topic other",
        ". --list --require ordered",
        ". --baseline application.properties",
        ". --sarif application.properties",
        ". --snapshot new",
    ],
)
def test_bad_usage_changes_nothing(audit, words):
    audit.write({"application.properties": BAD, "empty/notes.yml": "a: 1"})
    audit(words, code=2)
    assert Path("application.properties").read_text() == BAD
