"""Lints the files that changed since the last release: all of a file that release 0.1.0 did not
have, and the changed lines of an older C++ file.
Exits with 1 after any finding, and also if a file could not be checked in time."""

from __future__ import annotations

import argparse
import os
import sys
import time
from pathlib import Path

from changes import LintError, changes_since, touched_since
from clang_tidy import ClangTidy
from languages import check_new_files
from other_systems import aim_at, system_of

# Files that existed in this release are checked only where they change.
RELEASE = "7c202b3"
# Whatever has not changed since then has been linted before.
LAST_RELEASE = "4d70437d"
# Samples that earlier releases left, which must stay exactly as they are.
FROZEN = tuple(f"tests/compat/{commit}/" for commit in ("9b65f67", "4fb680f", "4d70437"))


def main() -> int:
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "brokerscope/lint"
    parser = argparse.ArgumentParser(prog="./dev lint", description=__doc__)
    scope = parser.add_mutually_exclusive_group()
    scope.add_argument("base", nargs="?", help="lint only what changed since this commit")
    scope.add_argument("--all", action="store_true", help="also the files of the last release")
    parser.add_argument("--analyze", action="store_true", help="run the static analyzer instead")
    parser.add_argument("--build", type=Path, default=Path("build/dev"), help="for compiler flags")
    parser.add_argument("--cache", type=Path, default=cache, help="default: %(default)s")
    parser.add_argument(
        "--seconds",
        type=float,
        default=float(os.environ.get("LINT_SECONDS") or 24 * 3600),
        help="fail after this long (default: $LINT_SECONDS, or a day)",
    )
    options = parser.parse_args()
    deadline = time.monotonic() + options.seconds

    try:
        changes = changes_since(options.base or RELEASE)
        if not options.base and not options.all:
            touched = touched_since(LAST_RELEASE)
            changes = [one for one in changes if one.path in touched]
        changes = [one for one in changes if not one.path.startswith(FROZEN)]
        new = [change.path for change in changes if change.is_new]
        failed = [] if options.analyze else check_new_files(new, deadline)
        sources = [change for change in changes if change.path.endswith((".h", ".cpp"))]
        findings = []
        for system in sorted({"", *(system_of(change.path) for change in sources)}):
            tidy = ClangTidy(options.build, options.cache, deadline, options.analyze)
            if system:
                aim_at(tidy, system)
            findings += tidy.run([one for one in sources if system_of(one.path) == system])
    except LintError as error:
        print(f"lint: {error}", file=sys.stderr)
        return 1
    for finding in findings:
        print(finding)
    if findings:
        failed.append("clang-tidy")
    print(f"lint: fix the findings of {', '.join(failed)}" if failed else "lint: no findings")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
