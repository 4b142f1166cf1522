"""What every client must be able to do, in fair weather and in foul. Whatever a program saw is held
against what the server says of it."""

from __future__ import annotations

import re
import struct
import time
from collections import Counter
from collections.abc import Callable, Iterable
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Any

from peer import Peer, Read, wait_until
from server import Server

TOPIC = "jobs"
PARTITIONS = 4
LONG_AGO = 1_700_000_000_000


class Stage:
    """A server, and programs that come to it."""

    def __init__(self, server: Server, command: list[str], folder: Path) -> None:
        self.server = server
        self._command = command
        self._folder = folder
        self._all: list[Peer] = []

    def peer(self, name: str) -> Peer:
        peer = Peer(self._command, self.server.bootstrap, name, self._folder / f"{name}.txt")
        self._all.append(peer)
        return peer

    def clear(self) -> None:
        for peer in self._all:
            peer.kill()


# --- Weather: what goes wrong meanwhile.

def fair(server: Server) -> None:
    pass


def lost_answers(server: Server) -> None:
    """The second answer to each request of a client is lost, with its connection."""
    for api in ("Metadata", "FindCoordinator", "Produce", "Fetch", "JoinGroup", "SyncGroup",
                "Heartbeat", "OffsetFetch", "OffsetCommit", "ListOffsets", "InitProducerId"):
        answer = {"api": api, "kind": "response", "to": "clients"}
        server.ask(when={"message.sent": answer, "nth": 2}, do="lose")


def crashes(server: Server) -> None:
    """Whoever leads the first partition dies while it is written."""
    asked = {"api": "Produce", "kind": "request", "from": "clients"}
    server.ask(when={"message.delivered": asked, "nth": 2}, do={"crash": "leader(jobs/0)"},
               **{"for": "1s"})


def moves(server: Server) -> None:
    """Leaders move as clients ask them, and then more and more rarely: however slow a client or this
    machine is, who tries again gets through."""
    for api, partition, nth in (("Produce", "jobs/0", [2, 5, 9, 14, 20, 30]),
                                ("Fetch", "jobs/1", [5, 15, 40, 80, 160])):
        asked = {"api": api, "kind": "request", "from": "clients"}
        server.ask(when={"message.delivered": asked, "nth": nth},
                   do={"elect": {"partition": partition, "leader": f"follower({partition})"}})


WEATHERS: dict[str, Callable[[Server], None]] = {
    "fair": fair, "lost answers": lost_answers, "crashes": crashes, "moves": moves}


# --- Records.

def text_record(partition: int, number: int, value: str) -> str:
    headers = f"n={str(number).encode().hex()},from={b'tests'.hex()}"
    return (f"{partition}:{LONG_AGO + 1000 * number}:{f'key {number}'.encode().hex()}"
            f":{value.encode().hex()}:{headers}")


def records_for(peer: Peer, codec: str) -> list[str]:
    """In every partition a long text and, where a client tells them apart, all kinds of nothing. No
    two are alike."""
    made = []
    mark = codec.encode().hex()
    for partition in range(PARTITIONS):
        made.append(text_record(partition, partition, f"{codec} " + "grüße, 你好 " * 40))
        at = f"{partition}:{LONG_AGO + 5000}"
        if peer.can("empty"):
            made += [f"{at}:-:00ff80{mark}:", f"{at}:{mark}:-:", f"{at}:::empty=,codec={mark}"]
        if peer.can("null-header"):
            made.append(f"{at}:::none=-,codec={mark}")
    return made


def without_time(record: str) -> str:
    partition, _, rest = record.split(":", 2)
    return f"{partition}:{rest}"


def must_be_same(what: str, found: Iterable[Any], wanted: Iterable[Any], *,
                 again: bool = False) -> None:
    """`again`: some of it may come more than once."""
    there, due = Counter(found), Counter(wanted)
    missing = due - there
    surplus = there - due
    if again:
        surplus = Counter({one: n for one, n in surplus.items() if one not in due})
    if missing or surplus:
        raise AssertionError(f"{what}: {missing.total()} missing, such as"
                             f" {str(list(missing))[:300]}, {surplus.total()} too much, such as"
                             f" {str(list(surplus))[:300]}")


def must_be_read(server: Server, reads: Callable[[], list[Read]], topic: str) -> None:
    """What programs read is what lies in the topic, once second copies have come, too."""
    def text(content: str) -> str | None:
        return None if content == "-" else bytes.fromhex(content).decode("utf-8", "replace")

    def is_all_read() -> bool:
        seen = set()
        for read in reads():
            partition, timestamp, key, value, _ = read.record.split(":")
            seen.add((int(partition), read.offset, int(timestamp), text(key), text(value)))
        there = {(one["partition"], one["offset"], one["timestamp"], one["key"], one["value"])
                 for one in server.records(topic)}
        if {one[:2] for one in seen} != {one[:2] for one in there}:
            return False
        must_be_same(f"what was read of {topic}", seen, there)
        return True

    wait_until(f"the offsets that were read are those of {topic}", is_all_read)


# --- Stories.

def make_topic(server: Server, peer: Peer, topic: str, partitions: int) -> None:
    if peer.can("create"):
        peer.ask("create", topic, partitions)
    else:
        made = {"topic": topic, "partitions": partitions, "replication.factor": 3}
        server.ask(do={"create-topic": made})
    wait_until("the topic is listed", lambda: topic in peer.ask("topics")["topics"])


def everyday(stage: Stage, weather: str) -> None:
    """A topic is made, written in every codec, read by a group of two that becomes one, committed,
    resumed, searched by time, deleted."""
    server = stage.server
    is_fair = weather == "fair"
    first, second = stage.peer("first"), stage.peer("second")
    make_topic(server, first, TOPIC, PARTITIONS)
    first.ask("join", "workers", TOPIC)
    wait_until("one reads all", lambda: len(first.assigned) == PARTITIONS)
    WEATHERS[weather](server)  # the group has a name by now, which may stand in a fault
    # kafkajs does not try again while it connects, nor @platformatic/kafka at a second new leader.
    ask = Peer.ask if is_fair else patiently
    ask(second, "join", "workers", TOPIC)
    wait_until("two share it", lambda: len(first.assigned) == len(second.assigned) == 2)
    time.sleep(0.3)  # a fetch of before may still bring what has another reader by now

    writer = second
    sent = []
    for codec in writer.about["codecs"]:
        records = records_for(writer, codec)
        how = codec + ("+idempotent" if codec != "none" and writer.can("idempotence") else "")
        answer = ask(writer, "send", TOPIC, how, *records)["sent"]
        if any(offset < -1 for offset in answer):
            raise AssertionError(f"{codec}: some records were refused: {answer}")
        sent += records

    def all_read() -> list[Read]:
        return first.reads + second.reads

    def shown(records: Iterable[str]) -> list[str]:
        return [one if writer.can("timestamp") else without_time(one) for one in records]

    wait_until(f"{len(sent)} records are read",
               lambda: set(shown(sent)) <= set(shown(one.record for one in all_read())))
    must_be_same("what came back", shown(one.record for one in all_read()), shown(sent),
                 again=not is_fair)
    must_be_read(server, all_read, TOPIC)

    by_time(first, all_read())
    if not is_fair:  # a commit may fail where a group has just changed: that is for the client
        first.kill()
        second.kill()
        return
    first.ask("commit")
    second.ask("commit")
    second.ask("leave")
    wait_until("one has it all again", lambda: len(first.assigned) == PARTITIONS)
    resume(stage, first)
    if first.can("create"):
        first.ask("delete", TOPIC)
        wait_until("the topic is gone", lambda: TOPIC not in first.ask("topics")["topics"])
    first.end()


def patiently(peer: Peer, *words: Any) -> dict[str, Any]:
    """Asks again where a client leaves it to its user."""
    for _ in range(9):
        try:
            return peer.ask(*words)
        except RuntimeError:
            time.sleep(0.2)
    return peer.ask(*words)


def by_time(peer: Peer, reads: list[Read]) -> None:
    """The first record that is not older than a moment, in a log whose times go to and fro."""
    log = sorted((one.offset, int(one.record.split(":")[1])) for one in set(reads)
                 if one.partition == 1)
    for moment in (LONG_AGO, log[0][1], max(at for _, at in log)):
        due = next(offset for offset, at in log if at >= moment)
        found = patiently(peer, "offset", TOPIC, 1, moment)["offset"]
        if found != due:
            raise AssertionError(f"the first of {moment} is {due}, not {found}")


def resume(stage: Stage, peer: Peer) -> None:
    """What was committed does not come again, and all else does."""
    peer.ask("leave")
    more = [text_record(partition, 100, "more") for partition in range(PARTITIONS)]
    peer.ask("send", TOPIC, "none", *more)
    peer.reads.clear()
    peer.ask("join", "workers", TOPIC)
    wait_until("it reads on", lambda: len(peer.reads) >= len(more))
    must_be_same("what came after the commit", (without_time(one.record) for one in peer.reads),
                 map(without_time, more))
    peer.ask("leave")


def done_twice(stage: Stage) -> bool:
    """Billing works through five orders and dies before it commits: they come once more. Was each
    life's share fetched once?"""
    shop, billing = stage.peer("shop"), stage.peer("billing")
    make_topic(stage.server, shop, "orders", 1)
    orders = [text_record(0, number, f"order {number}") for number in range(1, 6)]
    shop.ask("send", "orders", "none", *orders)
    billing.ask("join", "billing", "orders")
    wait_until("billing has five orders", lambda: len(billing.reads) == 5)
    billing.kill()
    again = stage.peer("billing")
    again.ask("join", "billing", "orders")
    wait_until("they come again", lambda: len(again.reads) == 5)
    must_be_same("the orders", again.reads, billing.reads)
    again.ask("commit")
    again.ask("leave")
    again.end()
    shop.end()
    return again.can("once")


def found_by(report: dict[str, Any], check: str) -> int:
    return next(int(one["found"]) for one in report["checks"] if one["name"] == check)


def must_be_sound(report: dict[str, Any]) -> None:
    """Nobody lost a record, and no rule of the cluster was broken."""
    broken = [one["name"] for one in report["invariants"] if one["broken"]]
    broken += [one["name"] for one in report["checks"] if not one["holds"]]
    if broken:
        raise AssertionError(f"the server finds {broken}: verdict {report['verdict']}")


def lost_answer(stage: Stage, *, idempotent: bool) -> None:
    """The broker writes the third of five orders, and its answer is lost. A client that sends it
    again writes it again, unless the broker knows it by its number."""
    server = stage.server
    shop = stage.peer("shop")
    if idempotent and not shop.can("idempotence"):
        return
    make_topic(server, shop, "orders", 1)  # from now on its name may stand in a fault
    answer = {"api": "Produce", "kind": "response", "to": "shop"}
    server.ask(when={"message.sent": answer, "nth": 3}, do="lose")
    orders = [text_record(0, number, f"order {number}") for number in range(1, 6)]
    sent = shop.ask("send", "orders", "none+singly" + "+idempotent" * idempotent, *orders)["sent"]
    if any(offset < -1 for offset in sent):
        raise AssertionError(f"the shop was told of a failure: {sent}")
    values = [one["value"] for one in server.records("orders")]
    must_be_same("the orders", values, [f"order {n}" for n in range(1, 6)], again=True)
    shop.end()

    report = server.end()
    must_be_sound(report)
    due = 0 if idempotent else 1
    found = found_by(report, "dup-log")
    if len(values) != 5 + due or found != due:
        raise AssertionError(f"{len(values)} orders, and the server finds {found} duplicates")


def in_weather(weather: str, stage: Stage) -> None:
    everyday(stage, weather)
    report = stage.server.end()
    must_be_sound(report)
    struck = [one for one in report["faults"] if one["action"] != "create-topic" and one["touched"]]
    if weather != "fair" and not struck:
        raise AssertionError(f"the weather has stayed fair: {report['faults']}")


def must_be_dated(server: Server) -> None:
    """Log lines and packets of a recording can be laid beside what the program has logged itself."""
    logged = re.findall(r"\[(\d{4}-[^,]*),\d{3}\]", server.of_recording("explain", "--full").decode())
    times = [datetime.fromisoformat(f"{one}+00:00").timestamp() for one in logged]
    times += struct.unpack_from(">I", server.of_recording("export", "--to", "pcap"), 24)
    if len(times) < 2 or any(abs(one - time.time()) > 600 for one in times):
        raise AssertionError(f"it is {time.time()}, and the recording is of {times}")


def crashed_billing(stage: Stage) -> None:
    is_exact = done_twice(stage)
    report = stage.server.end()
    must_be_sound(report)
    found = found_by(report, "dup-delivery")
    if found < 5 or (is_exact and found != 5):
        raise AssertionError(f"the server finds {found} deliveries that came twice, not 5")
    must_be_dated(stage.server)


def transactions(stage: Stage) -> None:
    """Each producer fences the previous one. The consumer gets only the committed records."""
    shop = stage.peer("shop")
    if not shop.about.get("transacts"):
        return
    make_topic(stage.server, shop, "orders", 1)
    ends = ("commit", "abort", "never", "commit")
    orders = [text_record(0, number, end) for number, end in enumerate(ends)]
    for end, order in zip(ends, orders, strict=True):
        shop.ask("transact", "orders", end, order)
    billing = stage.peer("billing")
    billing.ask("join", "billing", "orders")
    wait_until("the last order is read", lambda: orders[3] in (one.record for one in billing.reads))
    must_be_same("the orders", (one.record for one in billing.reads), [orders[0], orders[3]])
    billing.ask("leave")
    report = stage.server.end()
    must_be_sound(report)
    if wrong := [name for name in ("aborted-read", "lost-acked") if found_by(report, name)]:
        raise AssertionError(f"the server finds {wrong}")


STORIES: dict[str, Callable[[Stage], None]] = {
    "lost-answer": partial(lost_answer, idempotent=False),
    "lost-answer-idempotent": partial(lost_answer, idempotent=True),
    "crashed-billing": crashed_billing,
    "transactions": transactions,
    **{name.replace(" ", "-"): partial(in_weather, name) for name in WEATHERS},
}
