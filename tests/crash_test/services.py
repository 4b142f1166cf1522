"""Runs crash-test on one billing service in each of its modes.

Each service reads `orders`, charges each order by creating a file, and sends an invoice. The modes
`correct` and `transactional` must pass. Every other mode is a classic bug, which must be found
within a minute.
"""

import argparse
import json
import subprocess
import sys
import tempfile
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
TOOLS = ROOT / "build/tools"
SERVICES = HERE / "services"

CHARGES = ["--exactly-once", "cmd:ls charges | cut -d. -f1"]
# What each mode must be accused of.
MODES = {
    "correct": None,
    "transactional": None,
    "commits-first": "missing",
    "not-idempotent": "duplicated",
    "ignores-send-errors": "missing",
    "thread-pool": "missing",
    "no-flush": "missing",
    "offsets-outside": "duplicated",
}
JAVA = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m"]
QUIET = "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn"


def install(kind, manifest, folder):
    subprocess.run([ROOT / ".ci/install", kind, ROOT / manifest, TOOLS / folder], check=True)
    return TOOLS / folder


def python():
    return [sys.executable, SERVICES / "billing.py"]


def node():
    folder = install("node", "tests/clients/package.json", "clients/node")
    return ["env", f"NODE_PATH={folder / 'node_modules'}", "node", SERVICES / "billing.mjs"]


def compiled(jars, sources):
    classes = TOOLS / f"billing-{sources[-1]}"
    files = [SERVICES / f"{name}.java" for name in sources]
    subprocess.run(["javac", "-proc:none", "-cp", jars / "*", "-d", classes, *files], check=True)
    return [*JAVA, QUIET, "-cp", f"{classes}:{jars}/*", sources[-1]]


def java():
    return compiled(install("java", "tests/clients/pom.xml", "clients/java"), ["Billing"])


def spring():
    jars = install("java", "tests/conformance/programs/pom.xml", "kafka-programs")
    return compiled(jars, ["Billing", "SpringBilling"])


def go():
    program = TOOLS / "billing-go"
    subprocess.run(["go", "build", "-o", program, "."], cwd=SERVICES / "go", check=True)
    return [program]


LANGUAGES = {one.__name__: one for one in (python, node, java, spring, go)}


def run(options, program, mode):
    """Prints one line, and returns whether the result is right."""
    has_transactions = mode in ("transactional", "offsets-outside")
    invoices = ["--exactly-once" if has_transactions else "--at-least-once", "topic:invoices"]
    budget = "60s" if MODES[mode] else options.budget
    began = time.monotonic()
    with tempfile.TemporaryDirectory() as temporary:
        done = subprocess.run(
            [options.brokerscope, "-q", "--json", "crash-test", "client-orders"]
            + [*CHARGES, *invoices]
            + ["--budget", budget, "--instances", options.instances, "--count", "20"]
            + ["--save", options.out or temporary, "--", *program, mode],
            stdout=subprocess.PIPE,
            check=False,
        )
    seconds = time.monotonic() - began
    trials = json.loads(done.stdout or "{}").get("trials", [])
    failed = [one for one in trials if one["status"] == "failed"]
    if MODES[mode]:
        differences = [one for trial in failed for one in trial["differences"]]
        is_right = done.returncode == 1 and any(one[MODES[mode]] for one in differences)
        is_right = is_right and seconds < options.limit
    else:
        is_right = done.returncode == 0
    doubts = [f"{one['name']}?" for one in trials if one["status"] == "unconfirmed"]
    names = " ".join([one["name"] for one in failed] + doubts)
    result = "ok  " if is_right else "FAIL"
    print(f"{result} {options.language} {mode}: {seconds:.0f} s, {len(trials)} trials {names}")
    if not is_right:
        for one in failed:
            print(*one["harm"], one["output"], sep="\n")
    sys.stdout.flush()
    return is_right


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("brokerscope")
    parser.add_argument("language", choices=LANGUAGES)
    parser.add_argument("--modes", nargs="+", choices=MODES, default=list(MODES))
    parser.add_argument("--budget", default="60s", help="for the correct modes")
    parser.add_argument("--repeat", type=int, default=1, help="likewise")
    parser.add_argument("--limit", type=float, default=60, help="seconds to find a bug")
    parser.add_argument("--instances", default="1")
    parser.add_argument("--out", help="keep failed trials here")
    options = parser.parse_args()
    program = LANGUAGES[options.language]()
    # Spring closes its producer itself.
    modes = [one for one in options.modes if (options.language, one) != ("spring", "no-flush")]
    runs = [one for one in modes for _ in range(1 if MODES[one] else options.repeat)]
    results = [run(options, program, mode) for mode in runs]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
