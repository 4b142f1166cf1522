"""The scripts of the Requests part."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial

from . import (
    admin,
    authorization,
    groups,
    later,
    migration,
    outage,
    reassignment,
    records,
    security,
    sequences,
    share,
    state_sequences,
    transactions,
)
from rig.releases import numbers
from rig.session import Script, Session

# Of both clusters. All other settings have Kafka's defaults.
SETTINGS = {
    "offsets.topic.num.partitions": "3",
    "transaction.state.log.num.partitions": "3",
    "transaction.abort.timed.out.transaction.cleanup.interval.ms": "500",
    "group.initial.rebalance.delay.ms": "0",
    "auto.leader.rebalance.enable": "false",
    "log.initial.task.delay.ms": "3600000",  # retention must not delete the old records
    "log.cleaner.backoff.ms": "200",
}
ASSIGNMENT_INTERVAL = "group.consumer.assignment.interval.ms"


def settings_for(release: str) -> dict[str, str]:
    """Without the interval between assignments, no response depends on the machine's speed."""
    return SETTINGS | ({ASSIGNMENT_INTERVAL: "0"} if numbers(release) >= (4, 3) else {})


def drawn(
    kind: Callable[[Session, sequences.Dice], None], seed: int, alone: bool = False
) -> Script:
    """These scripts poll, so a random version for each request would not be the same twice."""
    dice = sequences.Dice(name := f"random-{kind.__name__.replace('_', '-')}-{seed}")
    return Script(name, lambda s: kind(s, dice), max if seed % 2 else min, alone)


def security_scripts() -> Iterator[Script]:
    with_acls = partial(Script, alone=True, settings=authorization.SETTINGS)
    for end, pick in (("lowest", min), ("highest", max)):
        yield Script(f"security-disabled-{end}", security.security_disabled, pick)
        yield Script(f"security-group-settings-{end}", security.group_settings, pick)
        yield with_acls(f"security-acls-{end}", security.acl_changes, pick)
    yield Script("security-scram", security.scram_credentials, max)
    yield with_acls("security-rights", authorization.authorization, max)


def share_scripts(seeds: Sequence[int], release: str) -> Iterator[Script]:
    at_once = (("group.share.assignment.interval.ms", "0"),) if numbers(release) >= (4, 3) else ()
    settings = share.SETTINGS + at_once
    for run in share.SCRIPTS:
        for end, pick in (("lowest", min), ("highest", max)):
            yield Script(f"share-{run.__name__}-{end}", run, pick, settings=settings)
    for seed in seeds:
        dice = sequences.Dice(name := f"share-random-{seed}")
        yield Script(name, partial(share.deliveries, dice=dice), max, settings=settings)
    yield Script("share-rights", share.rights, max, settings=settings + authorization.SETTINGS)


def all_scripts(seeds: Sequence[int], release: str) -> Iterator[Script]:
    of_groups = (*groups.SCRIPTS, *migration.SCRIPTS)
    alone = (*admin.ALONE, *reassignment.ALONE)
    of_admins = (*admin.SCRIPTS, *reassignment.SCRIPTS, *alone)
    for run in (*records.SCRIPTS, *of_groups, *transactions.SCRIPTS, *of_admins):
        name = run.__name__.replace("_", "-")
        yield Script(f"{name}-lowest", run, min, run in alone)
        yield Script(f"{name}-highest", run, max, run in alone)
    yield from security_scripts()
    for run in later.SCRIPTS:
        yield Script(run.__name__.replace("_", "-"), run, max)
    if numbers(release) >= (4, 2):
        yield from share_scripts(seeds, release)
    if numbers(release) >= (4, 3):
        interval = ((ASSIGNMENT_INTERVAL, str(later.INTERVAL_MS)),)
        yield Script("assignment-interval", later.assignment_interval, max, settings=interval)
    for seed in seeds:
        for kind in sequences.KINDS:
            dice = sequences.Dice(name := f"random-{kind.__name__}-{seed}")
            yield Script(name, partial(kind, dice=dice), dice.pick)
        yield drawn(state_sequences.transactions, seed)
        yield drawn(state_sequences.group_admin, seed)
    yield Script("migration-failover", migration.migration_failover, max, alone=True)
    yield Script("txn-failover", transactions.txn_failover, max, alone=True)
    yield Script("stalled-reassignment", reassignment.stalled_reassignment, max, alone=True)
    yield Script("outage", outage.outage, max, alone=True)
    # They leave broker 2 down.
    yield from (drawn(state_sequences.reassignments, seed, alone=True) for seed in seeds)
