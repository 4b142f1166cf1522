"""A release of a client library with a known defect fails, and the release with its fix passes."""

import subprocess

import pytest


@pytest.mark.parametrize(
    ("program", "defective", "fixed"),
    [
        # dpkp/kafka-python#2628: a slow OffsetFetch resets the position.
        ("short_poll.py", "kafka-python==2.2.8", "kafka-python==2.2.9"),
        # aio-libs/aiokafka#1135: it hangs when a broker stays down.
        ("async_relay.py", "aiokafka==0.12.0", "aiokafka==0.13.0"),
    ],
)
def test_two_releases_are_told_apart(project, program, defective, fixed):
    words = [*project.orders(20), "--topic", "orders:2", "--at-least-once", "cmd:cat out.txt"]
    words += ["--topic", "invoices", "--jobs", "6"]
    for release, verdict in ((defective, "failed"), (fixed, "passed")):
        manifest, packages = project.write("requirements.txt", release), project.folder / "packages"
        subprocess.run([project.root / ".ci/install", "python", manifest, packages], check=True)
        report = project.report(*words, "--", packages / "bin/python", program)
        assert report["verdict"] == verdict, project.summary(report)


def test_acknowledged_records_that_vanish_without_faults_are_not_blamed_on_one(project):
    """tulios/kafkajs#1005: concurrent sends get the same sequence number."""
    project.write("package.json", '{"dependencies": {"kafkajs": "1.16.0"}}')
    assert project.run("npm", "install", "--ignore-scripts", "--no-audit").returncode == 0
    words = [*project.orders(20), "--at-least-once", "topic:invoices"]
    errors = project.refusal(*words, "--", "node", "concurrent_sends.cjs")
    assert "without any fault, the program loses records that a broker has acknowledged" in errors
    assert "20 in, 1 out" in errors
    assert "sequence number" in errors
