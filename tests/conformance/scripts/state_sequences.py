"""Random requests for transactions, reassignments and the administration of a group, with repeated
and invalid entries. The state is read after each one, so a rejected request must leave the same."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TypeVar

from .admin import describe_partitions
from .groups import Group, Member
from .reassignment import ALTER, LIST
from .sequences import Dice
from .transactions import Producer, describe_producers, read
from rig.clusters import accepts_connections, wait_until
from rig.session import Session, Topic
from rig.wire import Struct

T = TypeVar("T")
STEPS = 25
INIT_WITH_EPOCH = 3  # the first version of InitProducerId that has one


def several(dice: Dice, choices: Sequence[T]) -> list[T]:
    return [dice.pick(choices) for _ in range(dice.pick([1, 1, 2, 3]))]


def transactions(s: Session, dice: Dice) -> None:
    topic, group = s.create_topic("t", [[1], [1]]), Group(s, "g")
    producer = Producer(s, "id").start()
    actions = ["send", "send", "write", "add", "offset", "end", "end", "init", "bump"]
    # Committing without offsets that were rejected would really tear the transaction.
    must_abort: set[int] = set()  # by epoch
    for step in range(STEPS):
        action = dice.pick(actions)
        label, epoch = f"{step}-{action}", max(producer.epoch + dice.pick([0, 0, 0, -1, 2]), 0)
        given = min(epoch, producer.epoch)  # the checks take a write's higher epoch for a restart
        match action:
            case "send":
                producer.send(label, topic, dice.pick([0, 1]))
            case "write":
                producer.write(label, topic, dice.pick([0, 1]), given)
            case "add":
                producer.add(label, topic, *several(dice, [0, 1, 7]), V3AndBelowProducerEpoch=epoch)
            case "offset":
                if not producer.bumps and dice.pick([True, True, False]):
                    producer.add_offsets(f"{label}-add", group, ProducerEpoch=epoch)
                if producer.commit_offset(label, group, topic, 0, ProducerEpoch=given):
                    must_abort.add(given)
            case "end":
                known = producer.id + dice.pick([0] * 5 + [100000])
                commit = dice.pick([True, True, False]) and epoch not in must_abort
                producer.end(label, commit, ProducerId=known, ProducerEpoch=epoch)
            case "init":
                producer.init(label, dice.pick([600000, 600000, 0]))
            case _:
                version = max(s.version("InitProducerId"), INIT_WITH_EPOCH)
                producer.init(label, version=version, ProducerId=producer.id, ProducerEpoch=epoch)
        producer.await_state("Empty", "Ongoing", "CompleteCommit", "CompleteAbort")
        is_fenced = producer.describe(f"{label}-state")["ProducerEpoch"] != producer.epoch
        if is_fenced and dice.pick([True, False]):
            producer.start()
    describe_producers(s, "producers", topic, 0, 1)
    read(s, "open", topic)
    producer.start()  # which aborts what is open
    read(s, "end", topic)
    group.offsets("offsets", topic)


def await_live_replicas(s: Session, topic: Topic) -> None:
    def are_in_sync() -> bool:
        partitions = describe_partitions(s, None, topic.name)["Topics"][0]["Partitions"]
        return all({*s.brokers} & {*p["ReplicaNodes"]} <= {*p["IsrNodes"]} for p in partitions)

    s.await_metadata()
    wait_until("the running replicas are in sync", are_in_sync)


def reassignments(s: Session, dice: Dice) -> None:
    """Broker 2 is down and stays down, so a move to it is in progress until it is replaced."""
    if accepts_connections(s.cluster.ports[2]):
        s.cluster.stop_broker(2)
    s.brokers.remove(2)
    topic = s.create_topic("t", [[1, 3], [3, 1]], {"min.insync.replicas": dice.pick("122")})
    valid = [[1], [3], [1, 3], [3, 1], [2], [2, 3], [1, 2], [3, 2, 1], None, None]
    for step in range(STEPS // 2):
        # Two valid targets for one partition would leave a state that depends on timing.
        entries: list[Struct] = [
            {"PartitionIndex": index, "Replicas": dice.pick(valid)} for index in (0, 1, 7)
        ]
        entries += [{"PartitionIndex": 0, "Replicas": dice.pick([[], [1, 1], [9]])}, entries[0]]
        name = dice.pick([topic.name] * 9 + [s.name("none")])
        may_resize = s.version(ALTER) == 0 or dice.pick([True, True, False])
        topics = [{"Name": name, "Partitions": several(dice, entries)}]
        s.check(f"{step}-move", ALTER, Topics=topics, AllowReplicationFactorChange=may_resize)
        await_live_replicas(s, topic)
        describe_partitions(s, f"{step}-state", topic.name)
        indexes = [0, 1, *several(dice, [0, 7])]
        s.check(f"{step}-list", LIST, Topics=[{"Name": topic.name, "PartitionIndexes": indexes}])
    s.delete_topic(topic)


def group_admin(s: Session, dice: Dice) -> None:
    topics = [s.create_topic(name, [[1], [1]]) for name in "tu"] * 2 + [Topic(s.name("none"))]
    group = Group(s, "g")
    member = Member(group, "a", topics[0], "i")
    actions = ["join", "commit", "commit", "commit", "forget", "forget", "remove", "remove"]
    exists = False
    for step in range(STEPS):
        action = dice.pick([*actions, "delete", "describe"])
        label, topic = f"{step}-{action}", dice.pick(topics)
        partitions, names = several(dice, [0, 0, 1, 1, 7, -1]), several(dice, [group.id])
        match action:
            case "join":
                member.id = ""
                member.join(label)
                member.sync(f"{label}-sync", member)
            case "commit":
                # A rejected commit creates the group, which Kafka shows only after another write.
                text = dice.pick(["", "a", None, "x" * 4097 if exists else "x"])
                group.commit(label, topic, step, partitions, text)
            case "forget":
                group.delete_offsets(label, topic, partitions)
            case "remove":
                known = [("", "i"), (member.id, "i"), (member.id, None), ("x", "i"), ("", "x")]
                members = [{"MemberId": m, "GroupInstanceId": i} for m, i in several(dice, known)]
                version = max(s.version("LeaveGroup"), 3)
                group.check(label, "LeaveGroup", version=version, GroupId=group.id, Members=members)
            case "delete":
                group.check(label, "DeleteGroups", GroupsNames=names)
            case _:
                group.check(label, "DescribeGroups", Groups=names)
        exists = group.describe(f"{label}-state")["Groups"][0]["GroupState"] != "Dead"
        group.offsets(f"{label}-offsets")
