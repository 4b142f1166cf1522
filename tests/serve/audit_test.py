"""`audit --bootstrap-server` on a served cluster."""

import json
import socket
import subprocess
from pathlib import Path

import pytest
from confluent_kafka import admin

GATE = ["--require", "at-least-once", "--faults", "one-broker", "--runs", "16"]
CLUSTER = """scenario: live
title: Live
expect: {}
clients: {}
cluster:
  brokers: [{id: 1, rack: east-1a}, {id: 2, rack: east-1a}, {id: 3, rack: b}, {id: 4, rack: c}]
  config: {min.insync.replicas: 2}
  topics:
    orders: {replicas: [[1, 2]]}
    refunds: {partitions: 5, replication.factor: 3, config: {min.insync.replicas: 1}}
""".replace("id: ", "id: broker-")
JAAS = 'sasl.jaas.config=a.B required \\\n username="alice" password="se=cr\\\\"et";\n'
USER = ["--user", 'alice:se=cr"et']


@pytest.fixture
def live(serve, run):
    def start(*options):
        Path("live.yaml").write_text(CLUSTER)
        server = serve("live.yaml", *options)

        def audit(*words, config="", code=0):
            Path("admin").write_text(config)
            target = ["--bootstrap-server", server.address, "--command-config", "admin"]
            return run("audit", *target, *words, code=code)

        return server, audit

    return start


def test_it_only_reads_and_its_snapshot_works_offline(live, run):
    server, audit = live("--trace", "run.trace")
    report = audit(*GATE, "--snapshot", "cluster.json", code=1)
    assert "topic refunds: error: min-isr-1" in report
    assert "admin --alter --topic refunds --add-config min.insync.replicas=2" in report
    server.end()
    events = map(json.loads, run("trace", "run.trace", "--json").splitlines())
    apis = {one["api"] for one in events if "api" in one and one["node"] == "brokerscope-audit"}
    assert apis - {"DescribeQuorum"} == {"ApiVersions", "Metadata", "DescribeConfigs"}

    assert "error: min-isr-1 (topic refunds)" in run("audit", "cluster.json", *GATE, code=1)
    assert "60 orders" in run("run", "cluster.json", "--trace", "copy.trace")
    Path("rack.yaml").write_text(
        "scenario: rack\ntitle: Rack\ncluster: {include: cluster.json}\n"
        "clients: {shop: {send: {topic: orders, count: 5}}}\nexpect: {lost-acked: 5}\n"
        'faults: [{at: 1s, do: {power-loss: {node: "rack(east-1a)", keep: none}}, for: 5s}]'
    )
    run("run", "rack.yaml")
    Path("cluster.json").unlink()
    assert "replay matches" in run("replay", "copy.trace")


def test_live_values_replace_the_cluster_of_the_files(live):
    _, audit = live()
    Path("server.properties").write_text("unclean.leader.election.enable=true")
    Path("producer.properties").write_text("acks=1")
    listed = audit("server.properties", "producer.properties", "--list")
    assert "acks=1" in listed
    assert "unclean" not in listed


@pytest.mark.parametrize("mechanism", ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"])
def test_it_logs_in(live, mechanism):
    _, audit = live("--tls", "tls", *USER)
    config = f"security.protocol=SASL_SSL\nsasl.mechanism={mechanism}\n{JAAS}"
    assert "not trusted" in audit("--list", config=config, code=2)
    config += "ssl.truststore.location=tls/truststore.p12"
    listed = audit("--list", "--snapshot", "saved", config=config)
    assert "topic refunds" in listed
    assert "not judged" not in listed
    assert "se=cr" not in Path("saved").read_text()
    assert "login was rejected" in audit(config=config.replace("se=", ""), code=2)
    assert "security.protocol" in audit(code=2)


def test_it_shows_a_client_certificate(live):
    _, audit = live("--tls", "tls", "--client-cert", "alice")
    authority = Path("tls/ca.pem").read_text().replace("\n", " \\\n")
    config = f"security.protocol=SSL\nssl.truststore.certificates={authority}\n"
    audit(config=config, code=2)
    audit("--list", config=config + "ssl.keystore.location=tls/client-alice.pem")
    export = "openssl pkcs12 -export -in tls/client-alice.pem -out key -passout pass:a"
    subprocess.run(export.split(), check=True)
    audit("--list", config=config + "ssl.keystore.location=key\nssl.keystore.password=a")


def test_what_is_denied_is_not_judged(live):
    server, audit = live(*USER, "--user", "root:a", "--acls", "--super-user", "root")
    login = {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN"}
    root = admin.AdminClient(
        server.config | login | {"sasl.username": "root", "sasl.password": "a"}
    )
    acl = admin.AclBinding("topic", "*", "literal", "User:alice", "*", "describe", "allow")
    root.create_acls([acl])[acl].result()
    config = "".join(f"{key}={value}\n" for key, value in login.items()) + JAAS
    # The ACL takes a moment to reach each broker.
    assert any("refunds" in audit("--list", config=config) for _ in range(100))
    report = audit(*GATE, config=config, code=1)
    assert "NOT JUDGED: 2 of 2 topics" in report
    assert "TOPIC_AUTHORIZATION_FAILED" in report


def test_a_closed_or_silent_port_is_bad_input(run, tmp_path):
    (tmp_path / "admin").write_text("request.timeout.ms=100")
    with socket.socket() as own:
        own.bind(("127.0.0.1", 0))
        words = ["audit", "--bootstrap-server", f"127.0.0.1:{own.getsockname()[1]}"]
        assert "Check the address" in run(*words, code=2)
        own.listen()
        assert "did not respond" in run(*words, "--command-config", "admin", code=2)
