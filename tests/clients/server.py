"""`brokerscope serve` as a process of its own, and its control socket."""

from __future__ import annotations

import json
import socket
import subprocess
import time
from pathlib import Path
from typing import Any


class Server:
    """A simulated cluster that serves; its files lie in `folder`."""

    def __init__(self, brokerscope: str, folder: Path, scenario: Path, *,
                 recorded: bool = True) -> None:
        self.brokerscope = brokerscope
        self.trace = folder / "run.trace" if recorded else None
        ready = folder / "ready.json"
        self.errors = folder / "server.txt"
        command = [brokerscope, "serve", scenario, "--control", folder / "control", "--ready-file", ready]
        if self.trace:
            command += ["--record", self.trace]
        with self.errors.open("w") as errors:
            self.process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=errors)
        while not ready.exists():
            if self.process.poll() is not None:
                raise RuntimeError(self.errors.read_text())
            time.sleep(0.01)
        about = json.loads(ready.read_text())
        self.bootstrap: str = about["bootstrap.servers"]
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.connect(about["control"])
        self._lines = self._socket.makefile("rw", encoding="utf-8")
        self.greeting = json.loads(self._lines.readline())

    def ask(self, **what: Any) -> dict[str, Any]:
        self._lines.write(json.dumps(what) + "\n")
        self._lines.flush()
        answer: dict[str, Any] = json.loads(self._lines.readline())
        if not answer["ok"]:
            raise RuntimeError(f"{what}: {answer['error']}")
        return answer

    def records(self, topic: str) -> list[dict[str, Any]]:
        found: list[dict[str, Any]] = self.ask(read=topic)["records"]
        return found

    def end(self) -> dict[str, Any]:
        """Its last report. Its recording, if there is one, must give the same run again."""
        report: dict[str, Any] = self.ask(end=True)["report"]
        self.process.wait(60)
        self._lines.close()
        self._socket.close()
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
