"""Compares Brokerscope with Apache Kafka. See tests/conformance/README.md."""

from __future__ import annotations

import argparse
import fnmatch
import re
import signal
import sys
from pathlib import Path
from typing import Protocol

import benchmark
import programs
import raw_requests
from outcomes import part as outcomes
from rig import releases
from rig.clusters import ClusterError


class Part(Protocol):
    """A module that compares one aspect. `options` is the result of `parse_arguments`."""

    def names(self, options: argparse.Namespace) -> list[str]:
        """What `--only` can choose."""

    def check(self, options: argparse.Namespace) -> list[str]:
        """Prints a summary, and returns the problems."""


PARTS: dict[str, Part] = {
    "requests": raw_requests,
    "outcomes": outcomes,
    "programs": programs,
    "benchmark": benchmark,
}
COMPARISONS = ("requests", "outcomes", "programs")


def seed_range(text: str) -> range:
    first, _, last = text.partition("..")
    return range(int(first), int(last or first) + 1)


def part_name(text: str) -> str:
    if text not in PARTS:
        raise argparse.ArgumentTypeError(f"'{text}' is not one of {', '.join(PARTS)}")
    return text


def release_name(text: str) -> str:
    if not re.fullmatch(r"\d+\.\d+\.\d+", text) or (
        releases.numbers(text) < releases.numbers(releases.DEFAULT)
    ):
        raise argparse.ArgumentTypeError(f"'{text}' is not {releases.DEFAULT} or a later release")
    return text


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./dev conformance", description=__doc__)
    parser.add_argument(
        "parts",
        nargs="*",
        type=part_name,
        metavar="PART",
        help=f"what to compare: {', '.join(PARTS)} (default: all but benchmark)",
    )
    parser.add_argument("--brokerscope", type=Path, required=True, help=argparse.SUPPRESS)
    parser.add_argument("--jars", type=Path, required=True, help=argparse.SUPPRESS)
    source = parser.add_mutually_exclusive_group()
    source.add_argument(
        "--stored",
        action="store_true",
        help="use Kafka's stored results instead of starting Kafka",
    )
    source.add_argument("--record", action="store_true", help="store Kafka's results")
    source.add_argument(
        "--seeds",
        type=seed_range,
        metavar="FIRST..LAST",
        help="play other random cases than the stored ones",
    )
    parser.add_argument(
        "--kafka",
        type=release_name,
        default=releases.DEFAULT,
        metavar="RELEASE",
        help="compare requests and outcomes with a later release, such as 4.4.0",
    )
    parser.add_argument(
        "--only",
        default="*",
        metavar="PATTERN",
        help="play only the cases that match, such as 'fetching-*'",
    )
    parser.add_argument(
        "--update-docs",
        action="store_true",
        help="rewrite the table of confirmed scenarios from the stored results",
    )
    options = parser.parse_intermixed_args()
    is_later = options.kafka != releases.DEFAULT
    options.parts = options.parts or COMPARISONS[: 2 if is_later else None]
    if is_later and not set(options.parts) <= set(COMPARISONS[:2]):
        parser.error("--kafka applies only to requests and outcomes")
    if is_later:
        options.jars = releases.install(options.kafka, only_schemas=options.stored)
    return options


def main() -> int:
    options = parse_arguments()
    names = {part: PARTS[part].names(options) for part in options.parts}
    chosen = [part for part in names if fnmatch.filter(names[part], options.only)]
    if not chosen:
        print(f"conformance: nothing matches '{options.only}'. The names are:", file=sys.stderr)
        for part, each in names.items():
            print(f"{part}:", *each, file=sys.stderr)
        return 2
    failed = False
    for part in chosen:
        for problem in PARTS[part].check(options):
            print(problem)
            failed = True
    return 1 if failed else 0


if __name__ == "__main__":
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
    except ClusterError as error:
        sys.exit(f"conformance: {error}")
