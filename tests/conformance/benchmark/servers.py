"""The servers of the benchmark, each with three brokers and its own defaults."""

from __future__ import annotations

from pathlib import Path

from programs.suite import TOOLS, output_of
from rig.clusters import BROKERS, Brokerscope, Cluster, Kafka, accepts_connections, free_ports

HERE = Path(__file__).resolve().parent
CLIENT_FILE = "client.properties"


def build_kfake() -> Path:
    program = TOOLS / "kfake"
    output_of(["go", "build", "-o", program], HERE / "kfake")
    return program


class Kfake(Cluster):
    def __init__(self, program: Path) -> None:
        super().__init__({})
        self.program = program

    def start(self) -> None:
        self.ports = dict(zip(BROKERS, free_ports(len(BROKERS)), strict=True))
        process = self.spawn("kfake", [self.program, *map(str, self.ports.values())])
        self.await_start(
            "kfake", process, lambda: all(map(accepts_connections, self.ports.values()))
        )

    def stop_broker(self, broker: int) -> None:
        raise NotImplementedError

    def kill_broker(self, broker: int) -> None:
        raise NotImplementedError

    def start_broker(self, broker: int) -> None:
        raise NotImplementedError


class PlainServe(Brokerscope):
    """`brokerscope serve` without a scenario."""

    def __init__(self, program: Path) -> None:
        super().__init__(program, {}, ["--seed", "1"])


class DataServe(PlainServe):
    def start(self) -> None:
        self.arguments = ["--data", self.folder / "data"]
        super().start()


class TlsServe(PlainServe):
    def start(self) -> None:
        self.arguments = ["--tls", self.folder]
        (self.folder / CLIENT_FILE).write_text(
            f"security.protocol=SSL\nssl.truststore.location={self.folder}/truststore.p12\n"
        )
        super().start()


class JitKafka(Kafka):
    """With the optimizing compiler, and the heap and collector of kafka-server-start.sh."""

    def __init__(self, jars: Path) -> None:
        super().__init__(jars, {})
        self.java = [
            "java",
            "-Xmx1g",
            "-XX:+UseG1GC",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            "-cp",
            f"{jars}/*",
        ]
