"""A server never opens a port, shares a file or serves data that its user did not mean to."""

import json
import shutil
import stat
import subprocess
from pathlib import Path

import pytest
from conftest import EXECUTABLE, contents

ONE = ("--set", "cluster.brokers=1")
BRIEFLY = ("--for", "1ms")
AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer"


def fill(serve, folder, value, *options):
    server = serve("--data", folder, *options)
    server.ask(write="orders", records=[value])
    server.end()


def scenario(cluster):
    Path("s.yaml").write_text(
        f"scenario: s\ntitle: S\ncluster: {cluster}\nclients: {{}}\nexpect: {{}}"
    )
    return "s.yaml"


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def test_each_folder_has_its_own_ids(serve):
    for folder in ("ours", "theirs"):
        fill(serve, folder, folder, *ONE)
    topics = {file.read_text() for file in Path().glob("*/broker-1/orders-0/partition.metadata")}
    clusters = {json.loads(file.read_text())["cluster.id"] for file in Path().glob("*/*.json")}
    assert len(topics) == len(clusters) == 2


def test_a_foreign_partition_is_not_served(serve, run):
    for folder in ("ours", "theirs"):
        fill(serve, folder, folder, *ONE)
    shutil.rmtree("ours/broker-1/orders-0")
    shutil.copytree("theirs/broker-1/orders-0", "ours/broker-1/orders-0")
    before = contents("ours")
    assert "belongs to another data folder" in run("serve", "--data", "ours", *BRIEFLY, code=2)
    assert contents("ours") == before
    assert serve("--data", "ours", "--repair").values("orders") == []
    assert b"theirs" in next(Path("ours/damaged").rglob("*.log")).read_bytes()


def test_a_foreign_broker_is_rejected_even_with_repair(serve, run):
    for folder in ("ours", "theirs"):
        fill(serve, folder, folder)
    shutil.rmtree("ours/broker-2")
    shutil.copytree("theirs/broker-2", "ours/broker-2")
    before = contents("ours")
    text = run("serve", "--data", "ours", "--repair", *BRIEFLY, code=2)
    assert "broker-2 belongs to another data folder" in text
    assert contents("ours") == before
    shutil.rmtree("ours/broker-2")
    assert serve("--data", "ours").values("orders") == ["ours"]


@pytest.mark.parametrize("part", ["broker-1", "broker-2/orders-0"])
def test_copies_that_have_diverged_are_not_mixed(serve, run, part):
    fill(serve, "ours", "shared")
    shutil.copytree("ours", "theirs")
    for folder in ("ours", "theirs"):
        fill(serve, folder, folder)
    shutil.rmtree(f"ours/{part}")
    shutil.copytree(f"theirs/{part}", f"ours/{part}")
    before = contents("ours")
    assert "has other records than" in run("serve", "--data", "ours", *BRIEFLY, code=2)
    assert contents("ours") == before
    assert serve("--data", "ours", "--repair").values("orders") == ["shared", "ours"]
    assert any(b"theirs" in log.read_bytes() for log in Path("ours/damaged").rglob("*.log"))


def test_an_old_description_does_not_turn_security_off(serve, run):
    fill(serve, "data", "order", *ONE)
    without_security = Path("data/brokerscope.json").read_bytes()
    run("serve", "--data", "data", "--user", "app:secret", *BRIEFLY)
    Path("data/brokerscope.json").write_bytes(without_security)
    assert "served with sasl" in run("serve", "--data", "data", *BRIEFLY, code=2)


@pytest.mark.parametrize(("setting", "is_synced"), [("1", True), ("1000", False)])
def test_flush_messages_causes_an_fsync(setting, is_synced):
    commands = ({"write": "orders", "records": [str(n)]} for n in range(20))
    options = ["--data", "data", *ONE, "--override", f"log.flush.interval.messages={setting}"]
    strace = ["strace", "-f", "-y", "-e", "trace=fsync", "-o", "calls"]
    with subprocess.Popen(
        [*strace, EXECUTABLE, "serve", "--control-stdio", *options],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as server:
        server.stdout.readline()
        for command in commands:
            print(json.dumps(command), file=server.stdin, flush=True)
            assert json.loads(server.stdout.readline())["ok"]
        server.communicate()
    syncs = Path("calls").read_text().count("orders-0/00000000000000000000.log")
    assert (syncs >= 20) == is_synced


@pytest.mark.parametrize(
    "options",
    [
        ("--acls", "--override", "authorizer.class.name="),
        ("--acls", "--set", 'cluster."broker.config"."authorizer.class.name"=""'),
        ("--tls", "certs", "--client-cert", "app", "--override", "ssl.client.auth=none"),
        ("--tls", "certs", "--client-cert", "app", "--override", "listeners=SSL://127.0.0.1:0")
        + ("--override", "listener.name.ssl.ssl.client.auth=requested"),
    ],
)
def test_a_setting_cannot_cancel_an_option(run, options):
    assert "emove one of them" in run("serve", *options, *BRIEFLY, code=2)
    assert not Path("certs").exists()


@pytest.mark.parametrize(
    "cluster",
    [
        '{config: {listeners: "SASL_SSL://127.0.0.1:0"}}',
        '{config: {advertised.listeners: "SSL://localhost:0"}}',
        f"{{config: {{authorizer.class.name: {AUTHORIZER}x}}}}",
        "{config: {ssl.client.auth: required}}",
        f"{{config: {{authorizer.class.name: {AUTHORIZER}}}, brokers:"
        ' [{id: 1}, {id: 2, config: {authorizer.class.name: ""}}]}',
    ],
)
def test_crash_test_rejects_what_serve_rejects(run, cluster):
    reason = run("serve", scenario(cluster), *BRIEFLY, code=2).splitlines()[-1]
    assert reason in run("crash-test", "s.yaml", "--", "touch", Path("ran").resolve(), code=2)
    assert not Path("ran").exists()


def test_two_servers_share_no_file(serve, run):
    Path("run.trace").touch(0o644)
    first = serve("--trace", "run.trace")
    for option in (("--trace", "./run.trace"), ("--ready-file", "ready")):
        assert "another server is using" in run("serve", *option, *BRIEFLY, code=2)
    run("health", "ready")
    first.end()
    assert stat.S_IMODE(Path("run.trace").stat().st_mode) == 0o600
    assert not list(Path().glob(".*"))
    run("serve", "--trace", "run.trace", *BRIEFLY)


def test_a_fault_that_triggers_itself_ends_the_server(serve):
    server = serve()
    server.ask(when={"fault.fired": {}, "nth": "all"}, do={"pause": "broker-2"})
    server.ask(do={"crash": "broker-1"})
    assert server.process.wait(60) == 2
    assert "virtual time stands still" in server.output()
