"""Converts the values that `brokerscope show` prints."""

from __future__ import annotations

import re
from typing import Any

SECONDS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1, "min": 60, "h": 3600, "d": 86400}
BYTES = {"B": 1, "KB": 10**3, "MB": 10**6, "GB": 10**9, "KiB": 2**10, "MiB": 2**20, "GiB": 2**30}
SETTING_UNITS = {"seconds": 1, "minutes": 60, "hours": 3600}
ASSIGNORS = {
    "range": "RangeAssignor",
    "roundrobin": "RoundRobinAssignor",
    "sticky": "StickyAssignor",
    "cooperative-sticky": "CooperativeStickyAssignor",
}


def quantity(value: Any, units: dict[str, Any]) -> float | None:
    found = re.fullmatch(r"([\d.]+)([a-zA-Z]+)", str(value))
    return float(found[1]) * units[found[2]] if found and found[2] in units else None


def is_time(value: Any) -> bool:
    return quantity(value, SECONDS) is not None


def seconds(value: Any) -> float:
    if (result := quantity(value, SECONDS)) is None:
        raise ValueError(f"{value} is not a duration")
    return result


def milliseconds(value: Any) -> int:
    return round(seconds(value) * 1000)


def size(value: Any) -> int:
    return round(quantity(value, BYTES) or int(value))


def kafka_settings(settings: dict[str, Any]) -> dict[str, str]:
    """Writes the values as Kafka reads them: without units and short names."""

    def convert(key: str, value: Any) -> str:
        if key == "partition.assignment.strategy":
            names = (ASSIGNORS.get(name, name).rpartition(".")[2] for name in value.split(","))
            return ",".join(f"org.apache.kafka.clients.consumer.{name}" for name in names)
        if is_time(value):
            return str(round(seconds(value) / SETTING_UNITS.get(key.rpartition(".")[2], 1e-3)))
        if quantity(value, BYTES) is not None:
            return str(size(value))
        return str(value).lower() if isinstance(value, bool) else str(value)

    return {key: convert(key, value) for key, value in settings.items()}


def expand(template: str | None, n: int) -> str | None:
    """Fills in a template of `send` for record number `n`. Only arithmetic reaches `eval`."""
    if template is None:
        return None
    is_json = template.startswith(('{"', '[{"'))

    def fill(found: re.Match[str]) -> str:
        if found[1] is None:
            return found[0][0]
        return str(eval(found[1].replace("/", "//"), {"__builtins__": {}, "n": n}))

    expression = r"\{([-+*/%() \d]*[n\d][-+*/%() n\d]*)\}"
    return re.sub(expression if is_json else r"\{\{|\}\}|" + expression, fill, template)
