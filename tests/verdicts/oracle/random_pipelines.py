"""Random scenarios: pipelines, retry groups, outboxes, compaction, failed sends and `expect`."""

import random

GUARANTEES = [
    "none",
    "at-most-once",
    "at-least-once",
    "effectively-once",
    "latest-value",
    "key-order",
    ["at-least-once", "key-order"],
    ["none", "key-order"],
]


def consumer(dice, group, topic, process, **more):
    settings = {
        "group.id": group,
        "auto.offset.reset": dice.choice(["earliest"] * 7 + ["latest"]),
        "isolation.level": "read_committed",
        "session.timeout.ms": "6s",
        "heartbeat.interval.ms": "2s",
    }
    return {
        "consumer": settings,
        "subscribe": topic,
        "restart.after": "1s",
        "process": {"takes": "30ms", **process},
        **more,
    }


def shop(dice, count):
    producer = dice.choice(
        [
            {},
            {},
            {"acks": 1},
            {"linger.ms": 600},
            {"delivery.timeout.ms": "3s", "request.timeout.ms": "1s"},
        ]
    )
    sends = [
        {"topic": "orders", "count": count, "start": "1s", "every": "400ms", "key": "k{n % 3}"}
    ]
    if dice.random() < 0.15:
        sends = [
            {**sends[0], "count": count - 2},
            {**sends[0], "count": 2, "start": "12s", "size": "2MB"},
        ]
    client = {
        "producer": producer,
        "send": sends,
        "on.failure": dice.choice(["alarm", "alarm", "alarm", "ignore"]),
    }
    if write := dice.choice([None, None, None, "database-first", "outbox"]):
        client["database"] = {"orders": {"write": write}}
    else:
        client["on.restart"] = dice.choice(["next", "resend"])
    return client


def billing(dice, topic):
    charge = {"effect": "charge", "commit": dice.choice(["after", "after", "before", "auto"])}
    if dice.random() < 0.25:
        charge["sink"] = {"sqlite": "payments", "inbox": "insert-first"}
    second = dice.choice([None, None, "release", "retry", "dead", "skip"])
    errors = {
        "fails": [{"record": "shop/3"}, {"record": "shop/7"}],
        "on.error": "skip" if second == "skip" else {"dead-letter": "retry"},
    }
    clients = {
        "billing": consumer(
            dice, "billing", topic, charge | (errors if second in ("retry", "dead", "skip") else {})
        )
    }
    if second in ("release", "retry"):
        clients["second"] = consumer(
            dice, "second", topic if second == "release" else "retry", charge
        )
        clients["second"]["consumer"]["auto.offset.reset"] = "earliest"
    elif dice.random() < 0.3:
        clients["billing-b"] = clients["billing"]
    return clients


def fault(dice, consumers):
    node, nth, at = dice.choice(consumers), dice.randint(1, 6), f"{dice.randint(1500, 4500)}ms"
    return dice.choice(
        [
            [
                {
                    "when": {"record.taken": {"node": node}, "nth": nth},
                    "do": {"crash": node},
                    "for": "1s",
                }
            ],
            [
                {
                    "when": {"record.processed": {"node": node}, "nth": nth},
                    "do": {"crash": node},
                    "for": "1s",
                }
            ],
            [
                {
                    "when": {"record.taken": {"node": node}, "nth": nth},
                    "do": {"pause": node},
                    "for": "9s",
                }
            ],
            [{"at": at, "do": {"crash": "shop"}, "for": "500ms"}],
            [{"at": at, "do": {"isolate": "shop"}, "for": "6s"}],
            [
                {
                    "at": "2s",
                    "do": {
                        "cut": [
                            "leader(orders/0)",
                            ["follower(orders/0, 1)", "follower(orders/0, 2)"],
                        ]
                    },
                    "for": "2s",
                },
                {"at": "3500ms", "do": {"crash": "leader(orders/0)"}, "for": "12s"},
            ],
        ]
    )


def expectations(dice, flows):
    expect = {}
    if (form := dice.random()) < 0.4:
        expect["guarantee"] = dice.choice(GUARANTEES)
    elif form < 0.7:
        expect["guarantee"] = {
            dice.choice([effect, topic]): dice.choice(GUARANTEES)
            for effect, (_, topic, _) in flows.items()
            if effect != "mail" and dice.random() < 0.8
        }
    for key in ("lost-acked", "lost-unheard", "ghost-effect"):
        if dice.random() < 0.2:
            expect[key] = ">= 0"
    for key in ("failed", "dead-letters", "lost-effect", "dup-effect", "order-key"):
        if dice.random() < 0.25:
            limit = dice.choice([0, 2, "<= 1", "<= 3", ">= 0", ">= 0"])
            has_scope = key.endswith(("effect", "key")) and dice.random() < 0.4
            expect[key] = {dice.choice(list(flows)): limit} if has_scope else limit
    return {key: value for key, value in expect.items() if value != {}}


def scenario_and_flows(seed):
    """The flows have the sender, the topic and the number of records for each side effect."""
    dice = random.Random(seed)
    count = dice.randint(9, 16)
    topics = {"orders": {"partitions": dice.randint(1, 2)}, "clean": {}, "retry": {}}
    clients, flows = {"shop": shop(dice, count)}, {"charge": ("shop", "orders", count)}
    if commit := dice.choice([None, None, None, "after", "before", "in-transaction"]):
        producer = (
            {"transactional.id": "cleaner"} if commit == "in-transaction" else {"linger.ms": 200}
        )
        clients["cleaner"] = consumer(
            dice, "cleaner", "orders", {"emit": "clean", "commit": commit}, producer=producer
        )
    clients |= billing(dice, "clean" if commit else "orders")
    if dice.random() < 0.3:
        clients["mailer"] = consumer(
            dice, "mailer", "orders", {"effect": "mail", "commit": "after"}
        )
        flows["mail"] = flows["charge"]
    consumers = [name for name in clients if name not in ("shop", "billing-b", "second")]
    if dice.random() < 0.25:
        topics["prices"] = {
            "config": {
                "cleanup.policy": "compact",
                "segment.bytes": "300B",
                "min.cleanable.dirty.ratio": 0.1,
            }
        }
        clients["feed"] = {
            "send": {
                "topic": "prices",
                "count": 20,
                "start": "1s",
                "every": "100ms",
                "key": "p{n % 3}",
            }
        }
        clients["cache"] = consumer(
            dice,
            "cache",
            "prices",
            {"effect": "store", "commit": "after"},
            start=dice.choice(["0s", "12s"]),
        )
        flows["store"] = ("feed", "prices", 20)
    config = {
        "min.insync.replicas": 2,
        "default.replication.factor": 3,
        "offsets.topic.num.partitions": 1,
        "log.cleaner.backoff.ms": 2000,
        "transaction.state.log.num.partitions": 1,
        "group.initial.rebalance.delay.ms": 0,
    }
    faults = [one for _ in range(dice.randint(0, 2)) for one in fault(dice, consumers)]
    return {
        "scenario": f"pipeline-{seed}",
        "title": "A random pipeline",
        "seed": seed,
        "cluster": {"brokers": 3, "config": config, "topics": topics},
        "clients": clients,
        "faults": faults,
        "expect": expectations(dice, flows),
    }, flows
