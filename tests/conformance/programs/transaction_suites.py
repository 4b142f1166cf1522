"""Applications that use transactions: Kafka Streams under failures, Spring, and Kafka's tool."""

from __future__ import annotations

import re
import subprocess
import threading
import time
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from .java_suites import JavaSuite, Shell, UnexpectedOutputError
from .suite import HERE, Layout, Suite

LINES = 2400
WORDS = ("red", "green", "blue")
READ_COMMITTED = "--from-beginning --isolation-level read_committed"


class Background:
    """A program whose output a test waits for."""

    def __init__(self, sh: Shell, process: subprocess.Popen[str]) -> None:
        self.sh, self.process = sh, process

    def await_line(self, pattern: str) -> None:
        for line in self.process.stdout or ():
            self.sh.log += line
            if re.search(pattern, line):
                return
        raise UnexpectedOutputError(f"the program ended without printing {pattern}")


@contextmanager
def running(sh: Shell, source: str, words: str) -> Iterator[Background]:
    """Kills the program at the end of the block, or at the test's deadline."""
    command = ["/usr/bin/setpriv", "--pdeathsig", "KILL", *sh.command(HERE / source, words)]
    with subprocess.Popen(
        command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    ) as process:
        timer = threading.Timer(sh.deadline - time.monotonic(), process.kill)
        timer.start()
        try:
            yield Background(sh, process)
        finally:
            timer.cancel()
            process.kill()


def word_count_with_kills(sh: Shell) -> None:
    """Every count from 1 up must be committed exactly once for each word."""
    cluster = sh.cluster
    if cluster is None:
        raise UnexpectedOutputError("there is no cluster")
    for topic in ("lines", "counts"):
        sh.tool(f"topics --create --topic NAME-{topic} --replica-assignment 1:2:3")
    sh.tool("console-producer --topic NAME-lines", stdin=f"{' '.join(WORDS)}\n" * LINES)
    with running(sh, "WordCount.java", "SERVER NAME FOLDER") as application:
        application.await_line("^counted 1500$")
    with running(sh, "WordCount.java", "SERVER NAME FOLDER") as application:
        application.await_line("^counted 2100$")
        listed = re.findall(rf"^{sh.name}\S+\s+(\d)", sh.tool("transactions list"), re.MULTILINE)
        coordinator = int(listed[-1])
        leader_of_input = 2 if coordinator == 1 else 1
        for broker, progress in ((coordinator, 4500), (leader_of_input, LINES * len(WORDS))):
            cluster.kill_broker(broker)
            time.sleep(5)
            cluster.start_broker(broker)
            application.await_line(f"^counted {progress}$")
        output = sh.tool(
            f"console-consumer --topic NAME-counts {READ_COMMITTED} --property print.key=true"
            f" --max-messages {LINES * len(WORDS)} --timeout-ms 60000"
        )
    counts = defaultdict(list)
    for word, count in re.findall(r"^([a-z]+)\t(\d+)$", output, re.MULTILINE):
        counts[word].append(int(count))
    if counts != {word: list(range(1, LINES + 1)) for word in WORDS}:
        raise UnexpectedOutputError("a count is missing or was committed twice")


def spring(sh: Shell) -> None:
    for topic in ("orders", "invoices"):
        sh.tool(f"topics --create --topic NAME-{topic} --replica-assignment 1:2:3")
    sh.java(HERE / "SpringTransactions.java", "SERVER NAME", r"^invoices: \[a, b, c\]$")
    sh.tool(
        "console-consumer --topic NAME-invoices --from-beginning --max-messages 4",
        r"^a\nb\nb\nc$",
    )


def abort_open_transaction(sh: Shell) -> None:
    sh.tool("topics --create --topic NAME --replica-assignment 1:2:3")
    with running(sh, "OpenTransaction.java", "SERVER NAME") as producer:
        producer.await_line("^open$")
    sh.tool("transactions list", r"^NAME\s+\d\s+\d+\s+Ongoing")
    sh.tool("transactions describe --transactional-id NAME", r"Ongoing.*NAME-0")
    sh.tool("transactions describe-producers --topic NAME --partition 0", r"\s0\s*$")
    sh.tool("transactions find-hanging --topic NAME --max-transaction-timeout 0", "^Topic")
    sh.tool("console-producer --topic NAME", stdin="behind\n")
    sh.tool("transactions abort --topic NAME --partition 0 --start-offset 0")
    sh.tool(f"console-consumer --topic NAME {READ_COMMITTED} --max-messages 1", "^behind$")
    sh.tool("transactions forceTerminateTransaction --transactionalId NAME")
    sh.tool("transactions list", r"^NAME\s+\d\s+\d+\s+Empty")


class TransactionSuite(JavaSuite):
    workers = 1  # one of its tests kills brokers
    layout = Layout(
        settings={
            "min.insync.replicas": "2",
            "transaction.state.log.min.isr": "2",
            "broker.session.timeout.ms": "4000",
            "broker.heartbeat.interval.ms": "500",
        }
    )


SUITES: Sequence[Suite] = (
    TransactionSuite("transactions", spring, abort_open_transaction, word_count_with_kills),
)
