"""Runs the command in a test's own folder, with its own folder for temporary files."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]


class Command:
    root = ROOT
    executable = os.environ["BROKERSCOPE_EXECUTABLE"]
    python = Path(sys.executable)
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

    def search(self, *words):
        """Runs only the required trials."""
        return self.run(self.executable, "crash-test", "--budget", "1s", *words)

    def report(self, *words):
        done = self.search("--json", *words)
        assert done.stdout, done.stderr
        report = json.loads(done.stdout)
        print(f"{report['verdict']}: {len(report['trials'])} trials in {report['seconds']:.0f} s")
        assert done.returncode == (report["verdict"] != "passed")
        return report

    def summary(self, report):
        odd = [one for one in report["trials"] if one["status"] != "passed"]
        return json.dumps([report["verdict"], report["doubts"], odd], indent=1)

    def failure(self, *words):
        report = self.report(*words)
        assert report["verdict"] == "failed", self.summary(report)
        return next(one for one in report["trials"] if one["status"] == "failed")

    def refusal(self, *words):
        done = self.search(*words)
        assert (done.returncode, done.stdout) == (2, ""), done.stderr
        return done.stderr

    def write(self, name, text):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        path.chmod(0o755)
        return path

    def orders(self, count):
        self.write("orders.txt", "".join(f'{{"id": "order-{n + 1}"}}\n' for n in range(count)))
        return "--input", "orders=orders.txt"

    def trial(self, fault, step, **more):
        """The option that runs only this trial."""
        trial = {"brokerscope.trial": 2, "fault": fault, "step": step, "nth": 1, **more}
        return "--only", self.write("trial.json", json.dumps(trial))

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


@pytest.fixture
def project(command):
    """The command in a folder with small services, and two.yaml with two orders."""
    shutil.copytree(ROOT / "tests/crash_test/programs", command.folder, dirs_exist_ok=True)
    return command


@pytest.fixture
def orders(project):
    """The options for five orders."""
    return project.orders(5)
