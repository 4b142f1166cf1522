"""Following the report's advice for one row clears that row, and changes no other."""

import json
import random
import re
from pathlib import Path

import pytest
from conftest import cases_in

GATE = " --require at-least-once --faults one-broker --runs 4"
SAFE = {
    "acks": "all",
    "auto.offset.reset": "earliest",
    "enable.idempotence": "true",
    "enable.auto.commit": "false",
    "enable.auto.offset.store": "false",
    "replication.factor": "3",
    "default.replication.factor": "3",
    "min.insync.replicas": "2",
}
# Each has a row that does not pass. The same unknowns recur, so a remedy that is too wide shows.
PARTS = [files for files, _ in cases_in("open_rows.txt").values()]


def filled_in(entry):
    """What a user would write for the words in capitals."""
    entry = re.sub(r"([\w.]+): VALUE", lambda key: f"{key[1]}: {SAFE[key[1]]}", entry)
    for word, value in [("REASON", "reviewed"), ("LIBRARY", "java"), ("CLUSTER", "assumed")]:
        entry = entry.replace(word, value)
    return entry


def state_of(report):
    return {
        row["name"]: (
            row,
            [
                (one["rule"], one["text"], one["accepted"])
                for one in report["problems"]
                if one["row"] == row["name"]
            ],
        )
        for row in report["inventory"]
    }


@pytest.mark.parametrize("seed", range(4))
def test_advice_clears_its_row_and_no_other(audit, seed):
    draw = random.Random(seed)
    # Between them, the seeds have every part, and each has some parts twice.
    for number, files in enumerate(PARTS[seed::4] + draw.sample(PARTS, 2)):
        audit.write({f"{number}/{name}": text for name, text in files.items()})
    report = audit.json("." + GATE, code=1)
    names = [row["name"] for row in report["inventory"] if row["verdict"] != "pass"]
    assert len(names) >= len(PARTS[seed::4]) + 2
    draw.shuffle(names)
    for name in names:
        before = state_of(report)
        # An answer can raise the next question: a library, and then its settings.
        for _ in range(3):
            problems = [
                one for one in report["problems"] if one["row"] == name and not one["accepted"]
            ]
            if not problems:
                break
            with Path("brokerscope.audit.yaml").open("a") as file:
                for advice in (one["advice"] for one in problems):
                    file.write(f"{advice['section']}:\n  {json.dumps(advice['row'])}:\n")
                    file.write(f"    {filled_in(advice['add'])}\n")
            report = audit.json("." + GATE, code=None)
        after = state_of(report)
        assert after.pop(name)[0]["verdict"] in ("pass", "accepted")
        del before[name]
        assert after == before
    assert report["verdict"] == "pass"
