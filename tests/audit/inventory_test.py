"""The rows of a scan: which applications are found, what each runs on, and its verdict."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from conftest import cases_in

REPOSITORIES = cases_in("repositories.txt")
GATE = " --require at-least-once --faults one-broker --runs 8"
SAFE = "spring.kafka.producer.acks=all\n"


def write(audit, name):
    audit.write(REPOSITORIES[name][0])


@pytest.mark.parametrize(
    ("name", "verdicts", "text"),
    [
        ("fixture-cluster", {"topics": "not-judged"}, "nothing links this topic"),
        ("test-compose", {"orders": "pass"}, "held for 1 application in"),
        ("kustomize-patch", {"overlays/prod": "pass"}, "PASS"),
        ("kustomize-replicas", {"overlays/prod": "fail"}, "kustomization.yaml:9: error: too-few"),
        (
            "two-clusters",
            dict.fromkeys(["clusters/dev", "clusters/prod", "topics"], "pass"),
            "PASS",
        ),
        (
            "undeclared-topic",
            {"app": "not-judged", "cluster": "pass"},
            "refunds, so it is auto-created with replication factor 1",
        ),
        ("go-default", {"orders": "pass", "payments": "fail"}, "RequiredAcks: kafka.RequireAll"),
        ("python-choice", {"orders": "pass", "mailer": "not-judged"}, "send.py:4: not judged"),
        (
            "flux-chart",
            {"orders": "pass", "deploy/kafka.yaml": "not-judged"},
            "helm template kafka",
        ),
        ("dockerfile-env", {"orders": "fail"}, "Dockerfile:3: error: acks-not-all"),
        ("words-in-code", {"orders": "pass"}, "PASS"),
        ("log-and-code", {"app": "pass"}, "PASS"),
        (
            "ignore-everywhere",
            {"orders": "not-judged", "payments": "fail"},
            "applications > orders",
        ),
        ("msk-file", {"cluster": "not-judged"}, "is computed"),
        ("dotnet-comment", {"app": "pass"}, "PASS"),
        ("accepted", {"app": "accepted"}, "accepted: acks-not-all"),
        (
            "assigned-replicas",
            {"assigned-replicas.yml": "fail"},
            "too-few-replicas (topic refunds)",
        ),
    ],
)
def test_each_row_has_its_verdict(audit, name, verdicts, text):
    write(audit, name)
    code = 0 if set(verdicts.values()) <= {"pass", "accepted"} else 1
    assert {name: row["verdict"] for name, row in audit.rows("." + GATE, code).items()} == verdicts
    report = audit("." + GATE, code)
    assert text in report
    assert "--ignore" not in report


def test_a_topic_is_judged_on_each_cluster_that_its_label_names(audit):
    write(audit, "two-clusters")
    prod = Path("clusters/prod/kafka.yaml")
    prod.write_text(prod.read_text().replace("min.insync.replicas: 2", "min.insync.replicas: 1"))
    row = audit.rows("." + GATE)["topics"]
    assert (row["clusters"], row["linked_by"]) == (["clusters/dev", "clusters/prod"], ["label"])
    assert row["verdict"] == "fail"


def test_an_undeclared_topic_is_an_error_once_the_cluster_is_named(audit):
    write(audit, "undeclared-topic")
    audit.write({"brokerscope.audit.yaml": "applications: {app: {cluster: cluster}}"})
    assert "error: too-few-replicas [app:default] (topic refunds)" in audit("." + GATE, code=1)
    kafka = Path("kafka.yaml")
    kafka.write_text(kafka.read_text().replace("enable: true", "enable: false"))
    audit("." + GATE)


def test_acks_0_has_one_cause(audit):
    write(audit, "acks-0")
    problems = audit.json(". --require at-least-once --runs 20", code=1)["problems"]
    assert [one["rule"] for one in problems] == ["acks-not-all"]


@pytest.mark.parametrize("prefix", ["KAFKA_TRANSACTION", "KAFKA_CFG_TRANSACTION", "OTHER"])
def test_bitnamis_transaction_log_has_one_replica(audit, prefix):
    write(audit, "bitnami-transactions")
    compose = Path("compose.yaml")
    compose.write_text(compose.read_text().replace("KAFKA_TRANSACTION", prefix))
    values = audit.values(". --unit compose.yaml")["cluster"]
    assert values["transaction.state.log.replication.factor"] == "1"
    assert values["transaction.state.log.min.isr"] == "1"
    if prefix != "KAFKA_TRANSACTION":
        return
    report = audit(". --require exactly-once --faults one-broker --unit app", code=1)
    assert 'nothing links it to "compose.yaml", but it would not pass there' in report
    assert "no effect" not in report


def test_a_setting_of_confluent_server_is_no_misspelling(audit):
    write(audit, "cp-server")
    assert "is not a setting" not in audit("cp-server.yaml --faults one-broker --runs 2", code=1)


@pytest.mark.parametrize(("brokers", "cluster"), [(1, "assumed"), (3, "compose.yml")])
def test_compose_links_its_services_unless_it_has_one_broker(audit, brokers, cluster):
    services = {"kafka": {"image": "apache/kafka", "scale": brokers}, "web": {"build": "shop"}}
    audit.write({"compose.yml": json.dumps({"services": services})})
    audit.write({"shop/application.properties": SAFE, "other/application.properties": SAFE})
    rows = audit.rows("." + GATE, code=0 if brokers == 1 else 1)
    assert (rows["shop"]["clusters"], rows["other"]["clusters"]) == ([cluster], ["assumed"])
    assert rows["compose.yml"]["verdict"] == ("not-audited" if brokers == 1 else "fail")


def test_a_development_cluster_alone_is_no_pass(audit):
    audit.write({"compose.yml": "services: {kafka: {image: apache/kafka}}"})
    assert audit("." + GATE, code=1).startswith("NOT JUDGED")
    assert audit("compose.yml" + GATE, code=1).startswith("FAIL")


def test_code_never_passes_and_no_statement_hides_a_literal(audit):
    code = (
        "from kafka import KafkaProducer\nKafkaProducer(acks={}, sasl_plain_password='Example123')"
    )
    audit.write({"requirements.txt": "kafka-python==2.0.2", "a.py": code.format("'all'")})
    assert audit("." + GATE, code=1).startswith("NOT JUDGED")
    audit.write({"brokerscope.audit.yaml": "applications: {app: {settings: {}}}"})
    assert "settings: {acks: VALUE}" in audit("." + GATE, code=1)
    for entry in ["settings: {acks: all}", "accept: {settings: reviewed}"]:
        audit.write({"brokerscope.audit.yaml": f"applications: {{app: {{{entry}}}}}"})
        audit.write({"a.py": code.format("'all'")})
        audit("." + GATE)
        audit.write({"a.py": code.format(0)})
        report = audit("." + GATE, code=1)
        assert "a.py:2: error: acks-not-all" in report
        assert "Example123" not in report


def test_a_named_log_answers_only_for_its_application(audit):
    write(audit, "log-and-code")
    for name in "ab":
        audit.write({f"{name}/application.properties": "spring.kafka.producer.acks=${ACKS}"})
    shutil.rmtree("src")
    audit.write(
        {".gitignore": "*.log", "brokerscope.audit.yaml": "applications:\n a: {log: startup.log}"}
    )
    rows = audit.rows("." + GATE)
    assert {name: row["verdict"] for name, row in rows.items()} == {"a": "pass", "b": "not-judged"}


def test_init_changes_no_verdict_and_replaces_nothing(audit):
    for name in ["go-default", "python-choice", "fixture-cluster"]:
        write(audit, name)
    audit.write({"a: #b/application.properties": SAFE})
    before = audit.rows("." + GATE)
    audit("--init")
    text = Path("brokerscope.audit.yaml").read_text()
    assert "  payments:  # kafka-go 0.4.47\n" in text
    assert audit.rows("." + GATE) == before
    assert "never replaces" in audit(". --init", code=2)
    assert Path("brokerscope.audit.yaml").read_text() == text
    audit.write(
        {
            "brokerscope.audit.yaml": text.replace(
                "# settings: {acks: VALUE}", "settings: {acks: all}"
            )
        }
    )
    rows = audit.rows("." + GATE)
    assert (rows["payments"]["verdict"], rows["mailer"]["verdict"]) == ("pass", "pass")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("brokerscope_audit: 2", "only format 1"),
        ("application: {}", "unknown section"),
        ("applications: [shop]", "expected a map"),
        ("applications: {shops: }", "no such row"),
        ("infrastructure: {shop: }", "belongs under applications"),
        ("applications: {shop: {cluster: prod}}", "choose one of assumed"),
        ("applications: {shop: {clusters: prod}}", "unknown key"),
        ("applications: {shop: {library: perl}}", "choose one of aiokafka"),
        ("applications: {shop: {log: ../elsewhere.log}}", "no such file"),
        ("applications: {shop: {log: shop/application.properties}}", "ProducerConfig values"),
        ("applications: {shop: {settings: {acks: VALUE}}}", "the value that is in use"),
        ("applications: {shop: {accept: {acks: }}}", "why you accept it"),
        ("applications: {", "invalid YAML"),
        ("acks=all", "not YAML"),
    ],
)
def test_a_mistake_in_the_audit_file_has_its_place(audit, text, message):
    audit.write({"shop/application.properties": SAFE, "brokerscope.audit.yaml": "\n" + text})
    error = audit("." + GATE, code=2)
    assert message in error
    assert "brokerscope.audit.yaml:" in error


@pytest.mark.parametrize(
    ("entry", "first", "second"),
    [
        ("settings: {acks: %s}", "1", "all"),
        ("library: %s", "librdkafka", "java"),
        ("log: %s", "shop/a.log", "shop/b.log"),
    ],
)
def test_a_repeated_entry_must_not_contradict_an_earlier_one(audit, entry, first, second):
    line = "applications: {shop: {" + entry + "}}\n"
    log = "INFO ProducerConfig values:\n\tacks = -1\n"
    audit.write({"shop/application.properties": SAFE, "shop/a.log": log, "shop/b.log": log})
    audit.write({"brokerscope.audit.yaml": line % second})
    once = audit.rows("." + GATE)["shop"]["verdict"]
    audit.write({"brokerscope.audit.yaml": line % second + line % second})
    assert audit.rows("." + GATE)["shop"]["verdict"] == once
    audit.write({"brokerscope.audit.yaml": line % first + line % second})
    error = audit("." + GATE, code=2)
    assert "brokerscope.audit.yaml:2:" in error
    assert "an earlier entry for this row has another value" in error


def test_sarif_has_what_github_reads(audit):
    for name in ["accepted", "ignore-everywhere", "assigned-replicas"]:
        write(audit, name)
    audit(". --sarif sarif" + GATE, code=1)
    run = json.loads(Path("sarif").read_text())["runs"][0]
    rules = run["tool"]["driver"]["rules"]
    assert len(rules) > 2
    for part in ["shortDescription", "fullDescription", "help"]:
        assert len({rule[part]["text"] for rule in rules}) == len(rules)
    assert all("primaryLocationLineHash" in one["partialFingerprints"] for one in run["results"])
    files = [one["locations"][0]["physicalLocation"]["artifactLocation"] for one in run["results"]]
    assert {"uri": "application.properties"} not in files


@pytest.mark.parametrize(
    "files",
    [
        {"application.properties": "spring.kafka.producer.acks=0"},
        {"send.py": "from kafka import KafkaProducer\nKafkaProducer(acks=0)"},
    ],
)
def test_the_hook_gates_with_the_users_arguments(audit, tmp_path, monkeypatch, files):
    def git(*words):
        subprocess.run(["git", "-c", "user.name=a", "-c", "user.email=a@a", *words], check=True)

    def hook():
        git("add", ".")
        command = [sys.executable, "-m", "pre_commit", "run"]
        return subprocess.run(command, capture_output=True, text=True, check=False)

    definition = Path(__file__).resolve().parents[2] / ".pre-commit-hooks.yaml"
    audit.write({f"hooks/{definition.name}": definition.read_text()})
    for words in ["init -q", "add .", "commit -qm hooks", "tag v1"]:
        git("-C", "hooks", *words.split())
    arguments = ["--exclude", "docker-compose.yml", "--faults", "one-broker", "--runs", "8"]
    used = {"repo": str(tmp_path / "hooks"), "rev": "v1"}
    used["hooks"] = [{"id": "brokerscope-audit", "args": arguments}]
    audit.write({"user/.pre-commit-config.yaml": json.dumps({"repos": [used]})})
    monkeypatch.chdir("user")
    monkeypatch.setenv("PRE_COMMIT_HOME", str(tmp_path / "cache"))
    monkeypatch.setenv("PATH", str(Path(os.environ["BROKERSCOPE_EXECUTABLE"]).parent), os.pathsep)
    audit.write({"shop/application.properties": SAFE})
    git("init", "-q")
    assert "Passed" in hook().stdout
    git("commit", "-qm", "safe")
    audit.write(files)
    failed = hook()
    assert failed.returncode == 1
    assert "error: acks-not-all" in failed.stdout


def test_a_config_server_has_the_settings_of_the_application_that_asks_for_them(audit):
    own = "spring: {application.name: shop-service, config.import: 'configserver:http://config'}"
    audit.write({"shop/application.yml": own, "config/shop-service.properties": SAFE})
    audit.write({"shop/build.gradle": "implementation 'org.springframework.kafka:spring-kafka'"})
    assert list(audit.rows("." + GATE, code=0)) == ["shop"]


def test_a_scan_does_not_keep_unrelated_sources(audit):
    body = "  int answer() { return 42; }\n" * 200
    audit.write({f"p{n // 100}/C{n}.java": f"class C{n} {{\n{body}}}\n" for n in range(10_000)})
    audit.write({"application.properties": SAFE})
    # A child starts with its parent's peak, so pytest itself cannot be the parent.
    measure = (
        "import os, sys\n"
        "_, status, usage = os.wait4(os.posix_spawn(sys.argv[1], sys.argv[1:], os.environ), 0)\n"
        "print(status, usage.ru_maxrss)"
    )
    command = [os.environ["BROKERSCOPE_EXECUTABLE"], "audit", "--list", "."]
    output = subprocess.check_output([sys.executable, "-c", measure, *command], text=True)
    status, kilobytes = map(int, output.split()[-2:])
    assert status == 0
    assert kilobytes < 60_000
