"""Each case of fixes.txt: the report's fixes are pasted into the files, and the errors are gone."""

import re
from pathlib import Path

import pytest
from conftest import cases_in

CASES = cases_in("fixes.txt")
MARK = "@@"


def paste(fix, marked):
    """Replaces the assignment on the fix's line, or else adds the fix where the case has a mark."""
    path = Path(fix["file"])
    lines = path.read_text().split("\n")
    text = fix["set"]
    if "line" in fix:
        # The fix starts with the key as that line has it.
        key = re.match(r"[\"'%]?[-\w.]+[\"']?", text)[0]
        rest = re.escape(key) + r"(\(.*?\)|\W+?[\"']?[-\w.]+[\"']?)"
        number = fix["line"] - 1
        lines[number], count = re.subn(rest, lambda _: text, lines[number], count=1)
        assert count == 1, (fix, lines[number])
    else:
        number, pattern = marked[fix["file"]]
        # A literal `\n` keeps the numbers of the lines until all fixes are in.
        lines[number] += pattern.replace(MARK, text) + r"\n"
    path.write_text("\n".join(lines))


@pytest.mark.parametrize("title", CASES)
def test_a_pasted_fix_works(audit, title):
    files, (expected,) = CASES[title]
    marked = {
        name: (number, line)
        for name, text in files.items()
        for number, line in enumerate(text.split("\n"))
        if MARK in line
    }
    audit.write({name: re.sub(f".*{MARK}.*", "", text) for name, text in files.items()})
    words = title.partition(" | ")[2] or "--require at-least-once --faults one-broker --runs 12"

    def errors():
        problems = audit.json(". " + words, code=None)["problems"]
        return [one for one in problems if one["level"] == "error" and one["fix"]]

    found = errors()
    fixes = {str(fix): fix for one in found for fix in one["fix"]}.values()
    shown = [fix["set"] + (f" ({fix['section']})" if "section" in fix else "") for fix in fixes]
    assert "; ".join(sorted(shown)) == expected
    for fix in fixes:
        paste(fix, marked)
    for name in files:
        Path(name).write_text(Path(name).read_text().replace(r"\n", "\n"))
    assert errors() == []
    assert not any("invalid" in unit["?"] for unit in audit.values().values())
