"""Real clients log in with the settings that `serve` prints, and no others get through."""

import base64
import contextlib
import hashlib
import hmac
import json
import resource
import socket
import struct
import subprocess
import time
from pathlib import Path

import kafka
import pytest
from confluent_kafka import Consumer, KafkaError, admin
from conftest import contents, send

HERE = Path(__file__).resolve().parent
TOOLS = HERE.parents[1] / "build/tools"
PASSWORD = "correct:horse"
TLS = ("--tls", "tls")
CERTIFICATE = (*TLS, "--client-cert", "alice")
USER = ("--user", f"alice:{PASSWORD}")
ACLS = ("--acls", "--super-user", "alice", "--super-user", "CN=alice")
MECHANISMS = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"]


def printed(server, library="librdkafka"):
    common, *parts = server.output().replace("PASSWORD", PASSWORD).split("# ")
    lines = (common + "".join(part for part in parts if part.startswith(library))).splitlines()
    return dict(line.split("=", 1) for line in lines if "=" in line.split()[0])


def librdkafka(configs):
    for config in configs:
        assert send(config) is None


def kcat(configs):
    for config in configs:
        words = [f"-X{name}={value}" for name, value in config.items()]
        subprocess.run(["kcat", "-Pt", "orders", *words], input=b"hello", check=True, timeout=60)


def kafka_python(configs):
    """It sends its tokens without headers."""
    for config in configs:
        producer = kafka.KafkaProducer(
            bootstrap_servers=config["bootstrap.servers"],
            security_protocol=config["security.protocol"],
            ssl_cafile=config.get("ssl.ca.location"),
            ssl_certfile=config.get("ssl.key.location"),
            ssl_keyfile=config.get("ssl.key.location"),
            sasl_mechanism=config.get("sasl.mechanism"),
            sasl_plain_username="alice",
            sasl_plain_password=PASSWORD,
            api_version=(2, 1),
        )
        producer.send("orders", b"hello").get(20)
        producer.close()


def java(configs):
    texts = ["\n".join(map("=".join, config.items())) for config in configs]
    texts = [t.replace("scram.Scram", "plain.Plain") if "=PLAIN" in t else t for t in texts]
    start = ["java", "-XX:TieredStopAtLevel=1", "-cp", f"{TOOLS}/clients/java/*"]
    subprocess.run([*start, HERE / "logins/Login.java", *texts], check=True, timeout=120)


def kafkajs(configs):
    start = ["node", HERE / "logins/login.mjs", TOOLS / "clients/node"]
    subprocess.run([*start, json.dumps(configs)], check=True, timeout=120)


def franz_go(configs):
    start = ["go", "run", ".", json.dumps(configs)]
    subprocess.run(start, cwd=HERE / "logins", check=True, timeout=600)


@pytest.mark.parametrize("client", [librdkafka, kcat, kafka_python, java, kafkajs, franz_go])
@pytest.mark.parametrize("options", [CERTIFICATE, USER, TLS + USER], ids=["tls", "sasl", "both"])
def test_a_client_logs_in(serve, run, client, options):
    server = serve(*options, *ACLS, "--trace", "run.trace", "--set", "cluster.topics={orders: {}}")
    configs = [printed(server, "Java" if client is java else "librdkafka")]
    if "--user" in options:
        configs = [configs[0] | {"sasl.mechanism": name} for name in MECHANISMS]
    client(configs)
    assert server.values("orders") == ["hello"] * len(configs)
    assert server.end()["trace_hash"] in run("replay", "run.trace")
    assert PASSWORD not in server.output() + Path("run.trace").read_text("latin-1")


LOGIN = {"sasl.mechanism": "PLAIN", "sasl.username": "alice", "sasl.password": "wrong"}


@pytest.mark.parametrize(
    ("options", "config", "line"),
    [
        ((), {"security.protocol": "SSL"}, "has no --tls"),
        ((), LOGIN | {"security.protocol": "SASL_PLAINTEXT"}, "has no --user"),
        (TLS, {"security.protocol": "PLAINTEXT"}, "set security.protocol=SSL"),
        (TLS, {"ssl.ca.location": None}, "must trust ca.pem"),
        (TLS + USER, {"security.protocol": "SSL"}, "set security.protocol=SASL_SSL"),
        (CERTIFICATE, {"ssl.key.location": None, "ssl.certificate.location": None}, "not return"),
        (USER, {"sasl.username": "bob"}, "password is wrong"),
        *[(USER, LOGIN | {"sasl.mechanism": name}, "password is wrong") for name in MECHANISMS],
    ],
)
def test_the_server_says_why_a_client_fails(serve, options, config, line):
    server = serve(*options)
    config = {name: value for name, value in (printed(server) | config).items() if value}
    assert any(send(config, 1) and line in server.output() for _ in range(10)), server.output()
    assert server.end()["counts"]["sent"] == 0


def connect(server):
    host, port = server.address.split(",")[0].split(":")
    return socket.create_connection((host, int(port)), 20)


def request(connection, key, version, body=b""):
    frame = struct.pack(">hhih", key, version, 1, -1) + body
    connection.sendall(struct.pack(">i", len(frame)) + frame)
    return connection.recv(1 << 16)[8:]


def test_no_api_works_before_the_login(serve):
    server = serve(*USER, "--trace", "run.trace")
    with connect(server) as connection:
        apis = list(struct.iter_unpack(">hhh", request(connection, 18, 0)[6:]))
    assert len(apis) > 50
    for key, _, version in apis:
        if key not in (17, 18):
            with connect(server) as connection:
                assert request(connection, key, version, b"\0unauthenticated") == b""
    server.end()
    assert b"unauthenticated" not in Path("run.trace").read_bytes()


def test_a_client_cannot_state_its_own_identity(serve):
    token = b"brokerscope-peer-identity/1\x0bUser:alice\x01\x01\x00"
    with connect(serve(*ACLS)) as connection:
        response = request(connection, 36, 0, struct.pack(">i", len(token)) + token)
    assert struct.unpack_from(">h", response) == (KafkaError.ILLEGAL_SASL_STATE,)


def add_bob(client):
    scram = admin.ScramCredentialInfo(admin.ScramMechanism.SCRAM_SHA_512, 4096)
    bob = admin.UserScramCredentialUpsertion("bob", scram, b"staple", b"salt")
    client.alter_user_scram_credentials([bob])["bob"].result(20)
    time.sleep(0.1)
    return {"sasl.username": "bob", "sasl.password": "staple"}


def test_users_and_acls_survive_a_kill(serve):
    options = (*TLS, *USER, *ACLS, "--data", "data", "--set", "cluster.topics={orders: {}}")
    server = serve(*options)
    authority = Path("tls/ca.pem").read_text()
    client = admin.AdminClient(printed(server))
    bob = add_bob(client)
    assert send(printed(server) | bob) == KafkaError.TOPIC_AUTHORIZATION_FAILED
    acl = admin.AclBinding("topic", "orders", "literal", "User:bob", "127.0.0.1", "write", "allow")
    client.create_acls([acl])[acl].result(20)
    server.kill()
    assert send(printed(serve(*options)) | bob) is None
    assert Path("tls/ca.pem").read_text() == authority
    assert Path("tls/server.key").stat().st_mode & 0o077 == 0


def test_no_key_of_a_new_user_is_recorded(serve):
    server = serve(*USER, "--trace", "run.trace")
    assert send(printed(server) | add_bob(admin.AdminClient(printed(server)))) is None
    server.end()
    salted = hashlib.pbkdf2_hmac("sha512", b"staple", b"salt", 4096)
    for secret in (salted, hmac.digest(salted, b"Server Key", "sha512")):
        assert secret not in Path("run.trace").read_bytes()


def test_two_groups_with_one_client_id_keep_their_login(serve, take):
    server = serve(*TLS, *USER, *ACLS, "--speed", "5")
    server.ask(write="orders", records=["x" * 100_000] * 30)
    for group in ("billing", "shipping"):
        consumer = Consumer(printed(server) | {"group.id": group, "auto.offset.reset": "earliest"})
        consumer.subscribe(["orders"])
        assert [len(value) for value in take(consumer, 30)] == [100_000] * 30
        consumer.close()


def test_crash_test_takes_the_same_options(run, tmp_path):
    trial = {"brokerscope.trial": 1, "fault": "lose-response", "step": "Produce", "nth": 1}
    (tmp_path / "trial.json").write_text(json.dumps(trial | {"topic": "orders"}))
    script = (
        "echo a | kcat -Pt orders -b {bootstrap} -Xsecurity.protocol=SASL_SSL "
        "-Xssl.ca.location={tls}/ca.pem -Xsasl.mechanism=PLAIN -Xsasl.username=alice "
        "-Xsasl.password={password:alice}"
    )
    test = ["--run", script, "--exactly-once", "topic:orders", "--only", "trial.json"]
    report = run("crash-test", *TLS, *USER, *ACLS, *test, "--save", "out", code=1)
    assert "1 duplicated" in report
    assert PASSWORD not in report


def test_bad_options_are_named_without_their_secrets(run, tmp_path):
    def refusal(*options):
        return run("serve", "--for", "1ms", *options, code=2)

    (tmp_path / "users").write_text("# team\r\nalice:a\r\nbob=staple\r\n")
    assert refusal("--users", "users").endswith(" users:3: expected NAME:PASSWORD, in UTF-8\n")
    assert "staple" not in refusal("--user", "staple")
    run("serve", "--for", "1ms", *TLS)
    assert "not valid for kafka.test" in refusal(*TLS, "--advertise", "kafka.test")
    (tmp_path / "tls/ca.key").replace(tmp_path / "tls/server.key")
    assert "key of server.pem" in refusal(*TLS)
    assert "needs ca.key" in refusal(*CERTIFICATE)


SECURED = (*TLS, "--client-cert", "alice", *USER, *ACLS)


def test_a_folder_keeps_its_security(serve):
    server = serve("--data", "data", *SECURED)
    server.ask(write="orders", records=["secret"])
    server.end()
    Path("plain.yaml").write_text("{scenario: s, title: S, cluster: {}, clients: {}, expect: {}}")
    for options in ((), ("plain.yaml",)):
        server = serve(*options, "--data", "data")
        login = printed(server) | {"sasl.username": "alice"}
        assert (login["security.protocol"], send(login)) == ("SASL_SSL", None)
        bob = add_bob(admin.AdminClient(login))
        assert send(login | bob) == KafkaError.TOPIC_AUTHORIZATION_FAILED
        assert send(server.config, 1)
        assert send({key: value for key, value in login.items() if "client-" not in value}, 1)
        server.end()
    serve("--data", "data", "--drop-security", "tls,sasl,acls").end()
    assert send(serve("--data", "data").config) is None


@pytest.mark.parametrize(
    ("setting", "name"),
    [
        ("authorizer.class.name=", "acls"),
        ("allow.everyone.if.no.acl.found=true", "deny-by-default"),
        ("ssl.client.auth=requested", "client-cert"),
        ("listeners=SSL://localhost:0", "sasl"),
        ("listeners=SASL_SSL://localhost:0,SASL_PLAINTEXT://localhost:0", "client-cert,tls"),
    ],
)
def test_weaker_security_must_be_named(serve, run, setting, name):
    serve("--data", "data", *TLS, "--client-cert", "alice", *USER, "--acls").end()
    before = contents("data")
    weaker = ("serve", "--for", "1ms", "--data", "data", "--override", setting)
    assert f"add --drop-security {name}." in run(*weaker, code=2)
    assert contents("data") == before
    run(*weaker, *TLS, "--drop-security", name)


def test_a_denial_and_a_wrong_super_user_are_printed(serve):
    server = serve(*CERTIFICATE, "--acls", "--super-user", "alice")
    assert "the principal of --client-cert alice is User:CN=alice" in server.output()
    assert send(printed(server)) == KafkaError.TOPIC_AUTHORIZATION_FAILED
    time.sleep(0.2)
    assert "denied Describe on Topic:orders to User:CN=alice from 127.0.0.1" in server.output()


def test_only_what_a_client_is_denied_is_printed(serve):
    server = serve(*USER, *ACLS)
    for topic in ("orders", "hidden"):
        server.ask(write=topic, records=["a"])
    client = admin.AdminClient(printed(server))
    bob = printed(server) | add_bob(client)
    acl = admin.AclBinding("topic", "orders", "literal", "User:bob", "*", "write", "allow")
    client.create_acls([acl])[acl].result(20)
    time.sleep(0.1)
    assert send(bob | {"enable.idempotence": True}) is None
    assert list(admin.AdminClient(bob).list_topics(timeout=20).topics) == ["orders"]
    words = [f"-X{name}={value}" for name, value in bob.items()]
    subprocess.run(["kcat", "-Cet", "orders", *words], timeout=60, check=False)
    time.sleep(0.2)
    denials = [line for line in server.output().splitlines() if "denied" in line]
    assert denials == ["denied Read on Topic:orders to User:bob from 127.0.0.1"]


def test_a_salt_is_text(serve):
    with connect(serve(*USER)) as connection:
        request(connection, 17, 1, b"\0\rSCRAM-SHA-512")
        token = b"n,,n=alice,r=nonce"
        challenge = request(connection, 36, 0, struct.pack(">i", len(token)) + token)
    salt = base64.b64decode(challenge.rpartition(b",s=")[2].partition(b",")[0])
    assert salt.decode("ascii").isprintable()


def test_a_new_authority_gets_new_client_files(serve):
    serve(*CERTIFICATE).end()
    old = Path("tls/truststore.p12").read_bytes()
    for name in ("ca.pem", "ca.key", "server.pem", "server.key"):
        Path("tls", name).unlink()
    assert send(printed(serve(*CERTIFICATE))) is None
    assert Path("tls/truststore.p12.old").read_bytes() == old
    assert Path("tls/truststore.p12").read_bytes() != old


def test_clients_that_have_not_logged_in_share_little_memory(serve):
    server = serve(*USER, "--history", "all")
    before = server.peak_megabytes()
    with contextlib.ExitStack() as stack:
        for _ in range(900):
            stack.enter_context(connect(server)).sendall(
                struct.pack(">i", 1 << 19) + bytes(500_000)
            )
        with connect(server) as connection:
            for number in range(5000):
                name = str(number).encode().ljust(30_000)
                frame = struct.pack(">hhih", 18, 0, 1, len(name)) + name
                connection.sendall(struct.pack(">i", len(frame)) + frame)
                assert connection.recv(1 << 16)
        assert send(printed(server)) is None
    assert server.peak_megabytes() - before < 250
    assert "it has waited the longest" in server.output()


def test_an_open_port_survives_huge_requests(serve):
    server = serve()
    status = Path(f"/proc/{server.process.pid}/status").read_text()
    limit = int(status.split("VmSize:")[1].split()[0]) * 1024 + (512 << 20)
    resource.prlimit(server.process.pid, resource.RLIMIT_AS, (limit, limit))
    with contextlib.ExitStack() as stack:
        for _ in range(400):
            stack.enter_context(connect(server)).sendall(struct.pack(">i", 10**8) + bytes(60_000))
        with connect(server) as connection, contextlib.suppress(ConnectionError):
            assert request(connection, 3, 1, struct.pack(">i", 10**7) + bytes(2 * 10**7)) == b""
        assert send(server.config) is None


def test_the_export_of_a_private_recording_is_private(serve, run):
    server = serve("--trace", "run.trace")
    server.ask(write="orders", records=["secret"])
    server.end()
    run("export", "run.trace", "--to", "pcap", "--out", "run.pcap")
    assert Path("run.pcap").stat().st_mode & 0o077 == 0
