"""Files that once got a false pass, wrong advice, or leaked a secret."""

import json
import os
import shutil
import subprocess
from pathlib import Path

import pytest

GATE = " --require at-least-once --runs 20"


@pytest.fixture(autouse=True)
def files(tmp_path):
    shutil.copytree(Path(__file__).parent / "files", tmp_path, dirs_exist_ok=True)


@pytest.mark.parametrize(
    ("words", "line"),
    [
        ("controller/*", "controller.properties:1: error: min-isr-1"),
        ("controller/broker.properties", "the controllers decide min.insync.replicas"),
        ("controller-rf/*", "controller.properties:1: error: too-few-replicas"),
        ("profiles/* --profile prod", "application-prod.yml:4: error: acks-not-all"),
        ("profiles/application.yml", "application-prod.yml:4: error: acks-not-all"),
        ("prod-profile/*", "application.yml:13: error: acks-not-all"),
        ("services/*/application.yml", "6: error: acks-not-all [billing:default]"),
        ("dotenv/compose.yml dotenv/.env", "compose.yml:3: error: min-isr-1"),
        ("dotenv/compose.yml", "KAFKA_MIN_INSYNC_REPLICAS: 2 (service kafka-1, "),
        ("override/compose.yml override/compose.override.yml", "override.yml:4: error: min-isr-1"),
        ("compose-app.yml", "Fix: SPRING_KAFKA_PRODUCER_ACKS: all"),
        ("acks1-log.txt", "acks1-log.txt:2: error: acks-not-all"),
        ("msk.tf", "error: unclean-election"),
        ("topic.tf", "Fix: replication_factor = 3"),
        ("under-replicated.txt", "Partition 0 needs 2 in-sync replicas, and has 1."),
        ("uneven.txt", "error: too-few-replicas"),
        ("two-topics.yaml", "error: short-retention (topic refunds)"),
        ("one-broker-rf3.yml", "Kafka cannot create the topic"),
        ("cloud-stream.yml --ignore spring.cloud.stream", "error: acks-not-all"),
        ("rd-consumer.properties --faults clients", "but not with librdkafka"),
        ("producer-log.txt committed-consumer.properties --require exactly-once", "duplicates"),
    ],
)
def test_the_gate_fails(audit, words, line):
    assert line in audit(words + GATE, code=1)


@pytest.mark.parametrize("name", ["prefixed.properties", "unrelated.yml"])
def test_another_format_is_not_read_as_properties(audit, name):
    assert name in audit(name + GATE, code=2)


def finding(audit, words, question):
    findings = audit.json(words + " --report-only")["findings"]
    return next(one for one in findings if one["question"] == question)


@pytest.mark.parametrize(
    ("words", "question", "reason"),
    [
        ("safe-server.properties --faults power", "availability", "outage"),
        ("short-retention.yaml --faults clients", "skipped", "down for more than 1 min"),
        ("spring-default.yml --faults clients", "skipped", "after 10 attempts"),
        ("spring-latest.yml --faults clients", "skipped", "before its first start"),
    ],
)
def test_a_no_without_a_guarantee_has_its_reason(audit, words, question, reason):
    answer = finding(audit, words + " --runs 10", question)
    assert answer["possible"] is False
    assert reason in answer["reason"]


@pytest.mark.parametrize(
    ("words", "question", "change"),
    [
        ("rf1-server.properties --kafka 3.8", "availability", "default.replication.factor=3"),
        ("single.yml", "skipped", "KAFKA_DEFAULT_REPLICATION_FACTOR: 3"),
    ],
)
def test_a_fix_removes_the_cause(audit, words, question, change):
    fix = finding(audit, words + " --faults one-broker", question)["fix"]
    assert change in [one["set"] for one in fix]


def test_a_share_consumer_is_not_judged_as_a_consumer_group(audit):
    audit.write({"c.properties": "group.id=a\nshare.acknowledgement.mode=explicit"})
    answer = finding(audit, "c.properties --faults clients --runs 10", "skipped")
    assert answer["possible"] is None
    assert "share.acknowledgement.mode" in answer["reason"]


def test_a_fenced_processor_is_no_failed_write(audit):
    audit.write({"p.properties": "transactional.id=a\ntransaction.timeout.ms=300000"})
    answer = finding(audit, "p.properties --client java --faults clients", "availability")
    assert "processor" not in str(answer["explanation"])
    assert "delivery.timeout.ms" not in str(answer["advice"])


def test_a_search_that_is_too_short_does_not_pass(audit):
    audit.write({"server.properties": "default.replication.factor=3"})
    audit("server.properties --require at-least-once --faults one-broker --runs 1", code=1)


def test_naming_the_library_settles_it(audit):
    words = "rd-consumer.properties --faults clients" + GATE
    audit(words + " --client java")
    assert "enable.auto.offset.store=false" in audit(words + " --librdkafka", code=1)


@pytest.mark.parametrize("name", ["secret-default.properties", "dollar.yml"])
def test_no_part_of_a_password_is_printed(audit, name):
    words = name + " --faults one-broker --runs 2 --save out --html out/page --sarif out/sarif"
    words += " --report-only"
    text = audit(words + " -v") + audit(words + " --json") + audit(name + " --list")
    assert "Example123" not in text + "".join(one.read_text() for one in Path("out").iterdir())


def test_a_bad_application_on_a_bad_cluster_fits_in_25_lines(audit):
    audit.write({"rdkafka.conf": "acks=1\ngroup.id=a\n"})
    lines = audit("single.yml rdkafka.conf --runs 20", code=1).splitlines()
    assert lines[0] == "FAIL: this configuration can lose records."
    assert len(lines) <= 25, "\n".join(lines)


def test_a_scenario_keeps_the_brokers_minimum_from_dedicated_controllers(audit):
    services = {
        name: {"environment": {"KAFKA_PROCESS_ROLES": "broker", "KAFKA_MIN_INSYNC_REPLICAS": 2}}
        for name in "abc"
    }
    services["d"] = {"environment": {"KAFKA_PROCESS_ROLES": "controller"}}
    scenario = """scenario: s
title: S
cluster: {include: compose.yml, topics: {t: {replicas: [[1, 2, 3]]}}}
clients: {shop: {send: {topic: t, count: 1, start: 40s}}}
faults: [{at: 1s, do: {crash: [2, 3]}, for: 5min}]
expect: {acked: 1}"""
    audit.write({"compose.yml": json.dumps({"services": services}), "s.yaml": scenario})
    subprocess.run([os.environ["BROKERSCOPE_EXECUTABLE"], "run", "s.yaml"], check=True)


@pytest.mark.parametrize("release", ["3.3", "3.6"])
def test_safe_settings_pass_one_model_on_an_older_release(audit, release):
    words = f"safe-server.properties --kafka {release} --runs 5 --require at-least-once"
    report = audit(f"{words} --faults one-broker")
    assert f"Not guaranteed: Kafka {release} lacks KIP-966 (fixed in 4.1.0)" in report


def test_combined_models_lose_records_on_an_older_release(audit):
    report = audit("safe-server.properties --kafka 3.3 --runs 5 --require at-least-once", 1)
    assert "KIP-903 (fixed in 3.5.0). Upgrade to Kafka 4.1.0" in report


@pytest.mark.parametrize(
    ("min_isr", "line"),
    [(1, "offsets.topic.replication.factor=3"), (2, "No consumer group can start")],
)
def test_min_isr_must_not_block_the_offsets_topic_of_an_older_release(audit, min_isr, line):
    replicas = "default.replication.factor=3\noffsets.topic.replication.factor=1"
    audit.write({"server.properties": f"{replicas}\nmin.insync.replicas={min_isr}"})
    assert line in audit("server.properties --kafka 3.6" + GATE, code=1)


def test_an_unknown_or_misspelled_profile_is_not_overlooked(audit):
    assert "the other profiles: prod" in audit("profiles --profile pord --runs 2")
    weak = "spring.config.activate.on-profile: a\nspring.kafka.producer.acks: 1"
    first = "spring: {profiles.active: '${P}', kafka.producer.acks: all}"
    audit.write({"application.yml": f"{first}\n---\n{weak}"})
    audit("application.yml" + GATE, code=1)
