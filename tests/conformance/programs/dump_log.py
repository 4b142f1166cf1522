"""Kafka's `kafka-dump-log.sh` on the files of a simulated broker that has run transactions."""

from __future__ import annotations

import re
import tempfile
from pathlib import Path

from .java_suites import JAVA
from .suite import ROOT, output_of

NAME = "dump-log"
SCENARIO = ROOT / "scenarios/transactions/eos-side-effect.yaml"  # it aborts one and commits one
SEGMENT = "00000000000000000000"
EXPECTED = (
    (f"invoices-0/{SEGMENT}.txnindex", "producerId: 0 firstOffset: 0 lastOffset: 3 "),
    (f"invoices-0/{SEGMENT}.log --print-data-log", "endTxnMarker: ABORT.*endTxnMarker: COMMIT"),
    (
        f"__transaction_state-0/{SEGMENT}.log --transaction-log-decoder",
        '"billing-tx".*"transactionStatus":5.*"transactionStatus":4',
    ),
    (f"__consumer_offsets-0/{SEGMENT}.log --offsets-decoder", '"offset":5.*endTxnMarker: COMMIT'),
)


def check(brokerscope: Path, jars: Path) -> list[str]:
    tool = [*JAVA, "-cp", f"{jars.resolve()}/*", "kafka.tools.DumpLogSegments", "--files"]
    problems = []
    with tempfile.TemporaryDirectory() as folder:
        disk = ["disk", str(SCENARIO), "--node", "broker-1", "--at", "60s", "--out", folder]
        output_of([brokerscope.resolve(), *disk])
        for words, pattern in EXPECTED:
            output = output_of([*tool, *words.split()], Path(folder))
            if not re.search(pattern, output, re.DOTALL) or "isvalid: false" in output:
                problems.append(f"{NAME}: {words} does not print {pattern}:\n{output}")
    print(f"{NAME}: Kafka's tool reads {len(EXPECTED) - len(problems)} of {len(EXPECTED)} files")
    return problems
