"""Reduces the events of a run, on either side, to the values that are compared."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from .host import Event
from .scenarios import Plan, cleaned_topics, instances, is_transactional, topic_specs

Outcome = dict[str, str]  # a value that is 0 or empty is left out


@dataclass(frozen=True)
class Phases:
    """How many seconds the main phase and the settling took."""

    story: float
    settle: float


def runs_of(names: Iterable[str]) -> str:
    """Shortens shop/1 shop/2 shop/3 shop/3 to `shop/1-3 3`."""
    runs: list[tuple[str, int, int]] = []
    for name in names:
        client, _, text = name.rpartition("/")
        number = int(text)
        if runs and (runs[-1][0], runs[-1][2] + 1) == (client, number):
            runs[-1] = (client, runs[-1][1], number)
        else:
            runs.append((client, number, number))
    return " ".join(
        ("" if index and runs[index - 1][0] == client else f"{client}/")
        + (str(first) if first == last else f"{first}-{last}")
        for index, (client, first, last) in enumerate(runs)
    )


def by_number(name: str) -> tuple[str, int]:
    client, _, number = name.rpartition("/")
    return client, int(number)


def topics_with_known_leaders(plan: Plan) -> set[str]:
    """Kafka places replicas at random, and fences brokers that fail together in any order."""
    for action in (fault["do"] for fault in plan.get("faults", [])):
        for name in ("crash", "shutdown", "pause", "isolate"):
            if name in action and (isinstance(action[name], list) or action[name] == "brokers"):
                return set()
    return {name for name, spec in topic_specs(plan) if "replicas" in spec}


def outcome_of(plan: Plan, events: Iterable[Event]) -> Outcome:
    """Members of a group are interchangeable, so what they consume counts for the group."""
    scopes = {
        node: client.get("consumer", client.get("share-consumer", {})).get("group.id", node)
        for family, client in plan["clients"].items()
        for node in instances(plan, family)
    }
    # For any other consumer, the effects are the processed records.
    families = (name for name, client in plan["clients"].items() if is_transactional(client))
    transactional = {node for family in families for node in instances(plan, family)}
    placed = topics_with_known_leaders(plan)
    cleaned = cleaned_topics(plan)
    actions = [fault["do"] for fault in plan.get("faults", [])]
    moved = {action["reassign"]["partition"] for action in actions if "reassign" in action}
    leaders = {
        f"{name}/{index}": replicas[0]
        for name, spec in topic_specs(plan)
        for index, replicas in enumerate(spec.get("replicas", []))
    }
    records: dict[str, list[str]] = defaultdict(list)
    counts: Counter[str] = Counter()
    outcome: Outcome = {}
    for event in events:
        kind, partition = event["kind"], event.get("partition", "")
        topic = partition.rpartition("/")[0]
        if kind == "batch.acknowledged":
            records["acked"].append(event["record"])
            counts["count of acked"] += 1
        elif kind in ("batch.failed", "record.refused"):
            how = "failed" if kind == "batch.failed" else "rejected by send()"
            records[f"{how} with {event['error']}"].append(event["record"])
            counts[f"count of {how}"] += 1
        elif kind in ("record.polled", "record.processed"):
            what = f"{kind.removeprefix('record.')} by {scopes[event['node']]}"
            records[f"{what} from {partition}"].append(event["record"])
            counts[f"count of {what}"] += 1
        elif kind == "record.effect" and event["node"] in transactional:
            records[f"effects of {scopes[event['node']]}"].append(event["record"])
        elif kind == "txn.ended":
            ends = "commits" if event["commit"] else "aborts"
            counts[f"count of {ends} by {scopes[event['node']]}"] += 1
        elif kind == "application.stopped":
            counts[f"count of errors in {scopes[event['node']]}"] += 1
        elif kind == "fault.fired":
            counts[f"count of firings of fault {event['fault'] + 1}"] += 1
        elif kind == "leader.elected" and topic in placed and not event["first"]:
            # The end of a reassignment starts a new epoch even if the leader stays.
            if partition in moved and event["leader"] == leaders.get(partition):
                continue
            leaders[partition] = event["leader"]
            key = f"leaders of {partition}"
            leader = "none" if event["leader"] < 0 else event["leader"]
            outcome[key] = f"{outcome.get(key, '')} {leader}".lstrip()
        elif kind == "offsets.committed" and event["offset"] > 0:
            outcome[f"committed by {event['group']} in {partition}"] = str(event["offset"])
        elif kind == "audit" and event["records"] is None:
            outcome[f"log of {partition}"] = "unreadable"
        elif kind == "audit" and topic not in cleaned:
            records[f"log of {partition}"] = event["records"]
            counts["count of readable"] += len(event["records"])
    for key, names in records.items():
        is_ordered = key.startswith(("log", "polled", "processed"))
        outcome[key] = runs_of(names if is_ordered else sorted(names, key=by_number))
    outcome |= {key: str(count) for key, count in counts.items() if count}
    return {key: value for key, value in sorted(outcome.items()) if value}
