"""Whatever happens to one file, `serve --data` has every acknowledged record or changes nothing."""

import os
import random
import shutil
import time
from pathlib import Path

import pytest
from confluent_kafka import Consumer, Producer, TopicPartition, admin
from conftest import RefusedError, contents

DATA = ("--data", "data")
CLUSTERS = {
    "one": "brokers: 1",
    "three": "brokers: 3",
    "quorum": "brokers: 3, controllers: 3",
    "disks": "brokers: 2",
}
SETTINGS = {
    "offsets.topic.num.partitions": 1,
    "transaction.state.log.num.partitions": 1,
    "metadata.log.max.record.bytes.between.snapshots": 2000,
}


def create(serve, cluster, stop):
    """Leaves several segments, deleted records, an aborted transaction and a committed offset."""
    settings = SETTINGS | ({"log.dirs": "a,b"} if cluster == "disks" else {})
    copies = {"one": 1, "disks": 2}.get(cluster, 3)
    topic = f"orders: {{replication.factor: {copies}, config: {{segment.ms: 40}}}}"
    Path("cluster.yaml").write_text(
        f"scenario: s\ntitle: S\nclients: {{}}\nexpect: {{}}\n"
        f"cluster: {{{CLUSTERS[cluster]}, config: {settings}, topics: {{{topic}}}}}\n"
    )
    server = serve("cluster.yaml", *DATA)
    for value in ("deleted", "a", "b"):
        server.ask(write="orders", records=[value, value * 3000])
    producer = Producer(server.config | {"transactional.id": "shop"})
    producer.init_transactions(20)
    for end in ("abort", "commit"):
        time.sleep(0.05)
        producer.begin_transaction()
        producer.produce("orders", end)
        producer.flush()
        getattr(producer, f"{end}_transaction")(20)
    client = admin.AdminClient(server.config)
    for done in client.delete_records([TopicPartition("orders", 0, 2)]).values():
        done.result(20)
    consumer = Consumer(server.config | {"group.id": "billing"})
    consumer.commit(offsets=[TopicPartition("orders", 0, 3)], asynchronous=False)
    consumer.close()
    server.ask(write="orders", records=["last"])
    getattr(server, stop)()
    shutil.copytree("data", "intact")


def served(server):
    """A kill may undo DeleteRecords, as in Kafka."""
    values = server.values("orders", **{"isolation.level": "read_committed"})
    offsets = [one["offset"] for one in server.ask(offsets="billing")["offsets"]]
    return [value for value in values if not value.startswith("deleted")], offsets


EXPECTED = (["a", "a" * 3000, "b", "b" * 3000, "commit", "last"], [3])


def damage(path, how, draw):
    """Keeps the file's time, as a failing disk does."""
    if path.is_dir():
        shutil.rmtree(path)
        if how == "empty":
            path.mkdir()
        return "folder"
    before, data = path.stat(), bytearray(path.read_bytes())
    # No checksum covers the first bytes of a batch.
    at = draw.randrange(min(len(data), draw.choice([17, len(data)]))) if data else 0
    if how == "delete":
        path.unlink()
        return "file"
    if how == "flip":
        data[at] ^= draw.choice([1 << draw.randrange(8), 0xFF])
    else:
        del data[at if how == "cut" else 0 :]
    path.write_bytes(data)
    os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))
    return f"byte {at} of {before.st_size}"


def cases():
    for path in sorted(Path("intact").rglob("*")):
        has_bytes = path.is_file() and path.stat().st_size > 0
        for how in ("delete", "empty", "cut", "flip"):
            if how == "delete" or has_bytes or (how == "empty" and path.is_dir()):
                yield path.relative_to("intact"), how


def check_repair(serve, case):
    """It leaves a folder that works, and that needs no further repair."""
    server = serve("cluster.yaml", *DATA, "--repair")
    server.ask(write="orders", records=["more"])
    server.kill()
    server = serve(*DATA)
    assert (server.values("orders")[-1], "brokerscope:" in server.output()) == ("more", False), case
    server.kill()


def check(serve, cluster, stop, count=None):
    create(serve, cluster, stop)
    draw = random.Random(os.environ.get("DAMAGE_SEED", "1"))
    chosen = list(cases())
    assert len(chosen) > 100
    failures = []
    for name, how in draw.sample(chosen, count or len(chosen)):
        shutil.rmtree("data")
        shutil.copytree("intact", "data")
        case = f"{how} {name} ({damage('data' / name, how, draw)})"
        before = contents("data")
        try:
            server = serve(*DATA)
        except RefusedError as refusal:
            # Only a file without a replica can be a reason.
            is_alone = cluster == "one" or (cluster != "quorum" and "controller" in name.parts[0])
            is_right = refusal.code == 2 and (is_alone or name.name == "brokerscope.json")
            if not is_right or contents("data") != before:
                failures.append(f"{case}: {refusal}")
            if "has format" not in str(refusal):
                check_repair(serve, case)
            continue
        if served(server) != EXPECTED:
            failures.append(f"{case}: {str(served(server))[-100:]} after {server.output()}")
        server.ask(write="orders", records=["more"])
        server.kill()
    assert not failures, "\n".join(failures)


@pytest.mark.parametrize("stop", ["end", "kill"])
@pytest.mark.parametrize("cluster", CLUSTERS)
def test_sample_of_damages(serve, cluster, stop):
    check(serve, cluster, stop, 60 if cluster == "one" else 25)


@pytest.mark.parametrize("stop", ["end", "kill"])
@pytest.mark.parametrize("cluster", CLUSTERS)
def test_every_damage(serve, cluster, stop):
    check(serve, cluster, stop)


def fill(serve, *options, stop="end"):
    server = serve(*DATA, *options)
    for number in range(5):
        server.ask(write="orders", records=[f"order {number}"])
    getattr(server, stop)()
    return [f"order {number}" for number in range(5)]


ONE = ("--set", "cluster.brokers=1")
SEGMENT = Path("data/broker-1/orders-0/00000000000000000000.log")
NOTHING_LOST = ("--set", "expect.lost-acked=0")


def refusal(run):
    before = contents("data")
    text = run("serve", "--for", "1ms", *DATA, code=2)
    assert contents("data") == before
    return text


def test_a_controller_that_lags_behind_the_majority_is_no_damage(serve):
    create(serve, "quorum", "end")
    log = Path("data/controller-2/__cluster_metadata-0/00000000000000000000.log")
    data, end = log.read_bytes(), 0
    while end < len(data) // 2:
        end += 12 + int.from_bytes(data[end + 8 : end + 12])
    log.write_bytes(data[:end])
    server = serve(*DATA, *NOTHING_LOST)
    assert served(server) == EXPECTED
    assert "brokerscope:" not in server.output()


@pytest.mark.parametrize("stop", ["end", "kill"])
@pytest.mark.parametrize("cluster", CLUSTERS)
def test_an_intact_folder_starts_without_a_word(serve, cluster, stop):
    create(serve, cluster, stop)
    for _ in range(2):
        server = serve(*DATA, *NOTHING_LOST)
        assert served(server) == EXPECTED
        assert "brokerscope:" not in server.output()
        assert server.end()["checks"]["lost-acked"]["status"] == "held"


@pytest.mark.parametrize("broker", ["broker-1", "broker-2", "broker-3"])
def test_a_missing_broker_is_restored(serve, broker):
    orders = fill(serve, stop="kill")
    intact = SEGMENT.read_bytes()
    shutil.rmtree(f"data/{broker}")
    server = serve(*DATA)
    assert server.values("orders") == orders
    assert f"data/{broker} is missing; restored" in server.output()
    assert [file.read_bytes() for file in Path("data").glob("broker-*/orders-0/*.log")] == [
        intact
    ] * 3


def test_a_short_metadata_log_is_named_and_repaired_from_a_broker(serve, run):
    orders = fill(serve)
    log = Path("data/controller-1/__cluster_metadata-0/00000000000000000000.log")
    os.truncate(log, 200)
    assert str(log) in refusal(run)
    assert serve(*DATA, "--repair").values("orders") == orders


def test_a_short_segment_needs_repair_which_keeps_the_damaged_file(serve, run):
    orders = fill(serve, *ONE)
    os.truncate(SEGMENT, 100)
    text = refusal(run)
    assert str(SEGMENT) in text
    assert "offsets 1 to 4" in text
    server = serve(*DATA, "--repair", *NOTHING_LOST)
    assert server.values("orders") == orders[:1]
    assert "offsets 1 to 4" in server.output()
    assert server.end()["verdict"] == "inconclusive"
    assert [file.stat().st_size for file in Path("data/damaged").rglob("*.log")] == [100]
    assert serve(*DATA).values("orders") == orders[:1]


def test_a_torn_tail_after_a_kill_is_truncated(serve):
    orders = fill(serve, *ONE, stop="kill")
    SEGMENT.write_bytes(SEGMENT.read_bytes() + SEGMENT.read_bytes()[:70])
    server = serve(*DATA, *NOTHING_LOST)
    assert server.values("orders") == orders
    assert "incomplete batch; truncated it at offset 5" in server.output()
    assert server.end()["verdict"] == "as-expected"


def test_a_torn_tail_that_was_acknowledged_needs_repair(serve, run):
    orders = fill(serve, *ONE, stop="kill")
    os.truncate(SEGMENT, SEGMENT.stat().st_size - 3)
    torn = SEGMENT.read_bytes()
    assert "offsets 4 to 4" in refusal(run)
    server = serve(*DATA, "--repair", *NOTHING_LOST)
    assert server.values("orders") == orders[:4]
    assert server.end()["verdict"] == "inconclusive"
    assert [file.read_bytes() for file in Path("data/damaged").rglob("*.log")] == [torn]


@pytest.mark.parametrize("size", [0, 75, 100])
def test_more_than_the_last_batch_is_no_torn_tail(serve, run, size):
    fill(serve, *ONE, stop="kill")
    os.truncate(SEGMENT, size)
    assert str(SEGMENT) in refusal(run)


@pytest.mark.parametrize("segment", [0, 1, -1])
def test_a_wrong_offset_is_no_gap_of_compaction(serve, run, segment):
    create(serve, "one", "end")
    file = sorted(SEGMENT.parent.glob("*.log"))[segment]
    file.write_bytes(b"\1" + file.read_bytes()[1:])
    assert f"{file} is damaged at byte 0" in refusal(run)


def test_no_kill_looks_like_damage(serve):
    """Retention, compaction, transactions and topics that come and go leave many states."""
    quick = {
        "log.cleaner.backoff.ms": 10,
        "log.retention.check.interval.ms": 10,
        "log.initial.task.delay.ms": 0,
        "log.flush.offset.checkpoint.interval.ms": 50,
        "transaction.state.log.num.partitions": 1,
    }
    topics = {
        "table": {"cleanup.policy": "compact", "min.cleanable.dirty.ratio": 0.01},
        "recent": {"retention.bytes": 2000},
    }
    declared = {name: {"config": own | {"segment.ms": 5}} for name, own in topics.items()}
    options = [f"--override={name}={value}" for name, value in quick.items()]
    server = serve(*DATA, *options, "--set", f"cluster.topics={declared}")
    for seed in range(int(os.environ.get("DAMAGE_KILLS", "10"))):
        draw = random.Random(seed)
        client = admin.AdminClient(server.config)
        producer = Producer(server.config | {"transactional.id": "shop", "linger.ms": 0})
        producer.init_transactions(20)
        for number in range(draw.randrange(1, 40)):
            producer.begin_transaction()
            for topic in topics:
                producer.produce(topic, f"{number}", f"{draw.randrange(3)}")
            producer.flush()
            draw.choice([producer.commit_transaction, producer.abort_transaction])(20)
            if draw.random() < 0.5:
                client.create_topics([admin.NewTopic("brief")])
            else:
                client.delete_topics(["brief"])
        server.kill()
        server = serve(*DATA)
        assert "brokerscope:" not in server.output(), seed


def test_without_the_record_of_acknowledgments_the_replicas_decide(serve):
    orders = fill(serve, stop="kill")
    Path("data/acknowledged-offsets").unlink()
    os.truncate(SEGMENT, 75)
    server = serve(*DATA, *NOTHING_LOST)
    assert server.values("orders") == orders
    assert server.end()["verdict"] == "inconclusive"


def test_without_it_a_missing_segment_does_not_pass_for_retention(serve):
    create(serve, "three", "kill")
    Path("data/acknowledged-offsets").unlink()
    SEGMENT.unlink()
    server = serve(*DATA)
    assert served(server) == EXPECTED
    assert "restored the replica from" in server.output()


def test_a_lost_description_is_repaired_with_the_first_options(serve, run):
    orders = fill(serve, *ONE)
    Path("data/brokerscope.json").unlink()
    assert "add --repair" in refusal(run)
    assert "it has the nodes" in run("serve", *DATA, "--repair", code=2)
    assert serve(*DATA, *ONE, "--repair").values("orders") == orders


def test_a_topic_that_was_deleted_and_created_again_is_no_damage(serve):
    fill(serve)
    server = serve(*DATA)
    server.ask(do={"delete-topic": "orders"})
    server.ask(wait={"log.deleted": {}}, nth=3, since="start")
    server.ask(write="orders", records=["new"])
    server.kill()
    for _ in range(2):
        server = serve(*DATA)
        assert (server.values("orders"), "brokerscope:" in server.output()) == (["new"], False)
        server.kill()
