"""Every numeric setting at 0, 1 and its maximum gives a result or exit code 2."""

import json
import os
import re
import resource
import subprocess

import pytest

EXECUTABLE = os.environ["BROKERSCOPE_EXECUTABLE"]
# It replicates, rebalances, commits offsets and transactions, and loses a broker for a while.
# Some extremes make a client retry without a pause for ten minutes. On a faster network, that is
# ten million events, which take as long as a hang.
SCENARIO = """scenario: extremes
title: Extremes
duration: 20s
cluster:
  brokers: 3
  version: "4.2"
  network: {latency: 5ms}
  config: {offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1,
           share.coordinator.state.topic.num.partitions: 1}
  topics: {orders: {partitions: 2, replication.factor: 3, config: {}}}
clients:
  shop: {producer: {}, send: {topic: orders, count: 6, every: 300ms, key: "k{n % 2}"}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {effect: charge}
faults: [{at: 1s, do: {crash: broker-1}, for: 1s}]
expect: {}
"""
# A setting that only one role has, and where a scenario has that role's settings.
ROLES = {
    "num.io.threads": "cluster.config",
    "segment.bytes": "cluster.topics.orders.config",
    "acks": "clients.shop.producer",
    "max.poll.records": "clients.billing.consumer",
}
# What makes a scenario use the settings with these words.
FEATURES = {
    "transaction": 'clients.shop.producer."transactional.id"=shop',
    "group.consumer.": 'clients.billing.consumer."group.protocol"=consumer',
    "share": "clients.jobs={share-consumer: {group.id: jobs}, subscribe: orders}",
    "controller.quorum.": "cluster.controllers=3",
    "compaction": 'cluster.topics.orders.config."cleanup.policy"=compact',
    "clean": 'cluster.topics.orders.config."cleanup.policy"=compact',
}


def numeric_settings():
    roles = {}

    def note(node):
        if isinstance(node.get("properties"), dict):
            roles.update(
                {ROLES[one]: node["properties"] for one in ROLES if one in node["properties"]}
            )
        return node

    json.loads(subprocess.check_output([EXECUTABLE, "schema"]), object_hook=note)
    return [
        f'{path}."{name}"'
        for path, settings in roles.items()
        for name, setting in settings.items()
        if re.fullmatch(r"-?\d+", setting.get("default", "")) or name.endswith(".ms") and setting
    ]


def limit():
    resource.setrlimit(resource.RLIMIT_CPU, (60, 60))
    resource.setrlimit(resource.RLIMIT_AS, (4 << 30, 4 << 30))


def run(path, value):
    sets = [one for word, one in FEATURES.items() if word in path] + [f"{path}={value}"]
    done = subprocess.run(
        [EXECUTABLE, "run", "-", *(word for one in sets for word in ("--set", one))],
        input=SCENARIO,
        capture_output=True,
        text=True,
        check=False,
        preexec_fn=limit,
    )
    assert done.returncode in (0, 1, 2), f"{value}: {done.stdout}{done.stderr}"
    assert "out of memory" not in done.stderr, value
    return done


SETTINGS = numeric_settings()


def test_the_scenario_runs_with_every_feature():
    assert len(SETTINGS) > 150
    for feature in FEATURES.values():
        done = run(*feature.split("=", 1))
        assert done.returncode < 2, done.stderr


@pytest.mark.parametrize("path", SETTINGS)
def test_extremes(path):
    run(path, 0)
    run(path, 1)
    if most := re.search(r"at most (\d+)", run(path, 2**63 - 1).stderr):
        run(path, most[1])
