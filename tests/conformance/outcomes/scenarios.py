"""Asks Brokerscope for scenarios with all defaults, and reduces them to what Kafka must play."""

from __future__ import annotations

import copy
import hashlib
import json
import subprocess
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

from .units import is_time, seconds
from rig.clusters import ClusterError

Plan = dict[str, Any]

# These keys do not change what happens on Kafka.
DESCRIPTIVE = {"scenario", "title", "summary", "group", "teaches", "source", "lesson", "seed"}
DESCRIPTIVE |= {"expect", "variants", "fault.models"}
# The fixes that a broker setting takes out of Kafka.
SWITCHES = {"KIP-890": "transaction.partition.verification.enable"}
PLAINEST = {
    "scenario": "plainest",
    "title": "Only defaults",
    "cluster": {"topics": {"t": {}}},
    "clients": {
        "producer": {"send": {"topic": "t"}},
        "consumer": {"consumer": {"group.id": "plainest"}, "subscribe": "t"},
    },
    "expect": {},
}
UNSTRETCHED = ("producer", "consumer", "config", "key", "value", "latency")


class Program:
    """The `brokerscope` executable. `changes` are applied to every run, as with `--set`."""

    def __init__(self, path: Path, changes: tuple[str, ...] = ()) -> None:
        self.path, self.changes = path, changes

    def run(self, *arguments: str, document: Any = None) -> str:
        done = subprocess.run(
            [self.path, *arguments, "--json"],
            input=json.dumps(document, ensure_ascii=False),
            capture_output=True,
            encoding="utf-8",
        )
        if done.returncode not in (0, 1) or not done.stdout:
            raise ClusterError(f"brokerscope {' '.join(arguments)}: {done.stderr}{done.stdout}")
        return done.stdout

    @cached_property
    def defaults(self) -> Plan:
        return dict(json.loads(self.run("show", "-", document=PLAINEST)))

    @cached_property
    def listed(self) -> dict[str, tuple[str, Plan]]:
        """The ID and the entry in `list` of every scenario and variant, by name."""
        return {
            ":".join(filter(None, [each["id"], run["variant"]])): (each["id"], run)
            for each in json.loads(self.run("list"))
            for run in each["runs"]
        }

    def library(self) -> dict[str, list[str]]:
        """The arguments of `show`, by name."""
        return {
            name: [scenario, *(["--variant", run["variant"]] if run["variant"] else [])]
            for name, (scenario, run) in self.listed.items()
        }

    def fingerprints(self) -> dict[str, str]:
        return {name: run["fingerprint"] for name, (_, run) in self.listed.items()}

    def load(self, name: str, source: list[str] | Plan) -> Scenario:
        if isinstance(source, list):
            shown = self.run("show", *source)
        else:
            shown = self.run("show", "-", document=source)
        document = json.loads(shown)
        for key in ("lesson", "variants"):
            document.pop(key, None)
        return Scenario(name, {**document, "expect": {}}, self.defaults)


def changed(values: dict[str, Any], defaults: dict[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in values.items() if defaults.get(key) != value}


@dataclass(frozen=True)
class Scenario:
    name: str  # such as dup-lost-response:silence
    document: Plan  # as `show` prints it
    defaults: Plan

    @cached_property
    def plan(self) -> Plan:
        """Settings that have Brokerscope's default are left out, so Kafka uses its own."""
        plan = changed(self.document, self.defaults)
        plan = {key: value for key, value in plan.items() if key not in DESCRIPTIVE}
        cluster, usual = self.document["cluster"], self.defaults["cluster"]
        plan["clients"] = copy.deepcopy(self.document["clients"])
        plan["cluster"] = changed(cluster, usual | {"topics": {}}) | {
            "brokers": cluster["brokers"],
            "config": changed(cluster["config"], usual["config"]),
        }
        for client in plan["clients"].values():
            if client["profile"] in ("java", self.defaults["clients"]["producer"]["profile"]):
                del client["profile"]
            for side in client.keys() & {"producer", "consumer", "share-consumer"}:
                role = side.removeprefix("share-")
                client[side] = changed(client[side], self.defaults["clients"][role][role])
        return plan

    @property
    def digest(self) -> str:
        text = json.dumps(self.plan, sort_keys=True)
        return hashlib.sha256(text.encode()).hexdigest()[:12]

    def retimed(self, change: Callable[[float], float], parts: Iterable[str]) -> Scenario:
        """Changes every time in `parts` of the scenario, but not Kafka's settings."""

        def retime(value: Any, key: str = "") -> Any:
            if key.removeprefix("share-") in UNSTRETCHED:
                return value
            if isinstance(value, dict):
                return {name: retime(each, name) for name, each in value.items()}
            if isinstance(value, list):
                return [retime(each) for each in value]
            return f"{round(change(seconds(value)) * 1e6)}us" if is_time(value) else value

        retimed = {key: retime(self.document[key]) for key in parts if key in self.document}
        return Scenario(self.name, self.document | retimed, self.defaults)

    def slowed(self, factor: int) -> Scenario:
        """Stretches the first half second of every time, for scenarios that move faster than
        real nodes can."""
        if factor == 1:
            return self
        return self.retimed(
            lambda time: time + (factor - 1) * min(time, 0.5), ("clients", "faults")
        )


def instances(plan: Plan, family: str) -> list[str]:
    """The nodes of a client, including those that only `scale` starts."""
    count = plan["clients"][family]["instances"]
    scales = [fault["do"]["scale"] for fault in plan.get("faults", []) if "scale" in fault["do"]]
    most = max(count, 1, *(scale["instances"] for scale in scales if scale["client"] == family))
    return [family if n == 1 and count <= 1 else f"{family}-{n}" for n in range(1, most + 1)]


def is_transactional(client: dict[str, Any]) -> bool:
    return "transactional.id" in client.get("producer", {})


def topic_specs(plan: Plan) -> list[tuple[str, dict[str, Any]]]:
    """The declared topics, and those that a fault creates."""
    actions = [fault["do"] for fault in plan.get("faults", [])]
    created = [action["create-topic"] for action in actions if "create-topic" in action]
    declared = plan["cluster"].get("topics", {}).items()
    specs = [*declared, *((spec["topic"], spec) for spec in created)]
    return [(name, {} if spec == "automatic" else spec) for name, spec in specs]


def cleaned_topics(plan: Plan) -> set[str]:
    """The topics with their own retention or cleanup policy."""
    return {
        name
        for name, spec in topic_specs(plan)
        for key in (*spec.get("config", {}), *plan["cluster"]["config"])
        if key.removeprefix("log.") in ("retention.ms", "retention.bytes", "cleanup.policy")
    }
