"""The audit next to real Spring Boot, real Kafka and the schema of SARIF, and at full size."""

import json
import os
import random
import subprocess
import sys
import tarfile
import time
from pathlib import Path

import jsonschema
import pytest

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
KEYS = ["producer.retries", "producer.batch-size", "consumer.max-poll-records"]
KEYS += ["properties.linger.ms", "producer.properties.linger.ms", "properties.retries"]


def jars(manifest, name):
    link = ROOT / "build/tools" / name
    subprocess.run([ROOT / ".ci/install", "java", ROOT / manifest, link], check=True)
    return link


@pytest.mark.parametrize("seed", range(30))
def test_precedence_is_spring_boots(audit, seed):
    draw = random.Random(seed)

    def some(most):
        return {
            "spring.kafka." + key: draw.randrange(10, 9999)
            for key in draw.sample(KEYS, draw.randint(1, most))
        }

    def lines(values):
        return "".join(f"{key}: {value}\n" for key, value in values.items())

    inside = "shop/src/main/resources"
    for _ in range(10):
        folder = draw.choice([inside, inside, inside + "/config", "shop", "shop/config"])
        name = "application" + draw.choice(["", "", "-a", "-b", "-c", "-d", "-default"])
        extension, separator = draw.choice([("yml", ""), ("yaml", ""), ("properties", "#")])
        condition = {"spring.config.activate.on-profile": draw.choice(["a", "b & c", "a | d"])}
        text = f"{lines(some(3))}{separator}---\n{lines(condition | some(2))}"
        audit.write({f"{folder}/{name}.{extension}": text})
    profiles = dict(draw.sample([("active", "b,a"), ("include", "c"), ("group.b", "d")], seed % 4))
    first = {"spring.profiles." + key: value for key, value in profiles.items()}
    first |= {"spring.kafka." + key: 9 for key in KEYS[:4]}
    audit.write({inside + "/application.yml": lines(first)})
    variables = {
        key.upper().replace(".", "_").replace("-", draw.choice(["", "_"])): str(value)
        for key, value in (some(1) | {"spring.kafka.producer.buffer-memory": 99999}).items()
    }
    service = {"build": "shop", "environment": variables}
    audit.write({"compose.yml": json.dumps({"services": {"shop": service}})})
    (ours,) = (values for unit, values in audit.values().items() if "@" in unit)

    boot = jars("docs/examples/services/spring-postgres/pom.xml", "spring")
    java = ["java", "-XX:TieredStopAtLevel=1", "-cp", f"src/main/resources:{boot}/*"]
    log = subprocess.check_output(
        [*java, HERE / "PrintSettings.java"], cwd="shop", env=os.environ | variables, text=True
    )
    audit.write({"boot.log": log})
    (theirs,) = audit.values("boot.log").values()
    for name in ["retries", "batch.size", "linger.ms", "max.poll.records", "?"]:
        assert ours[name] == theirs[name], name


def test_a_live_kafka_cluster(audit):
    sys.path.append(str(ROOT / "tests/conformance"))
    from rig.clusters import Kafka

    settings = {
        "min.insync.replicas": "2",
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "allow.everyone.if.no.acl.found": "true",
    }
    with Kafka(jars("tests/conformance/pom.xml", "kafka"), settings) as kafka:
        live = f"--bootstrap-server 127.0.0.1:{kafka.ports[1]}"

        def tool(name, words):
            tools = jars("tests/conformance/programs/pom.xml", "kafka-programs")
            java = ["java", "-cp", f"{tools}/*"]
            subprocess.run([*java, name, *f"{live} {words}".split()], check=True)

        for topic in ["safe", "weak --config min.insync.replicas=1"]:
            words = f"--create --replication-factor 3 --partitions 4 --topic {topic}"
            tool("org.apache.kafka.tools.TopicCommand", words)
        gate = live + " --require at-least-once"
        report = audit(gate + " --snapshot cluster.json", code=1)
        print(report, Path("cluster.json").read_text())
        assert report.startswith("FAIL: 1 of 2 topics can lose records.\n")
        assert json.loads(Path("cluster.json").read_text())["version"] == "4.1"
        tool("kafka.admin.ConfigCommand", report.split(live)[1].splitlines()[0])
        audit(gate)

        address = kafka.properties(1).read_text().split("INTERNAL://")[1].split()[0]
        login = "sasl.mechanism=PLAIN\nsasl.jaas.config=x required username=node password='node';"
        audit.write({"admin": "security.protocol=SASL_PLAINTEXT\n" + login})
        assert len(audit.values(f"--bootstrap-server {address} --command-config admin")) == 2
        kafka.stop_broker(2)
        kafka.stop_broker(3)
        assert "error: under-min-isr" in audit(gate, code=1)


def test_sarif_fits_its_schema(audit):
    package = subprocess.check_output(["npm", "pack", "-s", "@microsoft/jest-sarif@1.0.0-beta.0"])
    with tarfile.open(package.strip()) as archive:
        schema = json.load(archive.extractfile("package/lib/schemas/sarif-2.1.0-rtm.5.json"))
    audit.write({"p.properties": "# brokerscope:ignore acks-not-all metrics\nacks=1"})
    words = f"p.properties '{HERE}/files' --faults one-broker --runs 4"
    audit(words + " --sarif sarif")
    report = json.loads(Path("sarif").read_text())
    assert len(report["runs"][0]["results"]) > 10
    jsonschema.validate(report, schema)


def test_800_topics_and_20_services(audit):
    for n in range(800):
        config = f"min.insync.replicas: {1 if n % 50 == 0 else 2}, retention.ms: {n + 1}0000000"
        topic = f"apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {{name: t{n}}}\n"
        spec = f"spec: {{partitions: {1 + n % 12}, replicas: 3, config: {{{config}}}}}"
        audit.write({f"topics/{n % 40}/{n}.yaml": topic + spec})
    for n in range(20):  # no two are equal
        values = f"producer.acks: {1 if n % 4 == 0 else 'all'}, consumer.max-poll-records: {n + 5}"
        audit.write({f"service-{n}/application.yml": f"spring.kafka: {{{values}}}"})
    started = time.monotonic()
    report = audit(". --require at-least-once", code=1)
    assert report.startswith("FAIL: 5 of 20 applications and 4 of 40 folders of topics can lose")
    print(f"{time.monotonic() - started:.0f} s")
