"""What the controllers have decided, and which of them is active."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from .host import Event

if TYPE_CHECKING:
    from .stage import Stage

FIRST_ID = 1000


class Quorum:
    """Every controller reports each committed change, and the first report counts."""

    def __init__(self, stage: Stage, size: int) -> None:
        self.stage = stage
        self.numbers = {f"controller-{n + 1}": FIRST_ID + n for n in range(size)}
        self.active = "controller-1"  # or the last one that was
        self.epoch = self.offset = -1
        self.partitions: dict[str, dict[str, Any]] = {}
        self.unfenced: set[int] = set()

    def on_leader(self, event: Event) -> None:
        if event["epoch"] > self.epoch:
            self.epoch = event["epoch"]
            self.active = f"controller-{event['leader'] - FIRST_ID + 1}"

    def on_metadata(self, node: str, event: Event) -> None:
        if event["offset"] <= self.offset:
            return
        self.offset = event["offset"]
        old, self.partitions = self.partitions, event["partitions"]
        was_unfenced, self.unfenced = self.unfenced, set(event["unfenced"])
        for partition, state in self.partitions.items():
            if state["leader"] != old.get(partition, {}).get("leader"):
                fields = {"leader": state["leader"], "first": partition not in old}
                self.stage.emit(kind="leader.elected", node=node, partition=partition, **fields)
        for broker in sorted(was_unfenced ^ self.unfenced):
            kind = "broker.unfenced" if broker in self.unfenced else "broker.fenced"
            self.stage.emit(kind=kind, node=node, broker=broker)
