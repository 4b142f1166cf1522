"""`serve --data` keeps what it has acknowledged, and changes no folder that is not its own."""

import random
import resource
import shutil
import subprocess
import time
from pathlib import Path

import pytest
from confluent_kafka import Consumer, Producer, TopicPartition, admin
from conftest import ROOT, contents

DATA = ("--data", "data")
COMMITTED = {"isolation.level": "read_committed"}


@pytest.mark.parametrize("stop", ["end", "kill"])
@pytest.mark.parametrize(
    "cluster",
    ["brokers=3", "brokers=1", "controllers=3", 'config."log.dirs"="a,b"', 'version="3.9"'],
)
def test_topics_offsets_and_transactions_survive(serve, stop, cluster):
    options = (*DATA, "--set", f"cluster.{cluster}")
    server = serve(*options)
    server.ask(write="orders", records=["plain"])
    producer = Producer(server.config | {"transactional.id": "shop"})
    producer.init_transactions(20)
    for end in ("commit", "abort", "open"):
        producer.begin_transaction()
        producer.produce("orders", end)
        producer.flush()
        if end != "open":
            getattr(producer, f"{end}_transaction")(20)
    consumer = Consumer(server.config | {"group.id": "billing"})
    consumer.commit(offsets=[TopicPartition("orders", 0, 1)], asynchronous=False)
    consumer.close()
    getattr(server, stop)()
    assert list(Path("data/broker-1").glob("**/orders-0/00000000000000000000.log"))

    server = serve(*DATA)
    assert server.values("orders") == ["plain", "commit", "abort", "open"]
    assert [one["offset"] for one in server.ask(offsets="billing")["offsets"]] == [1]
    server.ask(write="orders", records=["later"])
    server.ask(write="invoices", records=["new"])
    assert server.values("orders", **COMMITTED) == ["plain", "commit"]
    Producer(server.config | {"transactional.id": "shop"}).init_transactions(20)
    assert server.values("orders", **COMMITTED) == ["plain", "commit", "later"]
    assert server.values("invoices") == ["new"]
    assert server.end()["verdict"] == "as-expected"


def send_until(server, is_over, acks="all"):
    """Returns the values that were acknowledged before the server was killed."""
    acked = set()
    producer = Producer(server.config | {"acks": acks, "linger.ms": 0})
    producer.list_topics("orders", 10)

    def on_delivery(error, message):
        if not error:
            acked.add(message.value().decode())

    while not is_over(acked):
        if len(producer) < 50:
            value = f"{time.time_ns()}".ljust(500)
            producer.produce("orders", value, value[:20], on_delivery=on_delivery)
        producer.poll(0)
    server.kill()
    producer.flush(0.05)
    producer.purge()
    return acked


def test_no_kill_loses_an_acknowledged_record(serve):
    topic = "cluster.topics={orders: {partitions: 3, config: {segment.bytes: 1048576}}}"
    # Replication takes long enough for a kill to come in between.
    options = (*DATA, "--set", topic, "--set", "cluster.network.latency=500us")
    acked = set()
    for seed in range(100):
        draw = random.Random(seed)
        count, acks = draw.randrange(1, 1500), draw.choice(["all", "1"])
        acked |= send_until(serve(*options), lambda done, count=count: len(done) > count, acks)
    assert len(acked - set(serve(*options).values("orders"))) == 0


@pytest.mark.parametrize("fault", ["crash", "power-loss", "wipe"])
def test_a_simulated_fault_reaches_the_files(serve, fault):
    server = serve(*DATA)
    server.ask(write="orders", records=["a"])
    server.end()
    server = serve(*DATA, "--speed", "20")
    server.ask(write="orders", records=["b"])
    action = {"power-loss": {"node": "broker-1", "keep": "none"}}
    server.ask(do=action if fault == "power-loss" else {"crash": "broker-1"}, **{"for": "20s"})
    if fault == "wipe":
        server.ask(do={"wipe": "broker-1"})
    sizes = [file.stat().st_size for file in Path("data/broker-1").glob("orders-0/*.log")]
    assert sizes == {"crash": [138], "power-loss": [69], "wipe": []}[fault]
    server.ask(wait={"isr.expanded": {}}, within="60s", since="start")
    assert server.end()["checks"]["lost-acked"]["status"] == "held"
    server = serve(*DATA)
    server.ask(write="orders", records=["c"])
    assert server.values("orders") == ["a", "b", "c"]
    first, second, third = (file.read_bytes() for file in Path("data").glob("*/orders-0/*.log"))
    assert first == second == third


def test_a_failed_write_stops_the_server(serve):
    server = serve(*DATA)
    resource.prlimit(server.process.pid, resource.RLIMIT_FSIZE, (200_000, 200_000))
    acked = send_until(server, lambda _: server.process.poll() is not None)
    assert server.process.returncode == 1
    assert ".log: File too large" in server.output()
    assert set() < acked <= set(serve(*DATA).values("orders"))


def test_a_folder_that_does_not_fit_is_left_alone(serve, run):
    def refusal(*options):
        return run("serve", "--for", "1ms", *DATA, *options, code=2)

    server = serve(*DATA)
    assert "another server is using it" in refusal()
    server.end()
    run("dump", "data")
    before = contents("data/broker-1")
    assert "a different cluster, with brokers" in refusal("--set", "cluster.brokers=2")
    assert "replays from empty disks" in refusal("--trace", "run.trace")
    description = Path("data/brokerscope.json")
    for text, message in (('{"brokerscope.data": 4}', "has format 4"), ("{", "damaged")):
        description.write_text(text)
        assert message in refusal()
    description.unlink()
    assert "not a Brokerscope data folder" in refusal()
    assert not description.exists()
    assert contents("data/broker-1") == before


def test_the_broker_settings_stay_until_they_are_changed(serve):
    def partitions(*options):
        server = serve(*DATA, *options)
        topic = str(time.time_ns())
        server.ask(write=topic, records=["a"])
        server.end()
        return len(list(Path("data/broker-1").glob(f"{topic}-*")))

    assert partitions("--set", "cluster.brokers=1", "--override", "num.partitions=3") == 3
    assert partitions() == 3
    assert partitions("--override", "num.partitions=2") == 2
    assert partitions("--set", 'cluster.config."num.partitions"=null') == 1


def test_a_later_version_upgrades_the_folder(serve, run):
    server = serve(*DATA, "--set", 'cluster.version="3.9"')
    server.ask(write="orders", records=["old"])
    server.kill()
    server = serve(*DATA, "--set", 'cluster.version="4.2"')
    assert "upgrading from Kafka 3.9 to 4.2" in server.output()
    server.end()
    server = serve(*DATA)
    listed = subprocess.run(
        ["kcat", "-Lb", server.address, "-dfeature"], capture_output=True, text=True, check=True
    )
    assert ("(78)" in listed.stderr, server.values("orders")) == (True, ["old"])  # ShareFetch
    server.end()
    metadata = next(Path("data/controller-1").glob("*/*.log")).read_bytes()
    assert metadata.count(b"eligible.leader.replicas.version\0\1") == 1  # on since 4.1
    assert "cannot go back to 4.1" in run("serve", *DATA, "--set", 'cluster.version="4.1"', code=2)


@pytest.mark.parametrize(("sample", "scenario"), [("stopped", "three"), ("killed", "one")])
def test_a_folder_of_format_1_needs_its_options_once(serve, run, sample, scenario):
    samples = ROOT / "tests/compat/4fb680f/served"
    shutil.copytree(samples / sample, "data")
    before = contents("data")
    assert "served with acls and sasl" in run("serve", *DATA, code=2)
    assert contents("data") == before
    security = ("--user", "admin:sample-admin", "--acls", "--super-user", "admin")
    first = serve(str(samples / f"{scenario}.yaml"), *DATA, *security)
    orders = first.values("orders")
    first.end()
    second = serve(*DATA)
    assert second.values("orders") == orders != []
    assert "security.protocol=SASL_PLAINTEXT" in second.output()


def test_a_folder_of_format_1_without_its_scenario_lets_nothing_expire(serve):
    """By Kafka's defaults, the sample's records and offsets have expired by now."""
    shutil.copytree(ROOT / "tests/compat/4fb680f/served/killed", "data")
    often = ("log.retention.check.interval.ms=50", "offsets.retention.check.interval.ms=50")
    options = (*DATA, *(f"--override={one}" for one in often))
    for more in (("--drop-security", "acls,sasl"), ()):  # the first start upgrades the folder
        server = serve(*options, *more)
        time.sleep(1)
        assert server.values("orders") != []
        assert server.ask(offsets="billing")["offsets"] != []
        server.end()


def test_a_share_group_has_its_offsets_before_a_member_returns(serve):
    samples = ROOT / "tests/compat/4fb680f/served"
    shutil.copytree(samples / "stopped", "data")
    server = serve(str(samples / "three.yaml"), *DATA, "--drop-security", "acls,sasl")
    assert server.ask(offsets="workers")["offsets"] != []


def test_the_longest_topic_name_can_be_deleted(serve):
    topic = "t" * 249
    server = serve(*DATA)
    server.ask(write=topic, records=["a"])
    server.ask(do={"delete-topic": topic})
    server.ask(wait={"log.deleted": {}}, nth=3, since="start")
    server.ask(write=topic, records=["b"])
    assert server.end()["verdict"] == "as-expected"
    assert serve(*DATA).values(topic) == ["b"]


def test_a_disk_that_ignores_case_gets_no_colliding_topic(serve):
    serve(*DATA).end()
    Path("data/BROKERSCOPE.JSON").symlink_to("brokerscope.json")  # what the server looks for
    client = admin.AdminClient(serve(*DATA).config)

    def rejected(*names):
        done = client.create_topics([admin.NewTopic(name) for name in names])
        return [name for name in names if "ignores case" in str(done[name].exception(20))]

    assert rejected("Orders", "orders", "invoices") == ["orders"]
    assert rejected("INVOICES", "jobs") == ["INVOICES"]


def test_a_duplicate_across_a_kill_is_no_pass(serve):
    options = (*DATA, "--set", "cluster.brokers=1", "--set", "expect.dup-log=0")
    server = serve(*options)
    server.ask(write="orders", records=["first"])
    server.ask(do="lose", when={"message.sent": {"api": "Produce", "kind": "response"}})
    producer = Producer(server.config | {"retry.backoff.ms": 1000})
    producer.produce("orders", "once")
    server.ask(wait={"message.lost": {}}, since="start")
    server.kill()
    server = serve(*options, "--port", server.address.split(":")[1])
    assert producer.flush(30) == 0
    assert server.values("orders") == ["first", "once", "once"]
    assert (server.end()["verdict"], server.process.returncode) == ("inconclusive", 1)
