"""A transactional producer's script, as an application would write it: one transaction after the
other, each in a try block that aborts after an error."""

from __future__ import annotations

import asyncio
import copy
from collections import deque
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from .clients import Client, Entry

PAUSE_AFTER_ERROR = 0.1


@dataclass
class Transaction:
    unmade: deque[Entry] = field(default_factory=deque)  # one for each record
    made: list[str] = field(default_factory=list)
    end: str = "commit"


def divided(entries: Iterable[Entry]) -> Iterator[Transaction]:
    transaction = Transaction()
    for entry in entries:
        rule, ahead, number = entry.spec.get("transaction", {}), copy.copy(entry), 1
        while ahead.next_due() is not None:
            ahead.made += 1
            transaction.unmade.append(entry)
            end = "commit" if ahead.made == number * rule.get("records", 0) else "next"
            if ahead.next_due() is None:
                end = rule.get("end", "commit")
            if end != "next":
                transaction.end = "abort" if number in rule.get("abort", []) else end
                yield transaction
                transaction, number = Transaction(), number + 1


class Transactions:
    """It survives the client's restarts."""

    def __init__(self, client: Client) -> None:
        self.client, self.stage = client, client.stage
        self.left = deque(divided(client.entries))
        self.has_failed = False  # the current attempt

    async def call(self, step: str) -> None:
        """After a fatal error the process exits, which cancels this."""
        assert self.client.producer
        await self.client.host.call(self.client.producer, "transact", step=step)

    async def run(self) -> None:
        await self.call("init")
        if self.left and self.left[0].made and self.client.spec["on.restart"] != "resend":
            self.move_on()
        while self.left:
            await self.attempt(self.left[0])
            if not self.has_failed or self.client.spec["on.failure"] != "resend":
                self.move_on()
            await asyncio.sleep(PAUSE_AFTER_ERROR * self.has_failed)

    def move_on(self) -> None:
        """Records that were never sent still have their names."""
        for entry in self.left.popleft().unmade:
            self.client.make(entry)

    async def attempt(self, transaction: Transaction) -> None:
        self.has_failed = False
        await self.call("begin")
        await self.client.hand_over(transaction.made)
        while transaction.unmade:
            due = transaction.unmade[0].next_due() or 0
            if await self.stage.wait_for(lambda: self.has_failed, due):
                break
            await self.stage.wait_for(lambda: not self.client.is_paused)
            entry = transaction.unmade.popleft()
            transaction.made.append(self.client.make(entry))
            [result] = await self.client.hand_over(transaction.made[-1:])
            if entry.spec["wait"]:
                await result.wait()
        if not self.has_failed:
            await self.call("commit" if transaction.end == "commit" else "flush")
        if self.has_failed or transaction.end == "abort":
            await self.call("abort")
