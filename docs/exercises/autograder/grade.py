"""Grades the three exercises, and writes Gradescope's results.json.

Usage: grade.py SUBMISSION_FOLDER RESULTS_FILE

It runs the student's programs, so use it only in a container such as Gradescope's.
"""

import json
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

CHECKS = {
    "lose_nothing.py": ["--at-least-once", "cmd:cat shipped.txt"],
    "charge_once.py": ["--exactly-once", 'cmd:sqlite3 billing.db "select id from charges"'],
    "outbox_relay.py": ["--at-least-once", "topic:invoices"],
}


def grade(program: Path) -> tuple[bool, str]:
    """Returns whether it has passed, and the report for the student."""
    if not program.is_file():
        return False, f"Your submission has no {program.name}."
    with tempfile.TemporaryDirectory() as folder:
        shutil.copy(program, folder)
        command = ["brokerscope", "crash-test", "client-orders", "--count", "20"]
        command += [*CHECKS[program.name], "--", "python3", program.name]
        done = subprocess.run(
            command, cwd=folder, capture_output=True, text=True, errors="replace", check=False
        )
    return done.returncode == 0, done.stdout or done.stderr


def main(submission: Path, results: Path) -> None:
    tests = []
    for name in CHECKS:
        has_passed, report = grade(submission / name)
        tests.append({"name": name, "score": int(has_passed), "max_score": 1, "output": report})
    results.write_text(json.dumps({"test_output_format": "text", "tests": tests}))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        print(__doc__, file=sys.stderr)
        sys.exit(2)
    main(Path(sys.argv[1]), Path(sys.argv[2]))
