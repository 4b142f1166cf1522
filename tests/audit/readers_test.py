"""Each case of platforms.txt: files, and the units and values that `--list` must show."""

from pathlib import Path

import pytest
from conftest import cases_in

CASES = cases_in("platforms.txt")


@pytest.mark.parametrize("title", CASES)
@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_effective_values(audit, title, encoding):
    files, expected = CASES[title]
    audit.write(files)
    for name in files:
        newline = "\n" if encoding == "utf-8" else "\r\n"
        Path(name).write_text(Path(name).read_text(), encoding, newline=newline)
    found = audit.values(". " + title.partition(" | ")[2])
    wanted = dict(line.split(" | ", 1) for line in expected)
    assert sorted(found) == sorted(wanted)
    for unit, text in wanted.items():
        values, _, unknown = text.partition("? ")
        for name, value in (one.split("=") for one in values.split()):
            assert found[unit].get(name) == value, (unit, name)
        assert unknown in found[unit]["?"]
        assert bool(unknown) == bool(found[unit]["?"]), found[unit]


SAFE, UNSAFE = "spring.kafka.producer.acks=all\r\n", "spring.kafka.producer.acks=1\r\n"


@pytest.mark.parametrize(
    "content",
    [
        SAFE.encode("utf-16") + UNSAFE.encode(),
        SAFE.encode() + UNSAFE.encode("utf-16-le"),
        UNSAFE.encode("utf-32"),
    ],
)
def test_a_file_in_no_single_encoding_is_not_judged(audit, content):
    audit.write({"safe/application.properties": SAFE, "app/application.properties": ""})
    Path("app/application.properties").write_bytes(content)
    assert "save it as UTF-8" in audit.values()["app/application.properties"]["?"]
