"""No harmed run passes, no unharmed run fails, and the lines that a failure suggests work."""

import collections
import json
import os
import subprocess

from harm_oracle import KINDS, complaints
from random_pipelines import scenario_and_flows

FIRST = int(os.environ.get("BROKERSCOPE_FIRST_SEED", "1"))
RUNS = int(os.environ.get("BROKERSCOPE_RUNS", "150"))


def brokerscope(scenario, command, *options):
    return subprocess.run(
        [os.environ["BROKERSCOPE_EXECUTABLE"], command, "-", "--json", *options],
        input=json.dumps(scenario),
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )


def proves_nothing(report):
    """A named guarantee is not judged if the run could not have violated it."""
    return report["verdict"] == "inconclusive" and all(
        row["status"] == "held" or row["reason"].startswith(("no record of", "no two delivered"))
        for row in report["guarantees"]
    )


def disagreement(seed, verdicts):
    scenario, flows = scenario_and_flows(seed)
    done = brokerscope(scenario, "run")
    assert done.returncode in (0, 1), f"seed {seed}: {done.stderr}"
    report = json.loads(done.stdout)
    verdicts[report["verdict"]] += 1
    events = brokerscope(
        scenario, "trace", *(word for kind in KINDS for word in ("--kind", kind))
    ).stdout
    harms = complaints(map(json.loads, events.splitlines()), flows, scenario["expect"])
    if report["verdict"] in ("as-expected", "vacuous"):
        return f"it passes despite {harms}" if harms else None
    if not harms and not proves_nothing(report):
        return f"it is {report['verdict']} without harm"
    if "accept" not in report:
        return None if "no two delivered" in done.stdout else "no line accepts it"
    pasted = [
        word
        for key, value in report["accept"].items()
        for word in ("--set", f"expect.{key}=null", "--set", f"expect.{key}={value}")
    ]
    again = json.loads(brokerscope(scenario, "run", *pasted).stdout)["verdict"]
    return (
        None
        if again in ("as-expected", "vacuous")
        else f"it is still {again} with {report['accept']}"
    )


def test_a_repeated_dead_letter_is_harm():
    assert disagreement(101005, collections.Counter()) is None


def test_the_verdict_agrees_with_the_oracle():
    verdicts = collections.Counter()
    wrong = [
        f"seed {seed}: {why}"
        for seed in range(FIRST, FIRST + RUNS)
        if (why := disagreement(seed, verdicts))
    ]
    print(dict(verdicts), *wrong, sep="\n")
    assert not wrong
    assert min(verdicts["as-expected"], verdicts["not-as-expected"]) > RUNS // 5
