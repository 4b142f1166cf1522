"""Runs `brokerscope audit` in a test's own folder."""

import json
import os
import re
import subprocess
from pathlib import Path

import pytest


def cases_in(name):
    """The cases of a text file: `#### TITLE`, then `== PATH` before each file and `=> ` lines."""
    cases = {}
    for case in (Path(__file__).parent / name).read_text().split("\n#### ")[1:]:
        files, *expected = case.strip().split("\n=> ")
        title, *parts = re.split(r"\n== (.*)\n", files)
        texts = {path: text + "\n" for path, text in zip(parts[::2], parts[1::2], strict=True)}
        cases[title] = texts, expected
    return cases


class Audit:
    def __call__(self, words, code=0, stdin=""):
        done = subprocess.run(
            ["sh", "-c", f'exec "$0" audit {words}', os.environ["BROKERSCOPE_EXECUTABLE"]],
            input=stdin,
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode in ((0, 1) if code is None else (code,)), done.stdout + done.stderr
        return done.stderr if code == 2 else done.stdout

    def json(self, words, code=0):
        return json.loads(self(words + " --json", code))

    def write(self, files):
        for name, text in files.items():
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            Path(name).write_text(text)

    def rows(self, words, code=None):
        return {row["name"]: row for row in self.json(words, code)["inventory"]}

    def values(self, words="."):
        """By unit and topic: the effective values, and under `?` what is not judged."""
        return {
            f"{unit['unit']} {unit['topic']}".strip(): {
                **{one["name"]: one["value"] for one in reversed(unit["settings"])},
                "?": " ".join(unit["not_judged"]),
            }
            for unit in self.json(words + " --list")["units"]
        }


@pytest.fixture
def audit(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return Audit()
