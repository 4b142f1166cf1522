"""Draws playable scenarios. Records are at least a second apart, and faults fire between two
records or at an event, so that few outcomes depend on a race."""

from __future__ import annotations

import random
from typing import Any

from .scenarios import Plan

PRODUCE_ERRORS = ("NOT_ENOUGH_REPLICAS", "NOT_LEADER_OR_FOLLOWER", "INVALID_RECORD")
PRODUCE_ERRORS += ("KAFKA_STORAGE_ERROR", "OUT_OF_ORDER_SEQUENCE_NUMBER", "UNKNOWN_PRODUCER_ID")
COMMIT_ERRORS = ("NOT_COORDINATOR", "COORDINATOR_LOAD_IN_PROGRESS", "UNKNOWN_MEMBER_ID")
SILENT = {"notice": "silence"}


class Draw:
    """Uses only `random()`, whose sequence is the same in every version of Python."""

    def __init__(self, seed: int) -> None:
        self.source = random.Random(seed)

    def number(self, low: int, high: int) -> int:
        return low + int(self.source.random() * (high - low + 1))

    def one_of(self, *values: Any) -> Any:
        return values[self.number(0, len(values) - 1)]

    def chance(self, percent: int) -> bool:
        return self.number(1, 100) <= percent


def draw_cluster(draw: Draw) -> Plan:
    factor = draw.one_of(1, 2, 3, 3, 3)
    replicas = [
        [(first + n) % 3 + 1 for n in range(factor)] for first in range(draw.one_of(1, 1, 2, 3))
    ]
    config = {
        "min.insync.replicas": draw.one_of(1, 2, 2),
        "unclean.leader.election.enable": draw.chance(20),
        "group.consumer.min.session.timeout.ms": "12s",
        "group.consumer.session.timeout.ms": "12s",
    }
    return {"config": config, "topics": {"orders": {"replicas": replicas}}}


def draw_producer(draw: Draw, count: int) -> Plan:
    settings: Plan = {"acks": draw.one_of(*["all"] * 6, 1, 1, 0), "linger.ms": draw.one_of(0, 5)}
    if settings["acks"] != "all" or draw.chance(40):
        settings["enable.idempotence"] = False
        settings["max.in.flight.requests.per.connection"] = draw.one_of(1, 5)
        if draw.chance(25):
            settings["retries"] = 0
    if draw.chance(40):
        settings["request.timeout.ms"] = draw.one_of("1700ms", "3300ms")
        settings["delivery.timeout.ms"] = draw.one_of("5200ms", "2min")
    send = {
        "topic": "orders",
        "count": count,
        "start": "7s",
        "every": draw.one_of("1s", "2s"),
        "key": "customer-{n % 4}",
        "wait": draw.chance(15),
    }
    return {
        "producer": settings,
        "send": send,
        "on.failure": draw.one_of("alarm", "alarm", "resend"),
        "on.restart": draw.one_of("next", "resend"),
    }


def draw_consumer(draw: Draw, partitions: int, count: int) -> Plan:
    settings: Plan = {"auto.offset.reset": draw.one_of("earliest", "earliest", "latest")}
    takes = [{"is": draw.one_of("1ms", "50ms")}]
    if draw.chance(35):
        slow = {"record": f"shop/{draw.number(1, count)}", "is": draw.one_of("2400ms", "7400ms")}
        takes.insert(0, slow)
    if draw.chance(30):
        settings["max.poll.records"] = draw.one_of(1, 2)
    process: Plan = {"takes": takes, "effect": "charge"}
    if draw.chance(20):
        assign = [f"orders/{n}" for n in range(partitions)]
        return {"consumer": settings, "assign": assign, "process": process}
    settings["group.id"] = "billing"
    if draw.chance(35):
        settings["group.protocol"] = "consumer"
    else:
        settings["session.timeout.ms"] = "8s"
        settings["heartbeat.interval.ms"] = "1s"
        settings["partition.assignment.strategy"] = draw.one_of("range", "cooperative-sticky")
    process["commit"] = draw.one_of(
        "auto", "after", "after", "before", {"every": "record"}, {"async": True}
    )
    if process["commit"] == "before" and draw.chance(50):  # other modes would repeat it forever
        settings["max.poll.interval.ms"] = "4s"
    if draw.chance(15):
        settings["group.instance.id"] = "desk"
    if process["commit"] == "auto":
        settings["auto.commit.interval.ms"] = draw.one_of("300ms", "1min")
    instances = draw.one_of(1, 1, 2)
    return {"instances": instances, "consumer": settings, "subscribe": "orders", "process": process}


def draw_fault(draw: Draw, billing: Plan, count: int) -> Plan:
    at = {"at": f"{draw.number(7, 6 + count)}500ms"}
    lasts = {"for": draw.one_of("2s", "4s", "14s")}
    nth, record = draw.number(2, count), f"shop/{draw.number(1, count)}"
    broker = draw.one_of("broker-1", "broker-1", "broker-2")
    produce = {"api": "Produce", "kind": "request"}
    effect = {"when": {"record.effect": {"record": record}}}
    reader = "owner(orders/0, billing)" if "subscribe" in billing else "billing"
    error = draw.one_of(*PRODUCE_ERRORS)
    faults = [
        {
            "when": {"message.sent": produce | {"kind": "response"}, "nth": nth},
            "do": draw.one_of("lose", {"delay": "1300ms"}, {"delay": "9s"}, {"lose": SILENT}),
        },
        {"when": {"message.sent": produce, "nth": nth}, "do": draw.one_of("lose", {"delay": "9s"})},
        {"when": {"message.delivered": produce, "nth": nth}, "do": {"answer": error}},
        {**at, "do": {"cut": ["shop", draw.one_of("brokers", broker)]}, **lasts},
        {**at, "do": {draw.one_of("crash", "shutdown", "pause"): "shop"}, **lasts},
        {**at, "do": {draw.one_of("crash", "shutdown", "pause", "isolate"): broker}, **lasts},
        {**at, "do": {draw.one_of("crash", "shutdown"): broker}, **lasts},
        {**at, "do": {draw.one_of("crash", "shutdown", "pause", "isolate"): reader}, **lasts},
        {**effect, "do": {draw.one_of("crash", "shutdown", "pause"): reader}, **lasts},
        {**at, "do": {"delete-records": {"partition": "orders/0", "before": 1}}},
        {**at, "do": {"elect": {"partition": "orders/0", "leader": "broker-2"}}},
        {**at, "do": {"cut": ["broker-1", draw.one_of("broker-2", "controller-1")]}, **lasts},
        {**at, "do": {"one-way": {"from": broker, "to": draw.one_of("shop", reader)}}, **lasts},
    ]
    if "subscribe" in billing:
        commit = {"api": "OffsetCommit", "kind": draw.one_of("request", "response")}
        faults.append({**at, "do": {"scale": {"client": "billing", "instances": 3}}})
        if billing["process"]["commit"] != "auto":
            faults.append({"when": {"message.sent": commit, "nth": 2}, "do": "lose"})
            rejected = {"message.delivered": commit | {"kind": "request"}, "nth": 2}
            faults.append({"when": rejected, "do": {"answer": draw.one_of(*COMMIT_ERRORS)}})
    return dict(draw.one_of(*faults))


def scenario(seed: int) -> Plan:
    draw = Draw(seed)
    cluster, count = draw_cluster(draw), draw.number(4, 8)
    shop = draw_producer(draw, count)
    billing = draw_consumer(draw, len(cluster["topics"]["orders"]["replicas"]), count)
    return {
        "scenario": f"random-{seed}",
        "title": f"Random scenario {seed}",
        "duration": "90s",
        "cluster": cluster,
        "clients": {"shop": shop, "billing": billing},
        "faults": [draw_fault(draw, billing, count) for _ in range(draw.one_of(1, 2, 2))],
        "expect": {},
    }
