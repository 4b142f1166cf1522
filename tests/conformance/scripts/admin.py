"""Topics, configurations, quotas and the description of the cluster."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from rig.session import TOPIC, UNKNOWN_ID, Session, Topic, new_topic
from rig.wire import Struct

BROKER, LOGGER, METRICS, GROUP = 4, 8, 16, 32
SET, DELETE, APPEND, SUBTRACT = range(4)


def only_overrides(response: Struct) -> Struct:
    """CreateTopics repeats every default; the case `create` compares those."""
    return {
        **response,
        "Topics": [
            {
                **topic,
                "Configs": topic["Configs"]
                and [config for config in topic["Configs"] if config["ConfigSource"] == 1],
            }
            for topic in response["Topics"]
        ],
    }


def without_installation(response: Struct) -> Struct:
    """Omits the settings that only Kafka's properties file has."""
    own = (
        "listeners",
        "log.dirs",
        "process.roles",
        "controller.listener.names",
        "controller.quorum.voters",
    )
    return {
        **response,
        "Results": [
            {
                **result,
                "Configs": [config for config in result["Configs"] if config["Name"] not in own],
            }
            for result in response["Results"]
        ],
    }


def create(s: Session, label: str, *topics: Struct, **more: Any) -> None:
    s.check(label, "CreateTopics", keep=only_overrides, Topics=topics, **more)


def metadata(s: Session, label: str | None, *names: str, **more: Any) -> Struct:
    """Before version 4, this creates a topic that does not exist."""
    return s.check(
        label,
        "Metadata",
        Topics=[{"Name": name} for name in names],
        **{"AllowAutoTopicCreation": False, **more},
    )


def describe_partitions(s: Session, label: str | None, *names: str, **more: Any) -> Struct:
    return s.check(label, "DescribeTopicPartitions", Topics=[{"Name": n} for n in names], **more)


def grow(
    s: Session,
    label: str,
    name: str,
    count: int,
    replicas: Sequence[Sequence[int]] | None = None,
    **more: Any,
) -> None:
    assignments = None if replicas is None else [{"BrokerIds": each} for each in replicas]
    s.check(
        label,
        "CreatePartitions",
        TimeoutMs=30000,
        Topics=[{"Name": name, "Count": count, "Assignments": assignments}],
        **more,
    )


def delete(s: Session, label: str, *names: str) -> None:
    s.check(
        label,
        "DeleteTopics",
        TopicNames=names,
        Topics=[{"Name": name} for name in names],
        TimeoutMs=30000,
    )


def describe(
    s: Session, label: str, name: str, keys: Sequence[str] | None, kind: int = TOPIC, **more: Any
) -> None:
    s.check(
        label,
        "DescribeConfigs",
        **{"IncludeSynonyms": True, **more},
        Resources=[{"ResourceType": kind, "ResourceName": name, "ConfigurationKeys": keys}],
    )


def change(
    s: Session,
    label: str | None,
    name: str,
    *changes: tuple[str, int, str | None],
    kind: int = TOPIC,
    **more: Any,
) -> None:
    configs = [{"Name": key, "ConfigOperation": how, "Value": value} for key, how, value in changes]
    s.check(
        label,
        "IncrementalAlterConfigs",
        **more,
        Resources=[{"ResourceType": kind, "ResourceName": name, "Configs": configs}],
    )


def replace(
    s: Session,
    label: str | None,
    name: str,
    config: Mapping[str, str | None],
    kind: int = TOPIC,
    **more: Any,
) -> None:
    configs = [{"Name": key, "Value": value} for key, value in config.items()]
    s.check(
        label,
        "AlterConfigs",
        **more,
        Resources=[{"ResourceType": kind, "ResourceName": name, "Configs": configs}],
    )


def elect(s: Session, label: str, name: str, partitions: Sequence[int], kind: int = 0) -> None:
    s.check(
        label,
        "ElectLeaders",
        ElectionType=kind,
        TopicPartitions=[{"Topic": name, "Partitions": partitions}],
    )


def topic_creation(s: Session) -> None:
    name = s.name("t")
    s.check("create", "CreateTopics", Topics=[new_topic(name, [[1, 2], [2, 3]])])
    create(s, "exists", new_topic(name))
    create(s, "twice", new_topic(s.name("x")), new_topic(s.name("x")), new_topic(s.name("y")))
    create(s, "validate-only", new_topic(s.name("v")), validateOnly=True)
    create(s, "no-topics")
    create(s, "dot", new_topic(s.name("a.b")))
    create(s, "collision", new_topic(s.name("a_b")))
    for label, invalid in {
        "empty": "",
        "dot": ".",
        "dots": "..",
        "space": "a b",
        "long": "x" * 250,
        "umlaut": "ä",
        "metadata": "__cluster_metadata",
    }.items():
        create(s, f"name-{label}", new_topic(invalid))
    for partitions, factor in (
        (-1, -1),
        (2, 3),
        (0, 1),
        (-2, 1),
        (1, 0),
        (1, -2),
        (1, 4),
        (10001, 1),
    ):
        label = f"{partitions}x{factor}"
        create(
            s,
            label,
            {"Name": s.name(label), "NumPartitions": partitions, "ReplicationFactor": factor},
        )
    assignments: dict[str, list[list[int]]] = {
        "unknown-broker": [[9]],
        "broker-twice": [[1, 1]],
        "empty": [[]],
        "uneven": [[1], [1, 2]],
    }
    for label, replicas in assignments.items():
        create(s, f"assign-{label}", new_topic(s.name("z"), replicas))
    for label, indexes in {"gap": [0, 2], "from-1": [1], "twice": [0, 0]}.items():
        create(
            s,
            f"assign-{label}",
            {
                **new_topic(s.name("z")),
                "Assignments": [{"PartitionIndex": index, "BrokerIds": [1]} for index in indexes],
            },
        )
    create(s, "assign-and-count", {**new_topic(s.name("z")), "NumPartitions": 1})
    create(s, "assign-and-factor", {**new_topic(s.name("z")), "ReplicationFactor": 1})
    create(s, "no-time", new_topic(s.name("hasty")), timeoutMs=0)
    pending = [
        s.begin("CreateTopics", client=f"c{n}", Topics=[new_topic(s.name("x" * (99 - 30 * n)))])
        for n in range(4)
    ]
    for n, request in enumerate(pending):
        s.finish(f"concurrent-{n}", request, only_overrides)
    s.find_topic(name)
    describe_partitions(s, "result", name, s.name("v"), s.name("x"), s.name("z"))


def topic_changes(s: Session) -> None:
    topic, other = s.create_topic("t", [[1, 2]]), s.create_topic("u")
    grow(s, "grow", topic.name, 2, [[3, 1]])
    for count in (2, 1, 0, -1):
        grow(s, f"grow-to-{count}", topic.name, count)
    grow(s, "grow-unknown", s.name("none"), 2)
    grow(s, "grow-validate-only", topic.name, 5, ValidateOnly=True)
    assignments: dict[str, list[list[int]]] = {
        "too-few": [],
        "too-many": [[1, 2], [1, 2]],
        "factor": [[1]],
        "unknown-broker": [[1, 9]],
        "broker-twice": [[1, 1]],
    }
    for label, replicas in assignments.items():
        grow(s, f"grow-{label}", topic.name, 3, replicas)
    s.check(
        "grow-twice",
        "CreatePartitions",
        TimeoutMs=30000,
        Topics=[{"Name": topic.name, "Count": 3, "Assignments": None}] * 2,
    )
    s.await_metadata()
    metadata(s, "grown", topic.name)
    for kind in (0, 1):
        elect(s, f"elect-{kind}", topic.name, [0, 1, 7], kind)
        elect(s, f"elect-{kind}-unknown", s.name("none"), [0], kind)
    s.check("elect-nothing", "ElectLeaders")
    delete(s, "delete-twice", topic.name, topic.name)
    delete(s, "delete-unknown", s.name("none"), "a b")
    delete(s, "delete-nothing")
    if s.version("DeleteTopics") >= 6:
        selections: dict[str, list[Struct]] = {
            "unknown-id": [{"TopicId": UNKNOWN_ID}],
            "neither": [{}],
            "name-and-id": [{"Name": other.name, "TopicId": other.id}],
            "id-twice": [{"TopicId": other.id}] * 2,
            "name-then-id": [{"Name": other.name}, {"TopicId": other.id}],
            "id": [{"TopicId": other.id}],
        }
        for label, topics in selections.items():
            s.check(f"delete-by-{label}", "DeleteTopics", Topics=topics, TimeoutMs=30000)
    delete(s, "delete", topic.name)
    delete(s, "delete-again", topic.name)


def cluster_metadata(s: Session) -> None:
    a, b = s.create_topic("a", [[1, 2, 3], [2, 3, 1], [3, 1, 2]]), s.create_topic("b", [[2]])
    metadata(s, "two", b.name, a.name)
    metadata(s, "twice", b.name, b.name)
    metadata(s, "unknown", s.name("none"))
    for create_it in (False, True):
        metadata(s, f"invalid-create={create_it}", "a b", "", AllowAutoTopicCreation=create_it)
    metadata(s, "auto-create", s.name("auto"), AllowAutoTopicCreation=True)
    metadata(
        s,
        "operations",
        b.name,
        s.name("none2"),
        version=max(8, s.version("Metadata")),
        IncludeTopicAuthorizedOperations=True,
        IncludeClusterAuthorizedOperations=True,
    )
    for label, topic in {"id": b, "unknown-id": Topic("")}.items():
        s.check(
            f"by-{label}",
            "Metadata",
            version=max(10, s.version("Metadata")),
            Topics=[{"Name": None, "TopicId": topic.id}],
        )
    s.check("no-topics", "Metadata", version=max(1, s.version("Metadata")))
    describe_partitions(s, "partitions", b.name, a.name, s.name("none3"), "a b")
    for limit in (0, 1, 3, 4):
        describe_partitions(s, f"limit={limit}", a.name, b.name, ResponsePartitionLimit=limit)
    for topic, index in ((a, 1), (a, 5), (a, -1), (b, 0), (Topic("other"), 0)):
        describe_partitions(
            s,
            f"cursor={topic.name[-1]}{index}",
            a.name,
            b.name,
            Cursor={"TopicName": topic.name, "PartitionIndex": index},
        )
    s.check("cluster", "DescribeCluster")
    s.check("cluster-operations", "DescribeCluster", IncludeClusterAuthorizedOperations=True)
    for kind in (0, 2):
        s.check(f"cluster-endpoint={kind}", "DescribeCluster", EndpointType=kind)
    software: Struct = {"ClientSoftwareName": "test", "ClientSoftwareVersion": "1.0"}
    s.check("api-versions", "ApiVersions", **software)
    s.check("api-versions-too-new", "ApiVersions", version=99, **software)
    s.check(
        "invalid-software",
        "ApiVersions",
        version=max(3, s.version("ApiVersions")),
        ClientSoftwareName="a b",
        ClientSoftwareVersion="1",
    )
    s.check("version-too-new", "Metadata", version=99)
    s.check("version-removed", "Fetch", version=3)


VALUES: dict[str, list[str | None]] = {
    "retention.ms": [
        "5",
        " 5 ",
        "+5",
        "05",
        "-1",
        "-2",
        "5.0",
        "1e3",
        "0x10",
        "",
        "5s",
        None,
        str(2**63 - 1),
        str(2**63),
    ],
    "unclean.leader.election.enable": ["TRUE", " False ", "1", "yes", ""],
    "cleanup.policy": ["", "compact, delete", "delete,delete", "Compact", "compact,", "none"],
    "min.cleanable.dirty.ratio": [".5", "1.0E-4", "1", "1.", "0.5d", "1.1", "-0.1", "half"],
    "compression.type": ["zstd", " lz4 ", "GZIP", "none"],
    "message.timestamp.type": ["LogAppendTime", "createtime"],
    "min.insync.replicas": ["0", "9", str(2**31)],
    "segment.bytes": ["1048576", "13"],
    "segment.ms": ["0", "1"],
    "segment.index.bytes": ["3", "4"],
    "max.message.bytes": ["-1", "0"],
    "flush.messages": ["0", "1"],
    "flush.ms": ["-1", "0"],
    "file.delete.delay.ms": [str(2**40), "-1"],
    "delete.retention.ms": ["-1", str(2**62)],
    "max.compaction.lag.ms": ["0", "1"],
    "min.compaction.lag.ms": ["-1", "5"],
    "retention.bytes": ["-5"],
    "index.interval.bytes": ["-1", "0"],
    "segment.jitter.ms": ["-1"],
    "compression.gzip.level": ["-1", "0", "10"],
    "compression.lz4.level": ["0", "17"],
    "compression.zstd.level": ["0", "23"],
    "remote.storage.enable": ["false", "true"],
    "preallocate": ["false"],
    "local.retention.ms": ["-2"],
    "leader.replication.throttled.replicas": [""],
    "no.such.setting": ["1"],
    "log.retention.ms": ["1"],
}


def config_values(s: Session) -> None:
    for key, values in VALUES.items():
        for value in values:
            create(
                s,
                f"{key}={value!r}".replace(" ", "_"),
                new_topic(s.name("t"), config={key: value}),
                validateOnly=True,
            )
    lags = {"min.compaction.lag.ms": "9", "max.compaction.lag.ms": "8"}
    create(s, "lags", new_topic(s.name("t"), config=lags), validateOnly=True)
    odd = {
        "retention.ms": " +05 ",
        "unclean.leader.election.enable": "TRUE",
        "min.cleanable.dirty.ratio": "1e-4",
        "cleanup.policy": "compact , delete",
    }
    describe(s, "described", s.create_topic("odd", config=odd).name, list(odd))


def topic_configs(s: Session) -> None:
    name = s.create_topic("t", config={"retention.ms": "99999999999"}).name
    keys = ["retention.ms", "cleanup.policy", "segment.ms"]
    describe(s, "all", name, None)
    describe(s, "some", name, [*keys, "no.such.setting"], IncludeSynonyms=False)
    describe(s, "empty-list", name, [], IncludeSynonyms=False)
    describe(s, "documentation", name, ["flush.ms"], IncludeDocumentation=True)
    for label, other in {"unknown": s.name("none"), "invalid": "a b", "unnamed": ""}.items():
        describe(s, f"describe-{label}", other, None)
        change(s, f"change-{label}", other, ("retention.ms", SET, "1"))
        replace(s, f"replace-{label}", other, {"retention.ms": "1"})
    changes: dict[str, list[tuple[str, int, str | None]]] = {
        "set": [("segment.ms", SET, "600000")],
        "delete": [("retention.ms", DELETE, None)],
        "append": [("cleanup.policy", APPEND, "compact")],
        "append-again": [("cleanup.policy", APPEND, "compact")],
        "subtract": [("cleanup.policy", SUBTRACT, "delete")],
        "subtract-last": [("cleanup.policy", SUBTRACT, "compact")],
        "append-to-number": [("segment.ms", APPEND, "1")],
        "null": [("segment.ms", SET, None)],
        "invalid": [("retention.ms", SET, "7"), ("segment.ms", SET, "x")],
        "twice": [("segment.ms", SET, "1"), ("segment.ms", SET, "2")],
        "unknown-key": [("no.such.setting", SET, "1")],
        "delete-unknown-key": [("no.such.setting", DELETE, None)],
        "nothing": [],
    }
    for label, each in changes.items():
        change(s, label, name, *each)
        s.await_metadata()
        describe(s, f"{label}-result", name, keys)
    change(s, "validate-only", name, ("segment.ms", SET, "7"), ValidateOnly=True)
    replace(s, "replace-validate-only", name, {"segment.ms": "7"}, ValidateOnly=True)
    replace(s, "replace-invalid-value", name, {"segment.ms": "x"})
    replace(s, "replace-null", name, {"segment.ms": None})
    replace(s, "replace", name, {"retention.ms": "88888888888"})
    s.await_metadata()
    describe(s, "replace-result", name, keys)
    for api in ("AlterConfigs", "IncrementalAlterConfigs"):
        s.check(f"unknown-type-{api}", api, Resources=[{"ResourceType": 3, "ResourceName": name}])


def broker_configs(s: Session) -> None:
    keys = [
        "log.retention.ms",
        "log.retention.hours",
        "log.segment.bytes",
        "message.max.bytes",
        "num.partitions",
        "auto.create.topics.enable",
        "offsets.topic.replication.factor",
        "log.cleaner.backoff.ms",
        "replica.lag.time.max.ms",
        "num.io.threads",
        "group.min.session.timeout.ms",
        "log.cleanup.policy",
        "compression.type",
    ]
    describe(s, "some", "1", keys, BROKER)
    if s.version("DescribeConfigs") == s.latest("DescribeConfigs"):
        describe(s, "all", "1", None, BROKER, IncludeSynonyms=False, keep=without_installation)
    for other in ("2", "x"):
        describe(s, f"broker={other}", other, keys, BROKER)
    describe(s, "group", s.name("g"), None, GROUP)
    describe(s, "unnamed-group", "", None, GROUP)
    describe(s, "logger", "2", None, LOGGER)
    describe(s, "metrics", "none", None, METRICS)
    topic = s.create_topic("t")
    for key, value in (
        ("log.segment.bytes", "2000000"),
        ("log.retention.hours", "5"),
        ("log.roll.hours", "5"),
        ("num.partitions", "5"),
        ("message.max.bytes", "x"),
    ):
        change(s, key, "", (key, SET, value), kind=BROKER)
    s.await_metadata()
    describe(s, "defaults", "", None, BROKER)
    describe(s, "changed", "1", keys[:4], BROKER)
    describe(s, "inherited", topic.name, ["segment.bytes"])
    replace(s, "reset", "", {}, BROKER)
    s.await_metadata()
    describe(s, "defaults-after-reset", "", None, BROKER)


def quotas(s: Session) -> None:
    def alter(
        label: str, entity: Mapping[str, str | None], *ops: tuple[str, float | None], **more: Any
    ) -> None:
        s.check(
            label,
            "AlterClientQuotas",
            **more,
            Entries=[
                {
                    "Entity": [
                        {"EntityType": kind, "EntityName": name} for kind, name in entity.items()
                    ],
                    "Ops": [
                        {"Key": key, "Value": value or 0, "Remove": value is None}
                        for key, value in ops
                    ],
                }
            ],
        )

    def show(label: str, *filters: tuple[str, int, str | None], strict: bool = False) -> None:
        s.check(
            label,
            "DescribeClientQuotas",
            Strict=strict,
            Components=[
                {"EntityType": kind, "MatchType": how, "Match": name} for kind, how, name in filters
            ],
        )

    rate, client = "producer_byte_rate", {"client-id": "limited"}
    entities: list[Mapping[str, str | None]] = [
        client,
        {"user": "u", **client},
        {"user": "u", "client-id": None},
    ]
    for n, entity in enumerate(entities):
        alter(f"set-{n}", entity, (rate, 1e6), ("request_percentage", 12.5))
    alter("validate-only", {"user": "v"}, (rate, 5), ValidateOnly=True)
    for value in (0, -1, 1.5, 1e30):
        alter(f"value={value}", client, (rate, value))
    alter("unknown-key", client, ("speed", 1))
    alter("key-twice", client, (rate, 1), (rate, 2))
    alter("no-entity", {}, (rate, 1))
    alter("unknown-entity", {"planet": "x"}, (rate, 1))
    alter("empty-name", {"user": ""}, (rate, 1))
    alter("ip-and-user", {"ip": "127.0.0.1", "user": "u"}, (rate, 1))
    s.await_metadata()
    show("all")
    for strict in (False, True):
        show(f"exact-{strict}", ("client-id", 0, "limited"), strict=strict)
        show(f"default-{strict}", ("client-id", 1, None), strict=strict)
        show(f"any-{strict}", ("user", 2, None), strict=strict)
    show("exact-without-name", ("user", 0, None))
    show("default-with-name", ("user", 1, "u"))
    show("unknown-match", ("user", 7, None))
    show("unknown-type", ("planet", 2, None))
    show("type-twice", ("user", 2, None), ("user", 2, None))
    show("ip-with-user", ("ip", 2, None), ("user", 2, None))
    for n, entity in enumerate(entities):
        alter(f"remove-{n}", entity, (rate, None), ("request_percentage", None))
    s.await_metadata()
    show("none-left")


SCRIPTS = [topic_creation, topic_changes, cluster_metadata, config_values, topic_configs]
ALONE = [broker_configs, quotas]
