"""An interruption or a full disk is reported, and the user's files are not lost."""

import json
import re
import shutil
import signal
import subprocess
import time
from pathlib import Path
from xml.etree import ElementTree

import pytest


@pytest.fixture
def start(command):
    """The start of a command line. send.py sends two records, and again after a restart."""
    samples = command.root / "tests/compat/9b65f67/crash-test"
    for name in ("one.yaml", "send.py", "kill-after-produce-orders-1/trial.json"):
        shutil.copy(samples / name, command.folder)
    return [command.executable, "crash-test", "one.yaml", "--jobs", "1"]


def test_an_interrupted_search_is_incomplete(command, start):
    runs = command.folder / "runs"
    program = ["sh", "-c", 'pwd >>"$0"; exec python3 "$1"', runs, "send.py"]
    with command.start(*start, "--junit", "r.xml", "--", *program) as process:
        # Two runs without faults and one trial have ended when the fourth starts.
        while not runs.exists() or len(set(runs.read_text().splitlines())) < 4:
            assert process.poll() is None
            time.sleep(0.02)
        process.send_signal(signal.SIGINT)
        out, _ = process.communicate()
    assert process.returncode == 130
    assert out.endswith("verdict: incomplete\n")
    assert ElementTree.parse(command.folder / "r.xml").find("testsuite").get("errors") == "1"


def test_a_shared_state_file_prevents_a_pass_and_gets_a_backup(command, start):
    (command.folder / "state.db").write_text("real data")
    program = ["sh", "-c", 'echo trial >"$0"; exec python3 "$1"', "state.db", "send.py"]
    done = command.run(*start, "--budget", "1s", "--", *program)
    errors = done.stderr
    assert (done.returncode, done.stdout.splitlines()[-1]) == (1, "verdict: inconclusive")
    assert re.findall(r".*/(.*) has changed", errors) == ["state.db"]
    assert Path(re.search("earlier contents are in (.*)", errors)[1]).read_text() == "real data"


def test_each_trial_has_its_own_copy_of_a_small_subfolder(command, start):
    state = command.folder / "data/state/seen"
    state.parent.mkdir(parents=True)
    state.write_text("real data")
    script = "grep -q real data/state/seen && echo >>data/state/seen && exec python3 send.py"
    done = command.run(*start, "--run", script)
    assert done.stdout.endswith("verdict: passed\n"), done.stderr
    assert state.read_text() == "real data"


def test_a_trial_that_does_not_fit_is_reported_and_replaces_nothing(command, start):
    (command.folder / "out").mkdir()
    mount = ["unshare", "-rm", "sh", "-c", 'mount -t tmpfs -o size=8k none out && exec "$@"', "-"]
    if subprocess.run([*mount, "true"], cwd=command.folder, check=False).returncode != 0:
        pytest.skip("a small file system needs user namespaces")
    old = "out/kill-after-produce-orders-1"
    script = f'mkdir {old}; echo old >{old}/trial.json; "$@"; grep -r "" out >left'
    options = ["--json", "--only", "trial.json", "--exactly-once", "topic:orders", "--save", "out"]
    done = command.run(
        *mount, "sh", "-c", script, "-", *start, *options, "--", "python3", "send.py"
    )
    assert f"{old}.2: cannot write: No space left on device" in done.stderr
    assert (command.folder / "left").read_text() == f"{old}/trial.json:old\n"
    recording = json.loads(done.stdout)["trials"][0]["recording"]
    assert command.run(command.executable, "replay", recording).returncode == 0
