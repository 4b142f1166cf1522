"""Shows which scenarios Kafka has confirmed: in the manual, and in the library."""

from __future__ import annotations

import difflib
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from .agreement import Agreement, Grade

PAGE = Path(__file__).resolve().parents[3] / "docs/reference/confirmed-scenarios.md"
LIBRARY = PAGE.parents[2] / "scenarios/confirmed.txt"
START = "<!-- From here on, `./dev conformance outcomes --update-docs` writes this page. -->\n"
CONFIRMED = "confirmed"
NOT_PLAYED = "not played"
CHANGED = "changed since it was played"
WORDS = {
    Grade.SAME: CONFIRMED,
    Grade.OTHER_SEED: f"{CONFIRMED} with another seed",
    Grade.IN_RANGE: "depends on timing",
    Grade.DIFFERS: "differs",
}
# What a row says was compared, by the start of the names of its values.
COMPARED = {
    "sends": ("acked", "failed", "rejected"),
    "logs": ("log of",),
    "polls": ("polled",),
    "processing": ("processed", "effects"),
    "offsets": ("committed",),
    "transactions": ("count of commits", "count of aborts"),
    "errors": ("count of errors",),
    "leaders": ("leaders",),
}


@dataclass(frozen=True)
class Status:
    text: str
    version: str = ""  # of the Kafka that played it
    agreement: Agreement | None = None
    values: tuple[str, ...] = ()  # the names of those in Kafka's outcome


def row(scenario: str, statuses: Mapping[str, Status]) -> str:
    """`statuses` is by variant, or by seed for the random scenarios."""
    alike: dict[tuple[str, str], list[str]] = defaultdict(list)
    for name, status in statuses.items():
        alike[status.text, status.version].append(name)
    confirmed: dict[str, list[str]] = defaultdict(list)
    others = []
    for (text, version), names in alike.items():
        which = "all" if len(names) == len(statuses) else ", ".join(names)
        if text.startswith(CONFIRMED):
            if scenario == "random":
                which = f"{len(names)} of {len(statuses)}"
            confirmed[version].append(which + text.removeprefix(CONFIRMED))
        else:
            others.append(f"{'seed ' * (scenario == 'random')}{which} ({text})")
    versions = (f"{version}: {'; '.join(each)}" for version, each in confirmed.items())
    values = [
        v for each in statuses.values() if each.text.startswith(CONFIRMED) for v in each.values
    ]
    compared = (
        word for word, starts in COMPARED.items() if any(v.startswith(starts) for v in values)
    )
    cells = (f"`{scenario}`", "; ".join(versions), ", ".join(compared), "; ".join(others))
    return "|" + "".join(f" {cell} |" if cell else " |" for cell in cells) + "\n"


def text_of(statuses: Mapping[str, Status]) -> str:
    scenarios: dict[str, dict[str, Status]] = defaultdict(dict)
    for name, status in statuses.items():
        scenario, _, variant = name.partition("-" if name.startswith("random-") else ":")
        scenarios[scenario][variant or "base"] = status
    rows = "".join(row(*each) for each in sorted(scenarios.items()))
    heading = "| Scenario | Confirmed on Kafka | Compared | Not confirmed |"
    return f"\n{heading}\n| --- | --- | --- | --- |\n{rows}"


def library_text(statuses: Mapping[str, Status], fingerprints: Mapping[str, str]) -> str:
    """For `brokerscope run` and `list`, which vouch for one seed only."""
    return "# Written by `./dev conformance outcomes --update-docs`.\n" + "".join(
        f"{fingerprint} {status.version} {name}\n"
        for name, fingerprint in fingerprints.items()
        if (status := statuses.get(name)) and status.agreement == Agreement(Grade.SAME)
    )


def files(statuses: Mapping[str, Status], fingerprints: Mapping[str, str]) -> dict[Path, str]:
    before = PAGE.read_text(encoding="utf-8").partition(START)[0]
    return {PAGE: before + START + text_of(statuses), LIBRARY: library_text(statuses, fingerprints)}


def write(statuses: Mapping[str, Status], fingerprints: Mapping[str, str]) -> None:
    for file, text in files(statuses, fingerprints).items():
        file.write_text(text, encoding="utf-8")


def check(statuses: Mapping[str, Status], fingerprints: Mapping[str, str]) -> list[str]:
    problems = []
    for file, text in files(statuses, fingerprints).items():
        written = file.read_text(encoding="utf-8").splitlines()
        lines = list(difflib.unified_diff(written, text.splitlines(), n=0))[2:]
        if changes := [line for line in lines if not line.startswith("@@")]:
            problems.append("\n".join([f"{file.name} is out of date:", *changes]))
    remedy = (
        "Play a new or changed scenario with `./dev conformance outcomes --record --only 'ID*'`.\n"
        "To accept these lines without Kafka, run `./dev conformance outcomes --update-docs`."
    )
    return [*problems, remedy] if problems else []
