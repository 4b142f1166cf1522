"""The test suites of three Go client libraries, as their Go modules contain them."""

from __future__ import annotations

import json
import os
import re
import shutil
import threading
from collections.abc import Mapping
from dataclasses import dataclass, field
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from .suite import FAIL, TOOLS, Layout, Result, Suite, output_of, run_for

FOLDER = TOOLS / "go-suites"


def download(module: str, to: Path) -> None:
    """Go's module cache is read-only, so the module is copied."""
    FOLDER.mkdir(parents=True, exist_ok=True)
    source = json.loads(output_of(["go", "mod", "download", "-json", module], FOLDER))["Dir"]
    shutil.rmtree(to, ignore_errors=True)
    shutil.copytree(source, to, copy_function=shutil.copyfile)
    output_of(["chmod", "-R", "u+w", to])


@dataclass
class GoSuite(Suite):
    name: str
    module: str
    layout: Layout
    package: str = "."
    files: str = "*_test.go"
    tags: str = ""
    workers: int = 4
    has_offline_tests: bool = True
    env: Mapping[str, str] = field(default_factory=dict)
    omitted: tuple[str, ...] = ()

    @property
    def source(self) -> Path:
        return FOLDER / f"{self.name}-{self.module.partition('@')[2]}"

    @property
    def program(self) -> Path:
        return self.source / "suite.test"

    def install(self) -> None:
        if self.program.exists():
            return
        download(self.module, self.source)
        env = os.environ | {"CGO_ENABLED": "0"}
        build = ["test", "-c", "-mod=mod", "-vet=off", f"-tags={self.tags}", "-o"]
        output_of(["go", *build, self.program, self.package], self.source, env)

    def tests(self) -> list[str]:
        text = "".join(file.read_text() for file in (self.source / self.package).glob(self.files))
        found = re.findall(r"^func (Test\w+)\(\w+ \*testing\.T\)", text, re.MULTILINE)
        return sorted(test for test in found if test not in self.omitted)

    def run(self, test: str, seconds: int) -> Result:
        """One process for each test, so that a panic fails only that test. Without a PATH, no test
        can start Docker."""
        only = "/".join(f"^{re.escape(part)}$" for part in test.split("/"))
        flags = ["-test.v", f"-test.run={only}", f"-test.timeout={seconds}s", "-test.parallel=4"]
        _, log = run_for(
            seconds + 30,
            [self.program, *flags],
            folder=self.source / self.package,
            env={"PATH": "", **self.env},
        )
        outcomes = dict.fromkeys([test, *re.findall(r"=== RUN +(\S+)", log)], FAIL)
        for outcome, name in re.findall(r"--- (PASS|FAIL|SKIP): (\S+) \(", log):
            outcomes[name] = outcome.lower()
        return Result(outcomes, log)


class NoProxies(BaseHTTPRequestHandler):
    """Without a Toxiproxy server, Sarama's suite starts its own cluster in Docker. This one says
    that the proxies exist and rejects every fault. The brokers listen on the proxies' ports."""

    def respond(self, status: HTTPStatus, body: bytes = b"") -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self) -> None:
        self.respond(HTTPStatus.OK, json.dumps({"name": self.path.rpartition("/")[2]}).encode())

    def do_POST(self) -> None:
        self.respond(HTTPStatus.NO_CONTENT if self.path == "/reset" else HTTPStatus.NOT_IMPLEMENTED)

    def log_message(self, *_: object) -> None:
        pass


class Sarama(GoSuite):
    # These stop brokers with Docker, or inject faults or latency with Toxiproxy.
    NEED_FAULTS = (
        "TestAsyncProducerRemoteBrokerClosed",
        "TestConsumerFetchFollowerFailover",
        "TestFuncAdminListConsumerGroupOffsets",
        "TestFuncAdminNetworkErrorClosesControllerConnection",
        "TestFuncConnectionFailure",
        "TestFuncIdempotentBufferedSequence",
        "TestFuncProducing",
        "TestFuncProducingFlushing",
        "TestFuncProducingGzip",
        "TestFuncProducingIdempotentWithBrokerFailure",
        "TestFuncProducingNoResponse",
        "TestFuncProducingSnappy",
        "TestFuncProducingZstd",
        "TestFuncTxnProduceWithBrokerFailure",
    )

    def run(self, test: str, seconds: int) -> Result:
        with ThreadingHTTPServer(("127.0.0.1", 0), NoProxies) as server:
            threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
            self.env = {**self.env, "TOXIPROXY_ADDR": f"http://127.0.0.1:{server.server_port}"}
            try:
                return super().run(test, seconds)
            finally:
                server.shutdown()


# The layouts follow each library's docker-compose.yml.
SUITES = [
    GoSuite(
        "franz-go",
        "github.com/twmb/franz-go@v1.21.7",
        Layout(),
        package="./pkg/kgo",
        workers=2,
        env={"KGO_TEST_RECORDS": "20000", "KGO_SEEDS": "localhost:9092"},
    ),
    Sarama(
        "sarama",
        "github.com/IBM/sarama@v1.62.0",
        Layout(5, 29091, {"default.replication.factor": "2", "auto.create.topics.enable": "false"}),
        files="functional_*_test.go",
        tags="functional",
        workers=1,
        has_offline_tests=False,
        env={"KAFKA_VERSION": "4.1.2"},
        omitted=Sarama.NEED_FAULTS,
    ),
    GoSuite(
        "kafka-go",
        "github.com/segmentio/kafka-go@v0.4.51",
        Layout(1, settings={"message.max.bytes": "200000000"}),
        env={"KAFKA_VERSION": "4.1.2"},
        # Their reader joins a group while its topic is being created, and gets no partitions. It
        # joins again only if the topic is still missing when its partition watcher starts. They
        # therefore pass or fail by chance, on Kafka too.
        omitted=("TestConsumerGroupWithGroupTopicsSingle", "TestConsumerGroupWithTopic"),
    ),
]
