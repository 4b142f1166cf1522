"""Runs the command in a test's own folder, with its own folder for temporary files."""

import json
import os
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]


class Command:
    root = ROOT
    executable = os.environ["BROKERSCOPE_EXECUTABLE"]
    python = ROOT / "build/tools/clients/python/bin/python"
    billing = (python, ROOT / "tests/crash_test/services/billing.py")

    def __init__(self, folder):
        self.folder = folder
        self.temporary = folder / "tmp"
        self.temporary.mkdir()
        path = [self.python.parent, Path(self.executable).parent, os.environ["PATH"]]
        self.environment = os.environ | {
            "TMPDIR": str(self.temporary),
            "PATH": ":".join(map(str, path)),
        }

    def start(self, *words, **more):
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
        return subprocess.Popen(words, cwd=self.folder, env=self.environment, **pipes, **more)

    def run(self, *words):
        with self.start(*words) as process:
            out, errors = process.communicate()
        return subprocess.CompletedProcess(words, process.returncode, out, errors)

    def crash_test(self, *words):
        return self.run(self.executable, "crash-test", "client-orders", *words)

    def only(self, fault, step, *words):
        """Returns the exit code and the JSON of one trial."""
        trial = {"brokerscope.trial": 1, "fault": fault, "step": step, "nth": 1}
        trial["topic"] = "invoices" if step == "Produce" else ""
        (self.folder / "trial.json").write_text(json.dumps(trial))
        done = self.crash_test("--json", "--only", "trial.json", *words)
        assert done.stdout, done.stderr
        return done.returncode, json.loads(done.stdout)


@pytest.fixture
def command(tmp_path):
    return Command(tmp_path)
