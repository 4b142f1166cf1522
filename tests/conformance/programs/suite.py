"""What the suites of the part `programs` have in common."""

from __future__ import annotations

import subprocess
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from rig.clusters import Cluster, ClusterError

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
TOOLS = ROOT / "build/tools"
PASS, FAIL, SKIP = "pass", "fail", "skip"


@dataclass(frozen=True)
class Layout:
    """The cluster that a suite expects."""

    brokers: int = 3
    first_port: int = 9092
    settings: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Result:
    outcomes: dict[str, str]  # of a test and its subtests, such as TestConn/close
    log: str


class Suite(ABC):
    name: str
    layout = Layout()
    workers = 1  # how many tests can share the cluster
    has_offline_tests = False
    cluster: Cluster | None = None  # while its tests run

    @abstractmethod
    def install(self) -> None:
        """Downloads and builds it. Only this step has a network."""

    @abstractmethod
    def tests(self) -> list[str]: ...

    @abstractmethod
    def run(self, test: str, seconds: int) -> Result:
        """Fails the test after `seconds`."""

    def bootstrap(self) -> str:
        ports = range(self.layout.first_port, self.layout.first_port + self.layout.brokers)
        return ",".join(f"localhost:{port}" for port in ports)


def output_of(
    command: Sequence[str | Path], folder: Path = ROOT, env: Mapping[str, str] | None = None
) -> str:
    """Runs an installation step."""
    try:
        done = subprocess.run(
            command, cwd=folder, env=env, capture_output=True, text=True, check=False
        )
    except OSError as error:
        raise ClusterError(f"cannot run {command[0]}: {error.strerror}") from error
    if done.returncode != 0:
        words = " ".join(map(str, command))
        raise ClusterError(f"'{words}' failed:\n{(done.stdout + done.stderr)[-3000:]}")
    return done.stdout


def run_for(
    seconds: float,
    command: Sequence[str | Path],
    stdin: str = "",
    folder: Path | None = None,
    env: Mapping[str, str] | None = None,
) -> tuple[bool, str]:
    """Returns whether a program succeeded in time, and all its output."""
    try:
        done = subprocess.run(
            ["/usr/bin/setpriv", "--pdeathsig", "KILL", *command],
            input=stdin.encode(),
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            cwd=folder,
            env=env,
            timeout=seconds,
            check=False,
        )
    except subprocess.TimeoutExpired as expired:
        return False, (expired.stdout or b"").decode(errors="replace") + "\ntimed out"
    return done.returncode == 0, done.stdout.decode(errors="replace")
