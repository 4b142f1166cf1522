"""Finds the code that the linters must check: new files, and the changed lines of older ones."""

from __future__ import annotations

import re
import subprocess
from dataclasses import dataclass


class LintError(Exception):
    """A linter could not do its work. The message says why."""


@dataclass(frozen=True)
class Change:
    path: str
    lines: frozenset[int] | None  # None: the whole file is new

    @property
    def is_new(self) -> bool:
        return self.lines is None

    def covers(self, line: int) -> bool:
        return self.lines is None or line in self.lines


def git(*arguments: str) -> str:
    done = subprocess.run(
        ["git", "-c", "core.quotePath=false", *arguments],
        capture_output=True,
        text=True,
        errors="replace",
        check=False,
    )
    if done.returncode != 0:
        raise LintError(f"git {arguments[0]} failed: {done.stderr.strip()}")
    return done.stdout


def untracked() -> list[str]:
    return git("ls-files", "-z", "--others", "--exclude-standard").split("\0")


def touched_since(base: str) -> set[str]:
    """The files of the working tree that differ from `base` in any way."""
    return {*git("diff", "--name-only", "-z", base).split("\0"), *untracked()}


def changes_since(base: str) -> list[Change]:
    """Compares the working tree with `base`. A file that moved is not new, and neither is an
    `#include` line, because a move rewrites those in files that are otherwise untouched."""
    try:
        git("cat-file", "-e", f"{base}^{{commit}}")
    except LintError:
        raise LintError(
            f"commit {base} is not in this clone; if it is shallow, run `git fetch --unshallow`"
        ) from None
    diff = ("diff", "--no-ext-diff", "--no-color", "--find-renames=40%", "-l0", base)
    new = git(*diff, "--name-only", "-z", "--diff-filter=A").split("\0")
    new += untracked()
    changes = [Change(path, None) for path in new if path]

    lines: dict[str, set[int]] = {}
    path, number, in_header = "", 0, False
    for line in git(*diff, "--unified=0", "--no-prefix", "--diff-filter=MR").split("\n"):
        if line.startswith("diff --git "):
            in_header = True
        elif hunk := re.match(r"@@ -\S+ \+(\d+)", line):
            number, in_header = int(hunk[1]), False
        elif in_header and line.startswith("+++ "):
            path = line[4:].rstrip("\t")
        elif not in_header and line.startswith("+"):
            if line[1:].strip() and not line.startswith("+#include"):
                lines.setdefault(path, set()).add(number)
            number += 1
    changes += [Change(path, frozenset(numbers)) for path, numbers in lines.items()]
    return sorted(changes, key=lambda change: change.path)
