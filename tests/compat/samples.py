"""Runs the executable under test, and compares its output with a stored sample."""

import gzip
import json
import os
import subprocess


def executable():
    return os.environ["BROKERSCOPE_EXECUTABLE"]


def run(*args, codes=(0,)):
    done = subprocess.run(
        [executable(), *args], capture_output=True, text=True, timeout=600, stdin=subprocess.DEVNULL
    )
    assert done.returncode in codes, (
        f"{' '.join(args)}: exit {done.returncode}: {done.stderr.strip()[-200:]}"
    )
    return done.stdout


def read(path):
    with (gzip.open if path.endswith(".gz") else open)(path, "rt", encoding="utf-8") as file:
        return file.read()


def parse(text):
    try:
        return json.loads(text)
    except ValueError:
        return [json.loads(line) for line in text.splitlines()]


def keys(value, path=""):
    if isinstance(value, dict):
        return {
            k
            for name, one in value.items()
            for k in {f"{path}/{name}"} | keys(one, f"{path}/{name}")
        }
    return set().union(*(keys(one, path) for one in value)) if isinstance(value, list) else set()


def kept(old, new):
    # A served run counts only the kinds of request that happened to occur while it ran.
    gone = sorted(
        key for key in set(old) - set(new) if not key.startswith("/report/metrics/requests.")
    )
    assert not gone, f"{len(gone)} gone: {gone[:6]}"


def within(old, new):
    """Every stored value is still there. New keys and new wording are allowed."""
    if isinstance(old, dict):
        return isinstance(new, dict) and all(
            k in new and (k == "text" or within(v, new[k])) for k, v in old.items()
        )
    if isinstance(old, list):
        return isinstance(new, list) and len(old) == len(new) and all(map(within, old, new))
    return old == new
