"""`brokerscope serve` as a process of its own, and its control channel."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any


class Server:
    """A simulated cluster that serves; its files lie in `folder`."""

    def __init__(self, brokerscope: str, folder: Path, scenario: Path, *,
                 recorded: bool = True) -> None:
        self.brokerscope = brokerscope
        self.trace = folder / "run.trace" if recorded else None
        self.errors = folder / "server.txt"
        command = [brokerscope, "serve", scenario, "--control-stdio"]
        if self.trace:
            command += ["--trace", self.trace]
        with self.errors.open("w") as errors:
            self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                            stderr=errors, encoding="utf-8")
        greeting = self.process.stdout.readline()
        if not greeting:
            raise RuntimeError(self.errors.read_text())
        self.greeting = json.loads(greeting)
        self.bootstrap: str = self.greeting["bootstrap.servers"]

    def ask(self, **what: Any) -> dict[str, Any]:
        print(json.dumps(what), file=self.process.stdin, flush=True)
        answer: dict[str, Any] = json.loads(self.process.stdout.readline())
        if not answer["ok"]:
            raise RuntimeError(f"{what}: {answer['error']}")
        return answer

    def records(self, topic: str) -> list[dict[str, Any]]:
        found: list[dict[str, Any]] = self.ask(read=topic)["records"]
        return found

    def end(self) -> dict[str, Any]:
        """Its last report. Its recording, if there is one, must give the same run again."""
        report: dict[str, Any] = self.ask(end=True)["report"]
        self.process.communicate(timeout=60)
        if not self.trace:
            return report
        again = subprocess.run([self.brokerscope, "replay", str(self.trace)], capture_output=True,
                               text=True, timeout=300)
        if again.returncode != 0 or report["trace_hash"] not in again.stdout:
            raise RuntimeError(f"{self.trace} is another run when it is replayed:\n{again.stdout}"
                               f"{again.stderr}instead of trace {report['trace_hash']}")
        return report

    def of_recording(self, command: str, *options: str) -> bytes:
        """What a command prints of the run that has ended."""
        return subprocess.check_output([self.brokerscope, command, str(self.trace), *options])

    def stop(self) -> None:
        if self.process.poll() is None:
            self.process.kill()
        self.process.wait()
