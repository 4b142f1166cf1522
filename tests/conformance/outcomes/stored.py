"""What Kafka did with each scenario: one text file for a scenario and its variants."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from .outcome import Outcome

HEADING = re.compile(r"\[(\S+)\] kafka=(\S+) scenario=(\w+) play=(\d+) slowed=(\d+)")


@dataclass(frozen=True)
class Result:
    version: str  # of Kafka
    digest: str  # of the scenario that was played
    play: int  # 1 if Kafka did this the first time
    slowed: int
    outcome: Outcome


def save(folder: Path, results: Mapping[str, Result]) -> None:
    files: dict[str, list[str]] = defaultdict(list)
    for name, result in sorted(results.items()):
        heading = (
            f"[{name}] kafka={result.version} scenario={result.digest} play={result.play}"
            f" slowed={result.slowed}\n"
        )
        values = "".join(f"{field}: {value}\n" for field, value in result.outcome.items())
        files[re.sub(r":.*|(?<=^random)-\d+$", "", name)].append(heading + values)
    folder.mkdir(exist_ok=True)
    for old in folder.glob("*.txt"):
        old.unlink()
    for stem, parts in files.items():
        (folder / f"{stem}.txt").write_text("\n".join(parts), encoding="utf-8")


def load(folder: Path) -> dict[str, Result]:
    results = {}
    for file in sorted(folder.glob("*.txt")):
        for part in file.read_text(encoding="utf-8").split("\n\n"):
            heading, *lines = part.splitlines()
            if not (found := HEADING.fullmatch(heading)):
                raise ValueError(f"{file}: cannot read the line '{heading}'")
            name, version, digest, play, slowed = found.groups()
            outcome = dict(line.split(": ", 1) for line in lines)
            results[name] = Result(version, digest, int(play), int(slowed), outcome)
    return results
