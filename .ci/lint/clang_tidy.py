"""Runs clang-tidy on changed C++ files.

Most of clang-tidy's time goes into library headers, so neighboring files are concatenated and
checked together. Concatenating, unlike including, keeps the checks that look only at the main file.
The findings for a file are cached under a hash of the file, the project headers that it includes,
the flags that can affect it, the configuration and the version of clang-tidy.

Library headers are precompiled. Project headers are not, so every check sees them as source text.
"""

from __future__ import annotations

import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

from changes import Change, LintError

CLANG_TIDY = "clang-tidy-22"
CLANG = "clang++-22"
BATCH_SIZE = 40
# A precompiled header takes about as long as it saves in this many batches.
BATCHES_PER_HEADER = 3
GATHER = Path(__file__).resolve().parents[2] / ".cmake/gather.awk"
DIAGNOSTIC = re.compile(r"^(.+?):(\d+):(\d+): (?:warning|error): (.*) \[([^\]]+)\]$", re.MULTILINE)
# This check does not understand GoogleTest's ASSERT_TRUE.
NOT_IN_TESTS = "-bugprone-unchecked-optional-access"


class Finding(NamedTuple):
    path: str
    line: int
    column: int
    message: str
    check: str

    def __str__(self) -> str:
        return f"{self.path}:{self.line}:{self.column}: {self.message} [{self.check}]"

    @property
    def is_compile_error(self) -> bool:
        return self.check == "clang-diagnostic-error"


@cache
def text_of(path: str) -> str:
    return Path(path).read_text(errors="surrogateescape")


@cache
def direct_includes(path: str) -> list[str]:
    names = re.findall(r'^\s*#\s*include\s+"([^"]+)"', text_of(path), re.MULTILINE)
    candidates = names + [os.path.normpath(Path(path).parent / name) for name in names]
    return [name for name in candidates if Path(name).is_file()]


def with_includes(path: str) -> list[str]:
    found, pending = {path}, [path]
    while pending:
        added = set(direct_includes(pending.pop())) - found
        found |= added
        pending += added
    return sorted(found)


def area_of(path: str) -> str:
    """Files of one area read mostly the same headers: `core`, `sim`, `tests/gui`."""
    parts = Path(path).parts
    return "/".join(parts[:2]) if parts[0] == "tests" and len(parts) > 2 else parts[0]


def common_libraries(batches: list[list[str]]) -> list[str]:
    """The library headers that at least half of the batches include."""
    counts: Counter[str] = Counter()
    for batch in batches:
        text = "\n".join(map(text_of, {name for path in batch for name in with_includes(path)}))
        counts.update(set(re.findall(r"^#include (<[^>]+>)", text, re.MULTILINE)))
    return sorted(name for name, count in counts.items() if 2 * count >= len(batches))


def flags_from(build: Path) -> list[str]:
    """Every definition and system folder of the build, so that any file of the project compiles."""
    flags: set[str] = set()
    for entry in json.loads((build / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        flags |= {word for word in words if word.startswith("-D")}
        flags |= {f"-isystem{words[i + 1]}" for i, word in enumerate(words) if word == "-isystem"}
    return ["-std=c++23", "-fPIC", "-w", f"-I{Path.cwd()}", *sorted(flags)]


class ClangTidy:
    def __init__(self, build: Path, cache_folder: Path, deadline: float, analyze: bool) -> None:
        self.flags = flags_from(build)
        self.cache_folder = cache_folder
        self.deadline = deadline
        self.analyze = analyze
        version = subprocess.check_output([CLANG_TIDY, "--version"], text=True)
        version = version.partition("Host CPU")[0]
        self.precompiled: dict[str, list[str]] = {}  # the flags to use it, by area
        # One of our own definitions is part of the key only for the files that name it.
        self.definitions = [flag for flag in self.flags if flag.startswith("-DBROKERSCOPE_")]
        shared = [flag for flag in self.flags if flag not in self.definitions]
        # Sorted again, because the checkout's path has decided their order.
        flags = " ".join(sorted(flag.replace(str(Path.cwd()), ".") for flag in shared))
        self.setup = f"{version}{flags}{analyze}{text_of('.clang-tidy')}{text_of(__file__)}"

    def run(self, changes: list[Change]) -> list[Finding]:
        """The findings on the changed lines. Raises LintError if a file could not be checked."""
        self.cache_folder.mkdir(parents=True, exist_ok=True)
        missing = [change.path for change in changes if not self.cache_file(change.path).exists()]
        log(f"{len(changes)} C++ files, {len(changes) - len(missing)} of them cached")
        batches = sorted(self.batches(missing), key=len, reverse=True)
        with (
            tempfile.TemporaryDirectory() as folder,
            ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool,
        ):
            areas = {area_of(path) for path in missing}
            list(pool.map(lambda area: self.precompile(area, batches, Path(folder)), areas))
            errors = [error for found in pool.map(self.check, batches) for error in found]
        findings = [
            finding
            for change in changes
            for finding in self.cached(change.path)
            if change.covers(finding.line)
        ]
        return sorted({*errors, *findings})

    def precompile(self, area: str, batches: list[list[str]], folder: Path) -> None:
        own = [batch for batch in batches if area_of(batch[0]) == area]
        if len(own) < BATCHES_PER_HEADER:
            return
        header = folder / f"{area.replace('/', '_')}.h"
        header.write_text("".join(f"#include {name}\n" for name in common_libraries(own)))
        command = [CLANG, *self.flags, "-fpch-instantiate-templates", "-xc++-header", str(header)]
        if subprocess.run([*command, "-o", f"{header}.pch"], check=False).returncode != 0:
            raise LintError(f"could not precompile the library headers of {area}")
        self.precompiled[area] = ["-include-pch", f"{header}.pch"]

    def cache_file(self, path: str) -> Path:
        digest = hashlib.sha256(self.setup.encode())
        for name in [path, *with_includes(path)]:
            digest.update(f"{name}\0{text_of(name)}\0".encode(errors="surrogateescape"))
            named = [one for one in self.definitions if one[2:].partition("=")[0] in text_of(name)]
            digest.update(" ".join(named).encode())
        return self.cache_folder / f"{digest.hexdigest()}.json"

    def cached(self, path: str) -> list[Finding]:
        file = self.cache_file(path)
        return [Finding(*row) for row in json.loads(file.read_text())] if file.exists() else []

    def batches(self, paths: list[str]) -> Iterator[list[str]]:
        """Groups files whose private names do not collide, by the rule of the unity build."""
        if self.analyze:  # its time grows with the code, not with the headers
            yield from ([path] for path in paths)
            return
        for _, area in groupby(sorted(paths), area_of):
            files = list(area)
            with tempfile.TemporaryDirectory() as out:
                variables = ["-v", f"size={BATCH_SIZE}", "-v", f"out={out}"]
                subprocess.check_output(["awk", *variables, "-f", GATHER, *files])
                for group in sorted(Path(out).iterdir()):
                    yield re.findall(r'#include "(.*)"', group.read_text())

    def check(self, batch: list[str]) -> list[Finding]:
        """Caches the findings of each file. Returns compile errors, which are never cached."""
        start = time.monotonic()
        findings = self.tidy(batch)
        errors = [finding for finding in findings if finding.is_compile_error]
        if errors and len(batch) == 1:
            return errors
        if errors:
            # The files may be fine alone. Those with errors go first, apart from the rest.
            blamed = [path for path in batch if any(error.path == path for error in errors)]
            if len(blamed) in (0, len(batch)):
                blamed = batch[: len(batch) // 2]
            log(f"splitting a batch that does not compile as one: {errors[0]}")
            return self.check(blamed) + self.check([path for path in batch if path not in blamed])
        for path in batch:
            file = self.cache_file(path)
            partial = file.with_suffix(f".{os.getpid()}")
            partial.write_text(json.dumps([one for one in findings if one.path == path]))
            partial.replace(file)
        log(f"{len(batch)} files from {batch[0]}: {time.monotonic() - start:.0f} s")
        return []

    def tidy(self, batch: list[str]) -> list[Finding]:
        lines: list[str] = []
        origins: list[tuple[str, int]] = []  # of each line
        for path in batch:
            own = [f'#include "{path}"'] if path.endswith(".h") else text_of(path).split("\n")
            lines += own
            origins += [(path, number + 1) for number in range(len(own))]
        with tempfile.TemporaryDirectory() as folder:
            source = Path(folder) / "batch.cpp"
            source.write_text("\n".join(lines) + "\n", errors="surrogateescape")
            done = self.call(source, batch)
        findings = []
        for name, line, column, message, checks in DIAGNOSTIC.findall(done.stdout):
            if name == str(source):
                path, number = origins[int(line) - 1]
            else:
                path, number = os.path.relpath(name), int(line)
            findings.append(Finding(path, number, int(column), message, checks.split(",")[0]))
        if done.returncode < 0 or (done.returncode != 0 and not findings):
            raise LintError(f"clang-tidy failed on {' '.join(batch)}:\n{done.stdout}{done.stderr}")
        return findings

    def call(self, source: Path, batch: list[str]) -> subprocess.CompletedProcess[str]:
        checks = ["-*", "clang-analyzer-*", "-*.performance.Padding"] if self.analyze else []
        checks += [NOT_IN_TESTS] if batch[0].startswith("tests/") else []
        command = [CLANG_TIDY, "--quiet", "--config-file=.clang-tidy", "--header-filter=.*"]
        command += [f"--checks={','.join(checks)}", str(source), "--", *self.flags]
        command += sorted({f"-iquote{Path(path).parent}" for path in batch})
        command += self.precompiled.get(area_of(batch[0]), [])
        late = LintError(f"clang-tidy ran out of time before it had checked {batch[0]}")
        remaining = self.deadline - time.monotonic()
        if remaining <= 0:
            raise late
        try:
            return subprocess.run(
                command, capture_output=True, errors="replace", timeout=remaining, check=False
            )
        except subprocess.TimeoutExpired:
            raise late from None


def log(text: str) -> None:
    print(f"clang-tidy: {text}", file=sys.stderr, flush=True)
