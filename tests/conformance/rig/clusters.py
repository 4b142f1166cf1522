"""Apache Kafka and `brokerscope serve` behind one interface: a controller and three brokers on
loopback. Both are context managers, and must be started from the main thread."""

from __future__ import annotations

import json
import socket
import subprocess
import tempfile
import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any, Self

BROKERS = (1, 2, 3)
CONTROLLER = 100


class ClusterError(Exception):
    """A cluster did not start, or did not reach a state in time."""


def wait_until(what: str, condition: Callable[[], object], seconds: float = 30) -> None:
    deadline, pause = time.monotonic() + seconds, 0.002
    while not condition():
        if time.monotonic() > deadline:
            raise ClusterError(f"timed out after {seconds} s waiting until {what}")
        time.sleep(pause)
        pause = min(pause * 1.5, 0.2)


def accepts_connections(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def free_ports(count: int) -> list[int]:
    with ExitStack() as sockets:
        return [
            sockets.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
            for _ in range(count)
        ]


class Cluster(ABC):
    def __init__(self, settings: Mapping[str, str]) -> None:
        self.settings = settings  # of every node
        # By broker ID. If set before the start, these are the brokers, on consecutive ports.
        self.ports: dict[int, int] = {}
        self.host = "127.0.0.1"  # as advertised
        self.cleanup = ExitStack()
        self.folder = Path()
        self.processes: list[subprocess.Popen[bytes]] = []
        # The record counts of new batches that it took for retries, by their sequence numbers.
        self.dropped_batches: list[int] = []

    def __enter__(self) -> Self:
        with ExitStack() as self.cleanup:
            self.folder = Path(self.cleanup.enter_context(tempfile.TemporaryDirectory()))
            self.start()
            self.cleanup = self.cleanup.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self.cleanup.close()

    def spawn(self, name: str, command: Sequence[str | Path]) -> subprocess.Popen[bytes]:
        """The process is killed with the cluster, or by the kernel if this program is killed."""
        with (self.folder / f"{name}.log").open("ab") as log:
            process = subprocess.Popen(
                ["setpriv", "--pdeathsig", "KILL", *command],
                stdout=log,
                stderr=log,
                stdin=subprocess.DEVNULL,
                start_new_session=True,
            )
        self.processes.append(process)
        self.cleanup.callback(process.wait)
        self.cleanup.callback(process.kill)
        return process

    def failure(self, name: str) -> ClusterError:
        log = (self.folder / f"{name}.log").read_text(errors="replace")
        return ClusterError(f"{name} exited. Its log ends with:\n{log[-3000:]}")

    def await_start(
        self, name: str, process: subprocess.Popen[bytes], ready: Callable[[], bool]
    ) -> None:
        wait_until(f"{name} is ready", lambda: process.poll() is not None or ready(), 180)
        if process.poll() is not None:
            raise self.failure(name)

    @abstractmethod
    def start(self) -> None:
        """Returns when all brokers accept connections."""

    @abstractmethod
    def stop_broker(self, broker: int) -> None:
        """A controlled shutdown. Returns when the process has exited."""

    @abstractmethod
    def kill_broker(self, broker: int) -> None:
        """Like `kill -9`."""

    @abstractmethod
    def start_broker(self, broker: int) -> None:
        """Returns when the broker accepts connections again."""


def own_principal(listeners: str, is_controller: bool) -> dict[str, str]:
    """With an authorizer, the nodes log in as a super user, so ACLs restrict only the clients."""
    login = (
        "org.apache.kafka.common.security.plain.PlainLoginModule required "
        'username="node" password="node" user_node="node";'
    )
    internal = f",INTERNAL://127.0.0.1:{free_ports(1)[0]}"
    return {
        "listeners": listeners if is_controller else listeners + internal,
        "listener.security.protocol.map": (
            "PLAINTEXT:PLAINTEXT,INTERNAL:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT"
        ),
        "inter.broker.listener.name": "INTERNAL",
        "sasl.enabled.mechanisms": "PLAIN",
        "sasl.mechanism.inter.broker.protocol": "PLAIN",
        "sasl.mechanism.controller.protocol": "PLAIN",
        "listener.name.internal.plain.sasl.jaas.config": login,
        "listener.name.controller.plain.sasl.jaas.config": login,
        "super.users": "User:node",
    }


class Kafka(Cluster):
    """One JVM for each node. `jars` holds the dependencies in pom.xml."""

    def __init__(self, jars: Path, settings: Mapping[str, str]) -> None:
        super().__init__(settings)
        self.java = [
            "java",
            "-Xmx400m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            "-cp",
            f"{jars}/*",
        ]
        self.nodes: dict[int, subprocess.Popen[bytes]] = {}

    def properties(self, node: int) -> Path:
        return self.folder / f"node-{node}.properties"

    def start(self) -> None:
        self.java.append(f"-Djava.io.tmpdir={self.folder}")
        controller_port, *ports = free_ports(1 + len(BROKERS))
        self.ports = self.ports or dict(zip(BROKERS, ports, strict=True))
        for node, port in {CONTROLLER: controller_port, **self.ports}.items():
            listener = "CONTROLLER" if node == CONTROLLER else "PLAINTEXT"
            settings = {
                "node.id": node,
                "process.roles": "controller" if node == CONTROLLER else "broker",
                "listeners": f"{listener}://{self.host}:{port}",
                "controller.listener.names": "CONTROLLER",
                "controller.quorum.voters": f"{CONTROLLER}@127.0.0.1:{controller_port}",
                "log.dirs": self.folder / f"data-{node}",
                **self.settings,
            }
            if "authorizer.class.name" in settings:
                settings |= own_principal(str(settings["listeners"]), node == CONTROLLER)
            self.properties(node).write_text("".join(f"{k}={v}\n" for k, v in settings.items()))
            command = [
                "kafka.tools.StorageTool",
                "format",
                "--cluster-id",
                "Y29uZm9ybWFuY2UtdGVzdA",
            ]
            if self.spawn(
                "format", [*self.java, *command, "--config", self.properties(node)]
            ).wait():
                raise self.failure("format")
        for node in (CONTROLLER, *self.ports):
            self.launch(node)
        for broker in self.ports:
            self.await_broker(broker)

    def launch(self, node: int) -> None:
        command: list[str | Path] = [*self.java, "kafka.Kafka", self.properties(node)]
        self.nodes[node] = self.spawn(f"node-{node}", command)

    def await_broker(self, broker: int) -> None:
        self.await_start(
            f"node-{broker}", self.nodes[broker], lambda: accepts_connections(self.ports[broker])
        )

    def stop_broker(self, broker: int) -> None:
        self.nodes[broker].terminate()
        self.nodes[broker].wait(120)

    def kill_broker(self, broker: int) -> None:
        self.nodes[broker].kill()
        self.nodes[broker].wait(120)

    def start_broker(self, broker: int) -> None:
        self.launch(broker)
        self.await_broker(broker)


class Brokerscope(Cluster):
    """`arguments` of `serve` can name a scenario, which replaces the cluster and its settings."""

    def __init__(
        self,
        program: Path,
        settings: Mapping[str, str],
        arguments: Sequence[str | Path] = (),
        version: str = "4.1",
    ) -> None:
        super().__init__(settings)
        self.program, self.arguments, self.version = program, arguments, version

    def start(self) -> None:
        scenario, ready, control = (self.folder / name for name in ("s.yaml", "ready", "control"))
        brokers = len(self.ports or BROKERS)
        cluster = {"brokers": brokers, "config": self.settings, "network": {"latency": "50us"}}
        scenario.write_text(
            json.dumps(
                {
                    "scenario": "conformance",
                    "title": "Compared with Kafka",
                    "cluster": {"version": self.version, **cluster},
                    "clients": {},
                    "expect": {"guarantee": "none"},
                }
            )
        )
        process = self.spawn(
            "serve",
            [
                self.program,
                "serve",
                *(self.arguments or [scenario]),
                *(["--port", str(self.ports[1]), "--advertise", self.host] if self.ports else []),
                "--ready-file",
                ready,
                "--control",
                control,
            ],
        )
        self.await_start("serve", process, ready.exists)
        addresses = json.loads(ready.read_text())["bootstrap.servers"].split(",")
        self.ports = {
            broker: int(address.rpartition(":")[2]) for broker, address in enumerate(addresses, 1)
        }
        connection = self.cleanup.enter_context(socket.socket(socket.AF_UNIX))
        connection.connect(str(control))
        self.control = self.cleanup.enter_context(connection.makefile("rw", encoding="utf-8"))
        self.control.readline()

    def ask(self, *commands: dict[str, Any]) -> list[dict[str, Any]]:
        """Sends commands to the control socket together, and returns their responses."""
        self.control.write("".join(json.dumps(command) + "\n" for command in commands))
        self.control.flush()
        responses = [json.loads(self.control.readline() or "{}") for _ in commands]
        if not all(response.get("ok") for response in responses):
            raise ClusterError(f"serve rejected {commands}: {responses}")
        return responses

    def stop_broker(self, broker: int) -> None:
        node = f"broker-{broker}"
        self.ask({"wait": {"node.stopped": {"node": node}}}, {"do": {"shutdown": node}})

    def kill_broker(self, broker: int) -> None:
        self.ask({"do": {"crash": f"broker-{broker}"}})

    def start_broker(self, broker: int) -> None:
        self.ask({"do": {"start": f"broker-{broker}"}})
        wait_until("the broker listens", lambda: accepts_connections(self.ports[broker]))
