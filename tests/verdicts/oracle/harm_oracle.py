"""Would a user call this run harmed in a way that they did not accept?

It knows only what the user knows: the scenario, and the events that `brokerscope trace` exports.
"""

import collections

KINDS = [
    "record.made",
    "record.sent",
    "record.refused",
    "record.derived",
    "record.polled",
    "record.effect",
    "batch.sent",
    "batch.acknowledged",
    "batch.failed",
    "alarm.raised",
    "row.written",
    "records.compacted",
    "audit.read",
]
NO_LOSS = {"default", "at-least-once", "effectively-once", "exactly-once", "latest-value"}
NO_REPEAT = {"at-most-once", "effectively-once", "exactly-once"}


class Events:
    """What happened to each record, which is a pair of its client and its number."""

    def __init__(self, events):
        self.key, self.effects, self.definite_failures = {}, collections.defaultdict(list), 0
        self.acked, self.failed, self.alarmed, self.rows, self.compacted = (
            set(),
            set(),
            set(),
            set(),
            set(),
        )
        self.written, self.in_log = collections.defaultdict(set), set()  # the first is by topic
        self.dead_letters = collections.Counter()  # the copies of each that nobody reads
        origin, batches, contents, polled = {}, collections.defaultdict(dict), {}, {}
        read = set()
        for e in events:
            kind, node, at = e["kind"], e["node"], e.get("partition")
            own = (
                [(node, e["record"] + i) for i in range(e.get("count", 1))] if "record" in e else []
            )
            batch = batches[node, e["batch"]] if "batch" in e else {}
            if kind == "record.made":
                self.key[own[0]] = e["key"]
            if kind == "record.derived":
                origin[own[0]] = polled[node, at, e["offset"]]
            if kind == "record.sent":
                if e["index"] == 0:
                    batch = batches[node, e["batch"]] = {}  # a new process reuses the numbers
                batch.update({e["index"] + i: one for i, one in enumerate(own)})
            if kind == "batch.sent":
                contents[at, e["content"]] = batch
            if kind == "batch.acknowledged":
                self.acked.update(batch.values())
                self.written[at.split("/")[0]].update(
                    origin.get(one, one) for one in batch.values()
                )
            if kind == "record.refused" or (kind == "batch.failed" and e["outcome"] == "failed"):
                self.failed.update(own or batch.values())
                self.definite_failures += e["count"]
            if kind == "alarm.raised":
                self.alarmed.update(own)
            if kind == "row.written":
                self.rows.update(own)
            if kind == "records.compacted":
                contents[at, e["left"]] = old = contents[at, e["content"]]
                self.compacted.update(
                    old[offset - e["batch_offset"]] for offset in range(e["from"], e["to"])
                )
            if kind == "audit.read":
                self.in_log.update(contents.get((at, e["content"]), {}).values())
            if kind == "audit.read" and at.startswith("retry/") and "retry/0" not in read:
                copies = contents.get((at, e["content"]), {}).values()
                self.dead_letters.update(origin[one] for one in copies)
            if kind == "record.polled":
                read.add(at)
                for offset in range(e["offset"], e["offset"] + e["count"]):
                    one = contents[at, e["content"]][offset - e["batch_offset"]]
                    polled[node, at, offset] = origin.get(one, one)
            if kind == "record.effect":
                self.effects[e["effect"]].append(polled[node, at, e["offset"]])

    def missing_because(self, record, effect):
        if record in self.compacted:
            return "compacted"
        if record in self.in_log:
            return (
                "dead-letter"
                if effect == "charge" and record in self.written["retry"]
                else "skipped"
            )
        if record in self.acked:
            return "lost"
        if record in self.rows:
            return "unpublished"
        return "failed" if record in self.alarmed else "dropped"

    def harms(self, effect, records):
        """Pairs of a record and what happened to it."""
        done = [one for one in self.effects[effect] if one in records]
        times, newest, last = collections.Counter(done), {}, {}
        found = {(one, "repeated") for one in records if times[one] > 1}
        found |= {(one, self.missing_because(one, effect)) for one in records if times[one] == 0}
        found |= {
            (one, "lost-later")
            for one in done
            if one in self.acked and one not in self.in_log | self.compacted
        }
        for one in done:
            key = self.key[one]
            if one < newest.get(key, one):
                found.add((one, "late"))
            newest[key], last[key] = max(newest.get(key, one), one), one
        return found | {(one, "stale") for key, one in last.items() if one != newest[key]}


def allows(limit, count):
    return limit == ">= 0" or (
        count == limit if isinstance(limit, int) else count <= int(limit.removeprefix("<= "))
    )


def guarantees_of(expect, effect, topic):
    asked = expect.get("guarantee", [])
    asked = asked.get(effect, asked.get(topic, [])) if isinstance(asked, dict) else asked
    asked = {asked} if isinstance(asked, str) else set(asked)
    return asked if asked - {"key-order"} else asked | {"default"}


def complaints(events, flows, expect):
    """`flows` has the sender, the topic and the number of records for each side effect."""
    run, found, counts, untold = Events(events), [], collections.Counter(), set()
    for effect, (sender, topic, count) in flows.items():
        asked = guarantees_of(expect, effect, topic)
        records = {(sender, n) for n in range(1, count + 1)}
        newest = {
            run.key[one]: one for one in sorted(records & (run.acked | set(run.effects[effect])))
        }
        for record, harm in run.harms(effect, records):
            is_old = harm == "compacted" or record < newest.get(run.key.get(record), record)
            is_loss = harm in (
                "compacted",
                "dead-letter",
                "skipped",
                "lost",
                "unpublished",
                "dropped",
            )
            keys = {
                "repeated": ["dup-effect"],
                "late": ["order-key"],
                "stale": ["order-key"],
                "failed": ["failed"],
                "lost": ["lost-acked"],
                "lost-later": ["lost-acked"],
                "dropped": ["lost-unheard"],
                "unpublished": ["ghost-effect"],
                "dead-letter": ["dead-letters"],
            }.get(harm, [])
            is_intended = (harm == "dead-letter" and "dead-letters" in expect) or (
                is_old and "latest-value" in asked
            )
            keys += ["lost-effect"] * (is_loss and not is_intended)
            counts.update(
                [(key, scope) for key in keys * (harm != "stale") for scope in (None, effect)]
            )
            untold |= {record} if harm == "failed" and record not in run.failed else set()
            ruled_out_by = {
                "repeated": NO_REPEAT,
                "late": {"key-order"},
                "stale": {"latest-value"},
            }.get(harm, NO_LOSS)
            if is_old and (is_loss or harm == "failed"):
                ruled_out_by = ruled_out_by - {"latest-value"}
            if asked & ruled_out_by and not any(
                key in expect and (not isinstance(expect[key], dict) or effect in expect[key])
                for key in keys
            ):
                found.append(f"{record} for {effect}: {harm}")
    if guarantees_of(expect, None, "orders") & NO_REPEAT:
        found += [f"{one}: dead letter repeated" for one, n in run.dead_letters.items() if n > 1]
    counts["failed", None] = run.definite_failures + len(untold)
    for key, limits in expect.items():
        for scope, limit in limits.items() if isinstance(limits, dict) else [(None, limits)]:
            if key != "guarantee" and not allows(limit, counts[key, scope]):
                found.append(f"{key} is {counts[key, scope]}")
    return found
