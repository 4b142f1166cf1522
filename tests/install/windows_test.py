"""crash-test with Windows programs. windows.sh runs it under Wine."""

import subprocess
from pathlib import Path

import pytest

from brokerscope import BrokerscopeError, Cluster, crash_test
from brokerscope.program import executable

PROGRAM = """
import os, sys
from kafka import KafkaConsumer
orders = KafkaConsumer(
    "orders", bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"], group_id="billing",
    auto_offset_reset="earliest", enable_auto_commit=False, api_version=(2, 5))
while True:
    for records in orders.poll(200).values():
        if sys.argv[1] == 'commits "first"':
            orders.commit()
        with open("charges.txt", "ab") as charges:
            charges.writelines(record.value + b"\\n" for record in records)
        orders.commit()
"""


def search(mode, *options):
    Path("账单 app.py").write_text(PROGRAM)
    Path("orders.txt").write_text("one\ntwo\n订单\n")
    setup = ["--setup", 'type NUL > "{folder}/charges.txt"', "--input", "orders=orders.txt"]
    return crash_test(
        program=["python", "账单 app.py", mode],
        at_least_once="cmd:type charges.txt",
        budget="1s",
        options=[*setup, *options],
    )


def test_an_early_commit_is_found():
    with pytest.raises(AssertionError, match="3 of 3 lost"):
        search('commits "first"')


def test_two_instances_are_rejected_because_wine_cannot_tell_them_apart():
    with pytest.raises(BrokerscopeError, match="which process owns"):
        search("correct", "--instances", "2")


def test_a_correct_program_passes_only_if_sigterm_is_waived():
    with pytest.raises(AssertionError, match="were not run"):
        search("correct")
    assert "terminate" in search("correct", "--skip", "terminate")


def test_a_data_folder_is_locked_and_survives_a_deleted_topic():
    with Cluster(data="数据 folder") as cluster:
        cluster.write("kept", "a")
        cluster.write("gone", "b")
        cluster.fault({"delete-topic": "gone"})
        cluster.fault({"power-loss": "broker-1"}, duration="100ms")
        cluster.wait_for("topic.deleted")
        second = [executable(), "serve", "--data", "数据 folder", "--for", "1s"]
        assert b"another server" in subprocess.run(second, capture_output=True, check=False).stderr
    with Cluster(data="数据 folder") as cluster:
        assert [one.value for one in cluster.read("kept")] == [b"a"]
