"""Compares cases, stores Kafka's, and reads the differences that the documentation lists."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from .session import Case

DEFAULT = "<default>"
PAGE = Path(__file__).resolve().parents[3] / "docs/reference/differing-responses.md"
SECTION = "## Responses that differ from Kafka's"


@dataclass(frozen=True)
class Difference:
    case: str
    field: str  # such as Produce.Responses.PartitionResponses.ErrorCode
    kafka: Any
    here: Any


@dataclass(frozen=True)
class Listed:
    """A row in the documentation: patterns for cases and for fields."""

    heading: str
    cases: tuple[str, ...]
    fields: tuple[str, ...]

    def covers(self, difference: Difference) -> bool:
        return any(fnmatchcase(difference.case, case) for case in self.cases) and any(
            fnmatchcase(difference.field, field) for field in self.fields
        )


def read_listed(page: Path, section: str = SECTION) -> list[Listed]:
    """Reads the rows `| cases | fields | reason |` in the tables of a section."""
    listed, heading = [], ""
    for line in page.read_text().partition(section)[2].partition("\n## ")[0].splitlines():
        if line.startswith("### "):
            heading = line.removeprefix("### ")
        elif row := re.fullmatch(r"\| (`.+`) \| (`.+`) \| \w.+ \|", line):
            cases, fields = (tuple(re.findall("`(.+?)`", cell)) for cell in row.groups())
            listed.append(Listed(heading, cases, fields))
    return listed


def outdated(listed: Sequence[Listed], found: Sequence[Difference]) -> list[str]:
    """Every pattern of every row must still cover a difference."""
    problems = []
    for row in listed:
        parts = [replace(row, cases=(case,)) for case in row.cases]
        parts += [replace(row, fields=(field,)) for field in row.fields]
        problems += [
            f"the documentation lists a difference that no longer exists: "
            f"{part.cases} {part.fields}"
            for part in dict.fromkeys(parts)
            if not any(map(part.covers, found))
        ]
    return problems


def by_name(value: Any) -> dict[str, Any]:
    """The elements of an array of settings or APIs. Empty for anything else."""
    if not isinstance(value, list) or not all(isinstance(item, dict) for item in value):
        return {}
    named = {str(item.get("Name", item.get("ApiKey", 0))): item for item in value}
    return named if len(named) == len(value) else {}


def compare_values(field: str, kafka: Any, here: Any) -> Iterator[tuple[str, Any, Any]]:
    if isinstance(kafka, dict) and isinstance(here, dict):
        for key in {**kafka, **here}:
            yield from compare_values(
                f"{field}.{key}", kafka.get(key, DEFAULT), here.get(key, DEFAULT)
            )
    elif (named := by_name(kafka)) and (ours := by_name(here)) and named.keys() != ours.keys():
        yield field, sorted(named.keys() - ours.keys()), sorted(ours.keys() - named.keys())
        for name in sorted(named.keys() & ours.keys()):
            yield from compare_values(field, named[name], ours[name])
    elif isinstance(kafka, list) and isinstance(here, list) and len(kafka) == len(here):
        for pair in zip(kafka, here, strict=True):
            yield from compare_values(field, *pair)
    elif field.endswith("ErrorMessage"):
        # The wording is free, but there must be a message where Kafka has one, and only there.
        if (kafka in (None, "", DEFAULT)) != (here in (None, "", DEFAULT)):
            yield field, kafka, here
    elif kafka != here:
        yield field, kafka, here


def compare(kafka: Mapping[str, Case], here: Mapping[str, Case]) -> Iterator[Difference]:
    for name in {**kafka, **here}:
        one, other = kafka.get(name), here.get(name)
        if one is None or other is None or (one.api, one.version) != (other.api, other.version):
            sent = [f"{case.api} {case.version}" if case else "not sent" for case in (one, other)]
            yield Difference(name, "request", *sent)
        else:
            for found in compare_values(one.api, one.response, other.response):
                yield Difference(name, *found)


def save(folder: Path, cases: Mapping[str, Case]) -> None:
    """One file for each kind of script, and one line for each case."""
    files: dict[str, str] = {}
    for name, case in cases.items():
        kind = re.sub(r"-(lowest|highest|\d+)$", "", name.partition("/")[0])
        response = json.dumps(case.response, separators=(",", ":"), ensure_ascii=False)
        files[kind] = files.get(kind, "") + f"{name} {case.api} {case.version} {response}\n"
    for old in folder.glob("*.txt"):
        old.unlink()
    for kind, text in files.items():
        (folder / f"{kind}.txt").write_text(text, encoding="utf-8")


def load(folder: Path) -> dict[str, Case]:
    cases = {}
    for file in sorted(folder.glob("*.txt")):
        for line in file.read_text(encoding="utf-8").splitlines():
            name, api, version, response = line.split(" ", 3)
            cases[name] = Case(api, int(version), json.loads(response))
    return cases
