"""`listeners` and `advertised.listeners` work as in Kafka, and security settings fail closed."""

import contextlib
import shlex
import socket
import subprocess
import threading
import time
from pathlib import Path

import pytest
from confluent_kafka import Producer
from conftest import ROOT, send

ONE = ("--set", "cluster.brokers=1")
USER = ("--user", "alice:secret")
LOGIN = {"sasl.username": "alice", "sasl.password": "secret", "sasl.mechanism": "SCRAM-SHA-512"}


def overrides(**settings):
    return [f"--override={name.replace('_', '.')}={value}" for name, value in settings.items()]


def copy(source, target):
    with contextlib.suppress(OSError):
        while data := source.recv(1 << 16):
            target.sendall(data)
        target.shutdown(socket.SHUT_WR)


class MappedPort:
    """What `docker run -p` does."""

    def __init__(self):
        self.socket = socket.create_server(("127.0.0.1", 0))
        self.number = self.socket.getsockname()[1]
        self.connections = 0

    def forward(self, port):
        def accept():
            while True:
                client = self.socket.accept()[0]
                broker = socket.create_connection(("127.0.0.1", port))
                self.connections += 1
                for pair in ((client, broker), (broker, client)):
                    threading.Thread(target=copy, args=pair, daemon=True).start()

        threading.Thread(target=accept, daemon=True).start()


def brokers_seen_from(address):
    brokers = Producer({"bootstrap.servers": address}).list_topics(timeout=20).brokers
    return [f"{one.host}:{one.port}" for _, one in sorted(brokers.items())]


def test_the_host_and_other_containers_connect_at_once(serve, run):
    mapped = [MappedPort() for _ in range(3)]
    brokers = [
        {"id": i + 1, "config": {"advertised.listeners": f"HOST://localhost:{port.number}"}}
        for i, port in enumerate(mapped)
    ]
    settings = overrides(
        listeners="INSIDE://127.0.0.1:0,HOST://127.0.0.1:0,CONTROLLER://:9093",
        listener_security_protocol_map="INSIDE:PLAINTEXT,HOST:PLAINTEXT",
    )
    server = serve("--set", f"cluster.brokers={brokers}", *settings, "--trace", "run.trace")
    for port, bound in zip(mapped, server.about["listening"][3:], strict=True):
        port.forward(bound["port"])
    inside, host = (server.about["listeners"][name] for name in ("INSIDE", "HOST"))
    assert host == ",".join(f"localhost:{port.number}" for port in mapped)
    for addresses in (inside, host):
        first = addresses.split(",")[0]
        assert brokers_seen_from(first) == addresses.split(",")
        assert send({"bootstrap.servers": first}) is None
        group = ["kcat", "-b", first, "-G", "billing", "-o", "beginning", "-qc1", "orders"]
        assert subprocess.check_output(group, timeout=60) == b"hello\n"
    assert sum(port.connections for port in mapped) > 2
    assert server.end()["trace_hash"] in run("replay", "run.trace")


def test_the_compose_example_starts(serve):
    """On loopback, and without its fixed ports."""
    text = (ROOT / "docs/examples/compose.yaml").read_text()
    command = text.split("command: >-")[1].split("ports:")[0]
    for port in ("29092", "9092"):
        command = command.replace(f"://:{port}", "://127.0.0.1:0")
    assert serve(*shlex.split(command)[1:]).about["listeners"] == {
        "HOST": "localhost:9092,localhost:9093,localhost:9094",
        "CONTAINERS": "kafka:9092,kafka:9093,kafka:9094",
    }


def test_health_needs_every_broker(serve, run):
    server = serve()
    run("health", "ready")
    server.ask(do={"crash": "broker-2"})
    time.sleep(0.2)
    assert "refused" in run("health", "ready", code=1)
    server.kill()
    run("health", "ready", code=1)
    run("health", "missing", code=1)


def test_each_listener_has_its_own_security(serve):
    settings = overrides(
        listeners="OPEN://127.0.0.1:0,SASL_SSL://localhost:0,SSL://localhost:0",
        listener_security_protocol_map="OPEN:PLAINTEXT",
        sasl_enabled_mechanisms="SCRAM-SHA-512",
        listener_name_ssl_ssl_client_auth="required",
    )
    for options in ((*ONE, *settings, *USER, "--tls", "tls"), ()):
        server = serve(*options, "--data", "data")
        port = {name: {"bootstrap.servers": at} for name, at in server.about["listeners"].items()}
        trust = {"ssl.ca.location": "tls/ca.pem"}
        secured = port["SASL_SSL"] | trust | LOGIN | {"security.protocol": "SASL_SSL"}
        assert send(port["OPEN"]) is None
        assert send(secured) is None
        assert send(secured | {"sasl.mechanism": "PLAIN"}, 1)
        assert send(port["SASL_SSL"], 1)
        assert send(port["SSL"] | trust | {"security.protocol": "SSL"}, 1)
        assert "set sasl.mechanism to one of SCRAM-SHA-512" in server.output()
        server.end()


def test_acls_apply_on_every_listener(serve):
    settings = overrides(
        listeners="PLAINTEXT://127.0.0.1:0,B://127.0.0.1:0",
        listener_security_protocol_map="B:PLAINTEXT",
    )
    server = serve(*ONE, *settings, "--acls")
    assert all(send({"bootstrap.servers": at}) for at in server.about["listeners"].values())
    assert server.end()["counts"]["acked"] == 0


AUTHORIZER = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer"


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        (["authorizer.class.name=kafka.security.authorizer.AclAuthorizer"], "StandardAuthorizer"),
        ([AUTHORIZER, "allow.everyone.if.no.acl.found=no"], "allow.everyone"),
        ([AUTHORIZER, "super.users=admin"], "User:admin"),
        (["super.users=User:admin"], "add --acls"),
        (["listeners=SASL_SSL://127.0.0.1:0"], "--tls FOLDER and --user"),
        (["listeners=SASL_SLL://127.0.0.1:0"], "no security protocol"),
        (["listeners=A://127.0.0.1:0", "listener.security.protocol.map=A:SSL"], "--tls"),
        (["advertised.listeners=SSL://localhost:1"], "--tls"),
        (["ssl.client.auth=required"], "add --tls"),
        (["listener.name.other.ssl.client.auth=required"], "add --tls"),
        (["sasl.enabled.mechanisms=SCRAM-SHA-512"], "add --user"),
        (["ssl.keystore.password=hunter2"], "--tls FOLDER"),
        (["listener.name.a.plain.sasl.jaas.config=hunter2"], "--user"),
        (["principal.builder.class=com.example.Builder"], "cannot apply"),
        (["listeners=127.0.0.1:9092"], "expected a list"),
        (["listeners=PLAINTEXT://127.0.0.1:0", "advertised.listeners=B://a:1"], "B is not one"),
        (["advertised.listeners=PLAINTEXT://0.0.0.0:1"], "cannot connect to 0.0.0.0"),
    ],
)
def test_a_setting_that_cannot_apply_is_rejected(run, settings, message):
    text = run("serve", "--for", "1ms", *(f"--override={one}" for one in settings), code=2)
    assert (text.startswith("--override: "), message in text) == (True, True), text
    assert "hunter2" not in text


def scenario(folder, cluster):
    (folder / "s.yaml").write_text(
        f"scenario: s\ntitle: S\ncluster:\n  {cluster}\nclients: {{}}\nexpect: {{}}\n"
    )
    return "s.yaml"


def test_the_message_has_the_place_of_a_setting(run, tmp_path):
    file = scenario(tmp_path, "config:\n    listeners: SASL_SSL://127.0.0.1:0")
    text = run("serve", file, code=2)
    assert text.startswith("s.yaml:5:16: listeners: a listener with SASL_SSL needs --tls")


def test_the_defaults_that_show_prints_are_accepted(run, tmp_path):
    (tmp_path / "shown.yaml").write_text(run("show", "first-use", "-q"))
    assert "bootstrap.servers=" in run("serve", "shown.yaml", "--for", "10s", "--speed", "1000")


def test_an_included_file_gives_its_security_but_not_its_addresses(serve, run, tmp_path):
    file = scenario(tmp_path, "include: server.properties")
    properties = Path("server.properties")
    properties.write_text("node.id=1\nlisteners=SASL_PLAINTEXT://kafka.invalid:9092\n")
    assert "needs --user" in run("serve", file, code=2)
    server = serve(file, *USER)
    assert server.address.startswith("127.0.0.1:")
    assert "not using the addresses in listeners" in server.output()
    properties.write_text("node.id=1\nnum.partitions=2\nauthorizer.class.name=${AUTHORIZER}\n")
    assert "placeholder" in run("serve", file, "--for", "1ms", code=2)


def test_an_option_that_no_listener_uses_is_rejected(run):
    plain = overrides(listeners="PLAINTEXT://127.0.0.1:0")
    assert "--tls: no listener" in run("serve", *plain, "--tls", "tls", code=2)
    assert "--user: no listener" in run("serve", *plain, *USER, code=2)


def test_no_security_setting_is_dropped_from_a_fault(serve, run):
    change = {"set-config": {"broker.config": {"ssl.client.auth": "required", "log.roll.ms": 5}}}
    with pytest.raises(AssertionError, match="cannot change while the cluster runs"):
        serve().ask(do=change)
    faults = f"faults={[{'at': '1s', 'do': change}]}"
    assert "cannot change while" in run("serve", "--for", "1ms", "--set", faults, code=2)
