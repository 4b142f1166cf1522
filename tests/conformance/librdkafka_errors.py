"""librdkafka_errors.py BROKERSCOPE: compares `librdkafka-2.0` with the installed library.

In each case, a producer runs four transactions and gets one error. The real one runs against
`serve`. Both must commit, abort and exit in the same transactions."""

from __future__ import annotations

import ctypes
import json
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from ctypes import c_size_t, c_void_p
from functools import partial
from pathlib import Path
from typing import Any

from outcomes.scenarios import Program
from rig.clusters import Brokerscope

TRANSACTIONS = 4
TIMEOUT_MS = 60000
COPY = 2  # RD_KAFKA_MSG_F_COPY
ERRORS = (
    *("UNKNOWN_SERVER_ERROR", "UNKNOWN_TOPIC_OR_PARTITION", "REQUEST_TIMED_OUT"),
    *("COORDINATOR_LOAD_IN_PROGRESS", "INVALID_PRODUCER_EPOCH", "INVALID_TXN_STATE"),
    *("INVALID_PRODUCER_ID_MAPPING", "UNKNOWN_PRODUCER_ID", "CLUSTER_AUTHORIZATION_FAILED"),
)
OWN_ERRORS = {
    "InitProducerId": ("INVALID_TRANSACTION_TIMEOUT",),
    "AddPartitionsToTxn": ("PRODUCER_FENCED",),
    "Produce": (
        *("CORRUPT_MESSAGE", "INVALID_RECORD", "NOT_ENOUGH_REPLICAS"),
        "OUT_OF_ORDER_SEQUENCE_NUMBER",
    ),
    "AddOffsetsToTxn": ("GROUP_AUTHORIZATION_FAILED",),
    "TxnOffsetCommit": ("ILLEGAL_GENERATION",),
    "EndTxn": ("PRODUCER_FENCED",),
    "abort": (),  # an EndTxn too
}
Case = tuple[str, str]
CASES = [(step, error) for step, own in OWN_ERRORS.items() for error in (*ERRORS, *own)]
LIBRARY = ctypes.CDLL("librdkafka.so.1")


def call(name: str, *arguments: Any) -> c_void_p:
    """For the functions that return a pointer, or whose result does not matter."""
    function = LIBRARY[f"rd_kafka_{name}"]
    function.restype = c_void_p
    return c_void_p(function(*(a.encode() if isinstance(a, str) else a for a in arguments)))


class Offset(ctypes.Structure):
    """The start of rd_kafka_topic_partition_t."""

    _fields_ = (("topic", c_void_p), ("partition", ctypes.c_int32), ("offset", ctypes.c_int64))


def name_of(case: Case) -> str:
    return f"case{CASES.index(case)}"


def fault_of(case: Case) -> dict[str, Any]:
    """It hits the second transaction, when the leader already knows the producer."""
    step, error = case
    request = {"from": name_of(case), "api": step.replace("abort", "EndTxn"), "kind": "request"}
    nth = 1 if step == "InitProducerId" else 2
    return {"when": {"message.sent": request, "nth": nth}, "do": {"answer": error}}


def scenario(clients: dict[str, Any], cases: list[Case]) -> dict[str, Any]:
    config = {"transaction.state.log.num.partitions": 1, "offsets.topic.num.partitions": 1}
    return {
        "scenario": "librdkafka-errors",
        "title": "One error in a transaction",
        "cluster": {"brokers": 1, "config": config, "topics": {"in": {}, "out": {}}},
        "clients": clients,
        "faults": [fault_of(case) for case in cases],
        "expect": {},
    }


def simulated(program: Program, case: Case) -> list[str]:
    name = name_of(case)
    process = {"emit": "out", "commit": "in-transaction", "on.abort": "continue"}
    clients = {
        "shop": {"send": {"topic": "in", "count": TRANSACTIONS, "start": "9s", "every": "3s"}},
        name: {
            "profile": "librdkafka-2.0",
            "consumer": {"group.id": name, "auto.offset.reset": "earliest"},
            "producer": {"transactional.id": name},
            "subscribe": "in",
            "process": {**process, "abort": [2]} if case[0] == "abort" else process,
        },
    }
    kinds = ("--kind=txn.ended", "--kind=application.stopped")
    lines = program.run("trace", "-", *kinds, document=scenario(clients, [case])).splitlines()
    words = {True: "commit", False: "abort", None: "exit"}
    return [words[json.loads(line).get("commit")] for line in lines]


def transact(producer: c_void_p, topic: c_void_p, group: str, aborts: bool) -> str:
    def succeeds(name: str, *arguments: Any) -> bool:
        while error := call(name, producer, *arguments, TIMEOUT_MS):
            must_abort = LIBRARY.rd_kafka_error_txn_requires_abort(error)
            if not must_abort or name != "abort_transaction":
                return False
        return True

    if call("begin_transaction", producer):
        return "exit"
    call("produce", topic, 0, COPY, group, c_size_t(len(group)), None, c_size_t(0), None)
    call("flush", producer, TIMEOUT_MS)
    offsets = call("topic_partition_list_new", 1)
    Offset.from_address(call("topic_partition_list_add", offsets, "in", 0).value or 0).offset = 0
    member = call("consumer_group_metadata_new", group)
    is_sound = not aborts and succeeds("send_offsets_to_transaction", offsets, member)
    if is_sound and succeeds("commit_transaction"):
        return "commit"
    return "abort" if succeeds("abort_transaction") else "exit"


def real(port: int, case: Case) -> list[str]:
    name, config = name_of(case), call("conf_new")
    settings = {"bootstrap.servers": f"127.0.0.1:{port}", "client.id": name}
    for key, value in {**settings, "transactional.id": name}.items():
        call("conf_set", config, key, value, None, c_size_t(0))
    call("conf_set_log_cb", config, None)
    producer = call("new", 0, config, None, c_size_t(0))
    topic = call("topic_new", producer, "out", None)
    ends = ["exit"] if call("init_transactions", producer, TIMEOUT_MS) else []
    while len(ends) < TRANSACTIONS and "exit" not in ends:
        ends.append(transact(producer, topic, name, case[0] == "abort" and len(ends) == 1))
    call("topic_destroy", topic)
    call("destroy", producer)
    return ends


def main() -> int:
    program = Program(Path(sys.argv[1]))
    clients = {name_of(case): {"profile": "outside"} for case in CASES}
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(16) as pool:
        file = Path(folder) / "served.yaml"
        file.write_text(json.dumps(scenario(clients, CASES)))
        with Brokerscope(program.path, {}, [file]) as cluster:
            results = list(pool.map(partial(real, cluster.ports[1]), CASES))
    agreed = 0
    for case, ends in zip(CASES, results, strict=True):
        if (here := simulated(program, case)) == ends:
            agreed += 1
        else:
            print(*case, "\n  librdkafka: ", *ends, "\n  Brokerscope:", *here)
    version = ctypes.string_at(call("version_str")).decode()
    print(f"{agreed} of {len(CASES)} cases agree with librdkafka {version}")
    return int(agreed < len(CASES))


if __name__ == "__main__":
    sys.exit(main())
