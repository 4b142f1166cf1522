#!/usr/bin/env python3
"""page.py BROKERSCOPE PAGE: the programs on a page run, and print what the page says.

A block whose first line names a file (`# shop.py`, `// control.mjs …`) becomes that file. Of the
blocks of `text`, each line `$ COMMAND` is run, in their order, and the lines below it must come
out, `…` standing for anything. A command that ends in `&` runs in the background, and the next one
starts immediately, as when the block is pasted into a shell. Commands that need a missing program are
skipped and reported; the exit code is 77 if nothing else went wrong.
"""

from __future__ import annotations

import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

EXIT_LEFT_OUT = 77
NEEDS = {"node": "Node.js", "cc": "a C compiler"}


def blocks(page: str) -> list[tuple[str, str]]:
    return re.findall(r"^```(\w+)\n(.*?)^```$", page, re.M | re.S)


def matches(pattern: str, line: str) -> bool:
    return re.search(".*".join(map(re.escape, pattern.strip().split("…"))), line) is not None


def missing_lines(expected: list[str], output: str) -> list[str]:
    """Those of `expected` that do not come, in this order."""
    missing = []
    lines = iter(output.splitlines())
    for pattern in expected:
        if not any(matches(pattern, line) for line in lines):
            missing.append(pattern)
    return missing


def run(command: str, expected: list[str], environment: dict[str, str]) -> bool:
    done = subprocess.run(command, shell=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, env=environment, timeout=120)
    missing = missing_lines(expected, done.stdout)
    for line in missing:
        print(f"`{command}` does not print\n  {line}\nbut\n{done.stdout}")
    return not missing


def main(brokerscope: str, page: str) -> int:
    text = Path(page).read_text()
    folder = tempfile.mkdtemp(prefix="page-")
    os.chdir(folder)
    os.symlink(brokerscope, "brokerscope")
    path = f"{folder}:{Path(sys.executable).parent}:{os.environ['PATH']}"
    environment = {**os.environ, "PATH": path}
    # As if the wheel were installed.
    environment["PYTHONPATH"] = str(Path(page).parents[2] / "sim/serve/fixtures/python")
    environment["PYTEST_PLUGINS"] = "brokerscope.pytest_plugin"
    environment["PYTHONDONTWRITEBYTECODE"] = "1"
    environment["BROKERSCOPE_EXECUTABLE"] = brokerscope
    behind: list[subprocess.Popen[bytes]] = []
    is_right, left_out = True, set()
    try:
        for kind, content in blocks(text):
            named = re.match(r"(?:#|//|/\*) (\w+\.\w+)", content)
            if named:
                Path(named[1]).write_text(content)
            if kind != "text":
                continue
            for command, below in re.findall(r"^\$ (.*)\n((?:(?!\$ ).*\n)*)", content, re.M):
                program = command.split()[0]
                if not shutil.which(program, path=path):
                    left_out.add(program)
                elif command.endswith("&"):
                    behind.append(subprocess.Popen(["bash", "-c", f"exec {command[:-1]}"],
                                                   stdout=subprocess.DEVNULL, env=environment,
                                                   start_new_session=True))
                else:
                    is_right &= run(command, below.splitlines(), environment)
    finally:
        for process in behind:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGKILL)
    os.chdir("/")
    shutil.rmtree(folder)
    for program in sorted(left_out):
        print(f"skipped: `{program} …`, which needs {NEEDS.get(program, program)}")
    return 1 if not is_right else EXIT_LEFT_OUT if left_out else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
