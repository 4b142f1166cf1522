"""Runs a scenario in Brokerscope, and names the records in its trace as the player does."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

from .host import Event
from .outcome import Outcome, Phases, outcome_of
from .scenarios import Program, Scenario

UNCHANGED = ("application.stopped", "fault.fired", "leader.elected", "txn.ended")
SENDING = ("record.sent", "record.refused", "batch.split", "batch.sent")
SENDING += ("batch.acknowledged", "batch.failed")
STORING = ("batch.appended", "produce.handled", "audit.read", "audit.ended", "topic.deleted")
READING = ("record.polled", "record.processed", "offsets.committed", "offsets.expired")
READING += ("record.effect",)
# The rest of a failed transaction, for which an application never calls send().
SKIPPED = "TRANSACTION_ABORTABLE"


class Names:
    """Follows each record from send() into batches, logs and polls."""

    def __init__(self) -> None:
        self.batches: dict[tuple[str, int], list[str]] = defaultdict(list)
        self.requests: dict[tuple[str, int, str, str], list[str]] = {}
        self.appended: dict[tuple[str, str], str] = {}  # a leader's last batch, as its hash
        self.stored: dict[tuple[str, int, str], str] = {}  # by partition, offset and batch hash
        self.latest: dict[tuple[str, int], str] = {}  # for batches that compaction has rewritten
        self.polled: dict[tuple[str, str, int], str] = {}
        self.audited: dict[str, list[tuple[int, str]]] = defaultdict(list)
        self.committed: dict[tuple[str, str], Event] = {}

    def at(self, event: Event, first: int) -> list[tuple[int, str]]:
        partition = event["partition"]
        return [
            (n, self.stored.get((partition, n, event["content"])) or self.latest[partition, n])
            for n in range(first, first + event["count"])
        ]

    def on_sending(self, event: Event) -> Iterator[Event]:
        kind, node = event["kind"], event["node"]
        if kind in ("record.sent", "record.refused"):
            names = [f"{node}/{event['record'] + n}" for n in range(event["count"])]
            if kind == "record.sent":
                self.batches[node, event["batch"]][event["index"] :] = names
            elif event["error"] != SKIPPED:
                yield from (event | {"record": name} for name in names)
            return
        names = self.batches[node, event["batch"]]
        if kind == "batch.split":
            self.batches[node, event["into"]] = names[event["index"] :][: event["count"]]
        elif kind == "batch.sent":
            key = (node, event["correlation_id"], event["to"], event["partition"])
            self.requests[key] = list(names)
        else:
            yield from (event | {"record": name} for name in names)

    def on_storing(self, event: Event) -> Iterator[Event]:
        kind, node, partition = event["kind"], event["node"], event.get("partition", "")
        if kind == "batch.appended":
            self.appended[node, partition] = event["content"]
        elif kind == "produce.handled" and event["error"] == "NONE" and not event["duplicate"]:
            names = self.requests[event["client"], event["correlation_id"], node, partition]
            for offset, name in enumerate(names, event["base_offset"]):
                self.stored[partition, offset, self.appended[node, partition]] = name
                self.latest[partition, offset] = name
        elif kind == "audit.read" and not partition.startswith("__") and not event["control"]:
            self.audited[partition] += self.at(event, event["base_offset"])
        elif kind == "audit.ended" and not partition.startswith("__"):
            start = event["log_start_offset"]
            names = [name for offset, name in self.audited[partition] if offset >= start]
            records = None if event["leader"] < 0 else names
            yield {"kind": "audit", "partition": partition, "records": records}
        elif kind == "topic.deleted":
            for key in [key for key in self.committed if key[1].startswith(event["topic"] + "/")]:
                del self.committed[key]

    def on_reading(self, event: Event) -> Iterator[Event]:
        kind, node, partition = event["kind"], event["node"], event["partition"]
        if kind == "record.polled":
            for offset, name in self.at(event, event["offset"]):
                self.polled[node, partition, offset] = name
                yield event | {"record": name}
        elif kind in ("record.effect", "record.processed") and not event.get("failed"):
            yield event | {"record": self.polled[node, partition, event["offset"]]}
        elif kind == "offsets.committed":
            self.committed[event["group"], partition] = event
        elif kind == "offsets.expired":
            self.committed.pop((event["group"], partition), None)


def without_poll_at_crash(events: list[Event], crash: Event) -> list[Event]:
    """A simulated application that crashes at a record's effect still polls in that instant, and
    nothing can observe it. The real one stops at the effect."""
    last = [
        e for e in events if (e.get("node"), e.get("time_ns")) == (crash["node"], crash["time_ns"])
    ]
    if not last or last[0]["kind"] not in ("record.effect", "record.processed"):
        return events
    return [e for e in events if e not in last or e["kind"] != "record.polled"]


def simulate(program: Program, scenario: Scenario, *changes: str) -> tuple[Outcome, Phases]:
    """`changes` are in the syntax of `--set`."""
    kinds = ("run.phase", "node.crashed", *UNCHANGED, *SENDING, *STORING, *READING)
    arguments = [f"--kind={kind}" for kind in kinds]
    arguments += [f"--set={change}" for change in (*program.changes, *changes)]
    names = Names()
    events: list[Event] = []
    times: dict[str, Any] = {}
    for line in program.run("trace", "-", *arguments, document=scenario.document).splitlines():
        kind = (event := json.loads(line))["kind"]
        if kind == "run.phase":
            times[event["phase"]] = event["time_ns"] / 1e9
        elif kind in STORING:
            events += names.on_storing(event)
        elif "story" not in times or "audit" in times:
            continue
        elif kind == "node.crashed":
            events = without_poll_at_crash(events, event)
        elif kind in UNCHANGED:
            events.append(event)
        else:
            events += (names.on_sending if kind in SENDING else names.on_reading)(event)
    story = times.get("settle", times["audit"])
    outcome = outcome_of(scenario.plan, [*events, *names.committed.values()])
    return outcome, Phases(story, times["audit"] - story)
