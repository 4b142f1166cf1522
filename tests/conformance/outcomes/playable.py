"""Says why a scenario cannot be played on Kafka. Every word must be known here, so a new one in
the scenario format is rejected until the player has it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Any

from .faults import ERRORS, MESSAGE_FIELDS, ON_MESSAGES, Awaited, action_of, awaited_by
from .scenarios import SWITCHES, Plan, is_transactional, topic_specs
from .units import is_time, seconds, size
from rig.releases import DEFAULT, numbers

MOST_RECORDS = 3000
LONGEST = 300  # seconds
RECORD_FIELDS = {"node", "record", "partition", "offset"}
EVENTS = {
    **dict.fromkeys(("message.sent", "message.delivered"), MESSAGE_FIELDS),
    **dict.fromkeys(("record.taken", "record.effect", "record.processed"), RECORD_FIELDS),
    **dict.fromkeys(("node.started", "node.stopped", "node.crashed"), {"node"}),
    **dict.fromkeys(("broker.fenced", "broker.unfenced"), {"broker"}),
    "txn.ended": {"node", "commit"},
    "leader.elected": {"partition", "leader"},
    "leader.started": {"node", "partition"},
}
# The player sees these for each record and not for each batch, so it cannot count them.
BATCH_EVENTS = {"batch.acknowledged", "batch.failed", "record.appended", "record.polled"}
SEND_KEYS = {"topic", "partition", "count", "every", "start", "to", "key", "value", "wait"}
SEND_KEYS |= {"size", "ratio", "number"}
ACTIONS = {
    **dict.fromkeys(("crash", "shutdown", "start", "pause", "wipe", "heal", "delete-topic"), set()),
    **dict.fromkeys(("cut", "partition", "isolate"), set()),
    "one-way": {"from", "to"},
    "slow": {"between", "latency"},
    "lose": {"notice", *MESSAGE_FIELDS},
    "delay": {"by", "until", *MESSAGE_FIELDS},
    "hold": MESSAGE_FIELDS,
    "answer": {"error", *MESSAGE_FIELDS},
    "scale": {"client", "instances"},
    "send": {"client", *SEND_KEYS},
    "elect": {"partition", "leader", "unclean"},
    "reassign": {"partition", "replicas", "throttle", "cancel"},
    "create-topic": {"topic", "partitions", "replication.factor", "replicas", "config"},
    "add-partitions": {"topic", "to"},
    "delete-records": {"partition", "before"},
    "reset-offsets": {"group", "topic", "to"},
}
ANSWERED = {"Produce", "OffsetCommit", "Heartbeat", "JoinGroup", "SyncGroup"}
CLIENT_KEYS = {"instances", "start", "producer", "consumer", "send", "subscribe", "assign", "seek"}
CLIENT_KEYS |= {"process", "on.failure", "on.restart", "close.timeout", "share-consumer"}
PROCESS_KEYS = {"takes", "threads", "fails", "on.error", "effect", "commit", "on.revoke", "renew"}
OUTPUT_KEYS = {"emit", "abort", "on.abort"}
COMMIT_KEYS = {"when", "every", "async", "offset", "upto", "rescan"}


def unknown(words: Iterable[str], known: set[str]) -> Iterator[str]:
    return (f"`{word}`" for word in words if word not in known)


def other_values(spec: dict[str, Any], allowed: dict[str, tuple[Any, ...]]) -> Iterator[str]:
    for key, values in allowed.items():
        if key in spec and spec[key] not in values:
            value = spec[key]
            yield f"`{key}: {next(iter(value)) if isinstance(value, dict) else value}`"


def in_settings(settings: dict[str, Any]) -> Iterator[str]:
    yield from other_values(settings, {"compression.type": ("none", "gzip", "uncompressed")})
    yield from (f"`{key}`" for key in settings if key in ("log.dirs", "metadata.log.dir"))
    for key in settings.keys() & {"segment.bytes", "log.segment.bytes"}:
        if size(settings[key]) < 1 << 20:
            yield "segments below Kafka's minimum"


def in_client(client: dict[str, Any]) -> Iterator[str]:
    process = client.get("process", {})
    commit = process.get("commit", {})
    yield from other_values(client, {"profile": ()})
    yield from unknown(client, CLIENT_KEYS | {"profile"})
    yield from unknown(process, PROCESS_KEYS | (OUTPUT_KEYS if is_transactional(client) else set()))
    yield from unknown(commit, COMMIT_KEYS)
    yield from in_settings(client.get("producer", {}))
    for entry in client.get("send", []):
        yield from unknown(entry, SEND_KEYS | {"parallel", "transaction"})
        yield from unknown(entry.get("transaction", {}), {"records", "abort", "end"})
        yield from other_values(entry.get("transaction", {}), {"end": ("commit", "abort", "next")})
        yield from other_values(entry, {"ratio": (1,)})
    yield from other_values(
        client | process | process.get("threads", {}) | commit,
        {
            "on.failure": ("alarm", "ignore", "resend"),
            "on.restart": ("next", "resend"),
            "on.error": ("retry", "skip", "release", "reject"),
            "seek": ("beginning", "end"),
            "by": ("record",),
            "when": ("auto", "after", "before", "never", "in-transaction"),
        },
    )
    if "share-consumer" in client:
        plain: dict[str, tuple[Any, ...]] = {"count": (1,), "every": ("poll",), "async": (False,)}
        yield from other_values(process.get("threads", {}) | commit, plain)
        if "fails" in process:
            yield from other_values(process, {"on.error": ("release", "reject")})
    if not all(is_time(takes["is"]) for takes in process.get("takes", [])):
        yield "a random time"


def in_event(awaited: Awaited) -> Iterator[str]:
    if awaited.kind in BATCH_EVENTS:
        known = {"node", "record", *["partition"] * (awaited.kind == "record.appended")}
        if awaited.nth != 1 or not awaited.fields.keys() <= known:
            yield f"`{awaited.kind}` with more than `node` and `record`"
    elif awaited.kind in EVENTS:
        yield from unknown(awaited.fields, EVENTS[awaited.kind])
    else:
        yield f"`{awaited.kind}`"


def in_fault(fault: dict[str, Any], clients: dict[str, Any]) -> Iterator[str]:
    action, spec = action_of(fault)
    yield from unknown(fault, {"id", "at", "when", "after", "do", "for", "until"})
    yield from unknown([action], {*ACTIONS})
    if action not in ACTIONS:
        return
    words = spec if isinstance(spec, dict) else {}
    yield from unknown(words, ACTIONS[action])
    for awaited in awaited_by(fault):
        yield from in_event(awaited)
    times = [fault.get("at"), fault.get("for"), fault.get("after", {}).get("by")]
    for time in [*times, words.get("by"), words.get("latency")]:
        if time not in (None, "ever") and not is_time(time):
            yield "a random time"
        elif is_time(time) and seconds(time) > LONGEST:
            yield f"a wait of more than {LONGEST} s"
    for role in re.findall(
        r"\b(any|follower|coordinator|rack|client)\((?!transaction )", str(fault)
    ):
        yield f"the role `{role}`"
    if action in ON_MESSAGES and not MESSAGE_FIELDS & words.keys():
        trigger = fault.get("when", {})
        if "message.delivered" in trigger and action in ("delay", "hold"):
            yield f"`{action}` at `message.delivered`"
        words = words | trigger.get("message.sent", trigger.get("message.delivered", {}))
    if action == "answer":
        yield from other_values(words, {"error": (*ERRORS,)})
        is_request = words.get("kind") == "request" or str(words.get("from")) in clients
        if not is_request or words.get("api") not in ANSWERED:
            yield "`answer` for this message"
    if action == "send" and any(map(is_transactional, clients.values())):
        yield "`send` as a fault, with transactions"
    if (action, is_time(words.get("to"))) == ("reset-offsets", True):
        yield "`reset-offsets` to a time"
    if action == "elect" and "leader" in words and words.get("unclean"):
        yield "an unclean election of a named leader"


def obstacles(plan: Plan) -> Iterator[str]:
    cluster = plan["cluster"]
    yield from unknown(plan, {"cluster", "clients", "faults", "duration", "until", "settle"})
    known = {"brokers", "controllers", "config", "topics", "version", "features", "groups"}
    can_switch = {*cluster.get("without", [])} <= SWITCHES.keys()
    yield from unknown(cluster, known | ({"without"} if can_switch else set()))
    if isinstance(cluster.get("controllers"), dict):
        yield "combined controllers"
    if isinstance(cluster.get("controllers"), list):
        yield "controllers with racks"
    yield from other_values(plan, {"settle": ("none",)})
    if numbers(cluster.get("version", DEFAULT))[:2] < numbers(DEFAULT)[:2]:
        yield "an older version"
    if not isinstance(cluster["brokers"], int):
        yield "settings for single brokers"
    yield from in_settings(cluster["config"])
    for _, spec in topic_specs(plan):
        yield from unknown(spec, ACTIONS["create-topic"])
        yield from in_settings(spec.get("config", {}))
    for client in plan["clients"].values():
        yield from in_client(client)
    for fault in plan.get("faults", []):
        yield from in_fault(fault, plan["clients"])
    if "until" in plan:
        yield from in_event(Awaited(plan["until"]))
    clients = plan["clients"].values()
    records = (
        entry["count"] * each["instances"] for each in clients for entry in each.get("send", [])
    )
    if sum(records) > MOST_RECORDS:
        yield f"more than {MOST_RECORDS:,} records"


def reason_not_playable(plan: Plan) -> str | None:
    return next(obstacles(plan), None)
