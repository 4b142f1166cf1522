"""A real client as a process of its own, asked by lines of words (between them a tab), answering
by lines of JSON. Each is called as `PROGRAM BOOTSTRAP CLIENT_ID`, and first says who it is:

    {"library": …, "codecs": […], "lacks": […]}

| command                   | does                                                              |
| ------------------------- | ----------------------------------------------------------------- |
| create TOPIC PARTITIONS   | makes a topic; `delete TOPIC` deletes it                          |
| topics                    | lists them: "topics"                                              |
| send TOPIC HOW RECORD…    | HOW: a codec, `+idempotent`, `+singly`: each waits for the one    |
|                           | before. "sent": offsets; -1: written, it says not where; below:   |
|                           | failed                                                            |
| transact TOPIC END RECORD | a new producer's transaction. END: `commit`, `abort` or `never`   |
| offset TOPIC PARTITION MS | "offset" of the first record of that time or later                |
| join GROUP TOPIC          | reads for a group                                                 |
| commit                    | commits what was told; `leave` closes the consumer in good order  |

The answer is {"done": COMMAND, …} or {"failed": COMMAND, "why": …}. Who reads tells, at any time,
{"assigned": [partitions]} and {"offset": …, "record": RECORD}. A RECORD is
`partition:timestamp:key:value:name=value,…`, with bytes in hex and `-` for none.

"lacks" names what a client cannot do: `create` and delete topics; choose a `timestamp`; tell
`empty` from none; send a `null-header`; write with `idempotence`; fetch only `once` what it hands
out once. Only a peer that says "transacts" has that command.
"""

from __future__ import annotations

import json
import os
import signal
import subprocess
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple


class Read(NamedTuple):
    partition: int
    offset: int
    record: str


class Peer:
    def __init__(self, command: list[str], bootstrap: str, client_id: str, errors: Path) -> None:
        self.name = client_id
        self.reads: list[Read] = []
        self.assigned: list[int] = []
        self._answers: list[dict[str, Any]] = []
        self._news = threading.Condition()
        self._errors = errors
        with errors.open("a") as file:
            self._process = subprocess.Popen(
                [*command, bootstrap, client_id], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                stderr=file, text=True, start_new_session=True)
        self._reader = threading.Thread(target=self._read, daemon=True)
        self._reader.start()
        self.about = self._answer("to say who it is", 30)

    def _read(self) -> None:
        assert self._process.stdout
        for line in self._process.stdout:
            said = json.loads(line)
            with self._news:
                if "assigned" in said:
                    self.assigned = said["assigned"]
                elif "record" in said:
                    partition = int(said["record"].split(":", 1)[0])
                    self.reads.append(Read(partition, said["offset"], said["record"]))
                else:
                    self._answers.append(said)
                self._news.notify_all()
        with self._news:
            self._answers.append({"failed": "to live", "why": "its process has ended"})
            self._news.notify_all()

    def _answer(self, command: str, within: float) -> dict[str, Any]:
        with self._news:
            if not self._news.wait_for(lambda: self._answers, within):
                raise TimeoutError(f"{self.name} has not answered `{command}` in {within} s")
            answer = self._answers.pop(0)
        if "failed" in answer:
            raise RuntimeError(f"{self.name}: `{command}` failed: {answer['why']}\n"
                               f"{self._errors.read_text()[-1000:]}")
        return answer

    def ask(self, *words: Any, within: float = 40) -> dict[str, Any]:
        assert self._process.stdin
        self._process.stdin.write("\t".join(map(str, words)) + "\n")
        self._process.stdin.flush()
        return self._answer(str(words[0]), within)

    def can(self, what: str) -> bool:
        return what not in self.about["lacks"]

    def kill(self) -> None:
        """As `kill -9` does it, with all that it has started."""
        if self._process.poll() is None:
            os.killpg(self._process.pid, signal.SIGKILL)
        self._process.wait()

    def end(self) -> None:
        assert self._process.stdin
        self._process.stdin.close()
        try:
            self._process.wait(20)
        finally:
            self.kill()


def wait_until(what: str, holds: Callable[[], bool], within: float = 40) -> None:
    last = time.monotonic() + within
    while not holds():
        if time.monotonic() > last:
            raise TimeoutError(f"after {within:g} s it is not so that {what}")
        time.sleep(0.01)
